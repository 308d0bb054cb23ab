import type { Design, ParseWarning, Problem } from "#src/core/design/document.ts";
import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { type InputFile, identifyFile } from "./files/identify-file.ts";
import { type ReadContext, readFiles } from "./files/read-files.ts";
import type { FormatReader } from "./formats/format-reader.ts";
import { buildImport } from "./import/build-import.ts";
import type { GraphReader, ImportSource } from "./import/graph-reader.ts";
import type { ImportChoices, ImportPreview } from "./import/import-preview.ts";

const graphReaders = import.meta.glob<GraphReader>("./formats/*/read-graph.ts", { eager: true, import: "readGraph" });
const embeddedReaders = import.meta.glob<FormatReader>("./formats/*/reader.ts", { eager: true, import: "reader" });

const readersOf: ReadContext["readersOf"] = ({ folder }) => ({
  readGraph: graphReaders[`./formats/${folder}/read-graph.ts`],
  embedded: embeddedReaders[`./formats/${folder}/reader.ts`],
});

export interface OpenOptions extends ImportChoices, Omit<ReadContext, "readersOf"> {
  /** The design to update, instead of building a new one. */
  readonly current?: Design;
  readonly kinds?: KindDirectory;
}

export interface OpenedDesign {
  readonly design: Design;
  /** Each note has the path of its file. */
  readonly notes: readonly (ParseWarning & { readonly file: string })[];
  /** Set if the files have another tool's format. */
  readonly imported?: { readonly source: ImportSource; readonly preview: ImportPreview };
}

export interface OpenFailure {
  readonly file: string;
  readonly problems: readonly Problem[];
}

/**
 * Opens files of any readable format as one design, synchronously. It imports every reader, so the editor uses
 * `readFilesOnDemand` instead.
 */
export function openFiles(files: readonly InputFile[], options: OpenOptions): Result<OpenedDesign, OpenFailure> {
  const identified = files.map((file) => identifyFile(file, options.kinds));
  const outcomes = readFiles(identified, { ...options, readersOf });
  const refuse = (file: string, message: string, expected: string) =>
    fail<OpenFailure>({ file, problems: [{ code: "not-allowed", path: "$", message, expected }] });
  for (const outcome of outcomes)
    if (outcome.type === "error") return fail({ file: outcome.path, problems: outcome.problems });
  const [outcome] = outcomes;
  if (outcome === undefined || outcome.type === "error")
    return refuse("", "The folder has no file to import.", "a folder with a design, a diagram, or deployment files");
  if (outcome.type === "design") {
    const { design, path: file, notes } = outcome;
    if (outcomes.length > 1)
      return refuse(file, "A design can't be merged with other files.", "one design, or only files to import");
    if (options.current !== undefined)
      return refuse(
        file,
        "A design can't update another design.",
        "a file to import, such as a Compose file or traces",
      );
    return succeed({ design, notes: notes.map((note) => ({ ...note, file })) });
  }
  const { source } = outcome;
  const mainFile = source.files[0].path;
  const built = buildImport(source, options, options.current);
  if (!built.ok) return fail({ file: mainFile, problems: [built.problem] });
  const { design, preview } = built.value;
  const notes = preview.warnings.map(({ message, at }) => ({
    file: at?.file ?? mainFile,
    path: "$",
    message,
    ...(at && { line: at.line }),
  }));
  return succeed({ design, notes, imported: { source, preview } });
}

/** Opens one file and accepts every guess. */
export function openFile(name: string, bytes: Uint8Array, kinds: KindDirectory): DesignReadResult {
  const opened = openFiles([{ path: name, bytes }], { kinds });
  if (!opened.ok) return fail(opened.problem.problems);
  const { design, notes } = opened.value;
  return { ...succeed(design), ...(notes.length > 0 && { notes: notes.map(({ file: _, ...note }) => note) }) };
}
