import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import file from "./aws-sketch.plimsoll.json" with { type: "json" };

/** Two zones with tightly packed subnets and no request rate. Only one zone's server sends metrics. */
export function awsSketch(): Design {
  const opened = readDesignFile(JSON.stringify(file), kindDirectory);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value;
}
