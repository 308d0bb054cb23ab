import type { Result } from "#src/core/util/result.ts";
import { type InputFile, identifyFile } from "./files/identify-file.ts";
import { type OpenedDesign, type OpenFailure, type OpenOptions, toOpenedDesign } from "./files/opened-design.ts";
import { type ReadContext, readFiles } from "./files/read-files.ts";
import type { FormatReader } from "./formats/format-reader.ts";
import type { GraphReader } from "./import/graph-reader.ts";

const graphReaders = import.meta.glob<GraphReader>("./formats/*/read-graph.ts", { eager: true, import: "readGraph" });
const embeddedReaders = import.meta.glob<FormatReader>("./formats/*/reader.ts", { eager: true, import: "reader" });

const readersOf: ReadContext["readersOf"] = ({ folder }) => ({
  readGraph: graphReaders[`./formats/${folder}/read-graph.ts`],
  embedded: embeddedReaders[`./formats/${folder}/reader.ts`],
});

/**
 * Opens files of any readable format as one design, synchronously. It imports every reader, so the editor and the CLI use
 * `readFilesOnDemand` instead.
 */
export function openFiles(files: readonly InputFile[], options: OpenOptions): Result<OpenedDesign, OpenFailure> {
  const identified = files.map((file) => identifyFile(file, options.kinds));
  return toOpenedDesign(readFiles(identified, { ...options, readersOf }), options);
}
