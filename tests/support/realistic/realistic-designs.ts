import { readdirSync, readFileSync } from "node:fs";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { once } from "#src/core/util/once.ts";
import { range } from "../sample-size.ts";
import { sketchFrom } from "../sketches.ts";
import { generateSketch } from "./generate-sketch.ts";

export interface DesignCase {
  readonly id: string;
  readonly fileName: string;
  readonly text: string;
  /** Parses the text on first use, so that listing the cases is cheap. */
  readonly open: () => Design;
}

function toCase(fileName: string, text: string): DesignCase {
  const open = (): Design => {
    if (!fileName.endsWith(".json")) return sketchFrom(text);
    const opened = readDesignFile(text, kindDirectory);
    if (!opened.ok) throw new Error(`${fileName} didn't open: ${JSON.stringify(opened.problem)}`);
    return opened.value;
  };
  return { id: fileName.replace(/\..*/, ""), fileName, text, open: once(open) };
}

function casesIn(folderName: string): readonly DesignCase[] {
  const folder = new URL(`${folderName}/`, import.meta.url);
  return readdirSync(folder)
    .sort()
    .map((fileName) => toCase(fileName, readFileSync(new URL(fileName, folder), "utf8")));
}

/** Model-written designs in the style of a first sketch, with made-up rates. Some are overloaded at peak load. */
export const realisticDesigns: readonly DesignCase[] = casesIn("designs");

/** More designs of that kind. They're separate, so that not every loop over `realisticDesigns` pays for them. */
export const reviewedDesigns: readonly DesignCase[] = casesIn("reviewed");

/** Returns the sketches for seeds 1 to `count`. */
export function generatedDesigns(count: number, size?: number): readonly DesignCase[] {
  return range(count).map((index) => toCase(`seed-${index + 1}.line.txt`, generateSketch(index + 1, size)));
}

/** A typical first line of quick add. */
export const fiveComponents: DesignCase = toCase(
  "five-components.line.txt",
  "users 2000/s -> load balancer -> api -> redis cache, postgres",
);

/** A cloud diagram without traffic, with nested containers, icons, numbered steps, and types guessed from names. */
export const awsStore: DesignCase = toCase(
  "aws-store.plimsoll.json",
  readFileSync(new URL("aws-store.plimsoll.json", import.meta.url), "utf8"),
);

/** A sketch drawn by mouse, with gaps between its cards that are too narrow for a label. */
export const twoShards: DesignCase = toCase(
  "two-shards.plimsoll.json",
  readFileSync(new URL("two-shards.plimsoll.json", import.meta.url), "utf8"),
);
