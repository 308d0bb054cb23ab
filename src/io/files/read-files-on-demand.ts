import type { FormatReader } from "../formats/format-reader.ts";
import type { GraphReader } from "../import/graph-reader.ts";
import { type InputFile, identifyFile } from "./identify-file.ts";
import { type ReadContext, type ReadOutcome, readFiles } from "./read-files.ts";

const graphReaders = import.meta.glob<GraphReader>("../formats/*/read-graph.ts", { import: "readGraph" });
const embeddedReaders = import.meta.glob<FormatReader>(["../formats/*/reader.ts", "!../formats/{png,svg}/*"], {
  import: "reader",
});

/** Reads files with only the readers that they need. It rejects only if a reader fails to load. */
export async function readFilesOnDemand(
  inputs: readonly InputFile[],
  options: Omit<ReadContext, "readersOf"> = {},
): Promise<readonly ReadOutcome[]> {
  const files = inputs.map((input) => identifyFile(input));
  const folders = new Set(files.flatMap(({ format }) => format?.folder ?? []));
  const loaded = await Promise.all(
    [...folders].map(async (folder) => {
      const [readGraph, embedded] = await Promise.all([
        graphReaders[`../formats/${folder}/read-graph.ts`]?.(),
        embeddedReaders[`../formats/${folder}/reader.ts`]?.(),
      ]);
      return [folder, { readGraph, embedded }] as const;
    }),
  );
  const readers = new Map(loaded);

  return readFiles(files, { ...options, readersOf: ({ folder }) => readers.get(folder) ?? {} });
}
