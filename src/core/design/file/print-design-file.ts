import { mapValues, nonEmpty } from "#src/core/util/collections.ts";
import { metadataField } from "../design-metadata.ts";
import { designFileSchema } from "../design-schema.ts";
import type { Design, JsonValue } from "../document.ts";
import { isPlainRecord } from "../json-value.ts";
import { pricesField } from "../prices.ts";
import { forEachTable } from "../queries.ts";
import { cardStyleField } from "../style/style.ts";
import { textField } from "../text/stored-text.ts";
import { canonicalize } from "./canonical.ts";
import { currentVersion } from "./format-version.ts";
import { withGuessChecksums } from "./guess-checksums.ts";
import { printJson } from "./print-json.ts";

/** The root object and its tables always span multiple lines. A record wraps only if it doesn't fit on one line. */
const expandedLevels = 2;

/**
 * Serializes a design canonically, so equal designs produce identical bytes. Keys follow schema order, and free-form
 * settings are sorted by name. Absent fields and empty tables are omitted.
 */
export function printDesignFile(design: Design): string {
  const checked = {
    ...design,
    journeys: mapValues(design.journeys, withGuessChecksums),
    nodes: mapValues(design.nodes, withGuessChecksums),
    edges: mapValues(design.edges, withGuessChecksums),
  };
  return printJson(designToValue(checked), expandedLevels);
}

/**
 * Converts a design to plain data in the file format, for storage or `postMessage`. `readDesignValue` is the inverse.
 */
export function designToValue(design: Design): Readonly<Record<string, JsonValue>> {
  const value = canonicalize(
    {
      $schema: design.$schema,
      format: "plimsoll",
      version: currentVersion,
      name: design.name,
      ...metadataField(design.about),
      ...textField(design.text),
      requirements: nonEmpty(design.requirements),
      ...pricesField(design.prices),
      ...cardStyleField(design.cardStyle),
      ...forEachTable((name) => nonEmpty([...design[name].values()])),
    },
    designFileSchema,
  );
  if (!isPlainRecord(value)) throw new Error("The serialized design is not an object");
  return value;
}
