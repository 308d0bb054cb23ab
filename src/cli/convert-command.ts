import { exportDesign, exportExtensions, listOmissions, sequenceExtensions } from "#src/api/export-design.ts";
import type { EmbedOption } from "#src/api/types.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { TableName } from "#src/io/formats/formats.ts";
import { InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { writePdf } from "./render/pdf.ts";
import { renderImage } from "./render-command.ts";
import { printToStderr, STDIO_PATH } from "./standard-streams.ts";
import { writeDesign } from "./write-design.ts";
import { requireExtension, writeOutput } from "./write-output.ts";

interface ConvertOptions extends ImportFlags, EmbedOption {
  readonly to?: string;
  readonly journey?: string;
  readonly table: TableName;
  readonly force?: boolean;
}

/**
 * Converts a file to another format. The input format is detected from the content. The output format comes from `to`
 * or the file extension. Standard output defaults to a design file, or to Mermaid for a journey.
 */
export async function convert(
  input: string,
  output: string,
  { to, table, journey, embedDesign, force = false, ...flags }: ConvertOptions,
): Promise<void> {
  const name = to === undefined ? output.replace(/\.yml$/i, ".yaml") : `.${to}`;
  const extension = journey !== undefined && name === STDIO_PATH ? ".mmd" : requireExtension(name, exportExtensions);
  if (journey !== undefined && !sequenceExtensions.includes(extension))
    throw new InvalidInputError([
      `--journey: can't write a sequence diagram as ${extension}; expected .mmd, .svg, or .png`,
    ]);
  const content = await withDesign(input, { ...flags, all: true, asStored: extension === ".json" }, async (design) => {
    for (const omission of await listOmissions(design, extension)) printToStderr(`${input}: ${omission}`);
    return exportDesign(design, extension, definedFields({ table, journey, embedDesign }), { renderImage, writePdf });
  });
  if (extension === ".json" && typeof content === "string") writeDesign(flags.update ?? input, output, content, force);
  else writeOutput(output, content, force);
}
