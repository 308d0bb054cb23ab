import { readFileSync } from "node:fs";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

/** A finished diagram with a tall card, two slightly different zones, numbered steps, and annotations around it. */
export function foodWhiteboard(): Design {
  const text = readFileSync(new URL("food-whiteboard.plimsoll.json", import.meta.url), "utf8");
  const opened = readDesignFile(text, kindDirectory);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return withLiveTables(opened.value, catalog);
}
