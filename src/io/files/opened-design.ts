import type { Design, ParseWarning, Problem } from "#src/core/design/document.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { buildImport } from "../import/build-import.ts";
import type { ImportSource } from "../import/graph-reader.ts";
import type { ImportChoices, ImportPreview } from "../import/import-preview.ts";
import type { ReadContext, ReadOutcome } from "./read-files.ts";

export interface OpenOptions extends ImportChoices, Omit<ReadContext, "readersOf"> {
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
  readonly unreadSource?: string;
}

/** Returns the one design that the files contain or describe. */
export function toOpenedDesign(
  outcomes: readonly ReadOutcome[],
  options: OpenOptions,
): Result<OpenedDesign, OpenFailure> {
  const refuse = (file: string, message: string, expected: string) =>
    fail<OpenFailure>({ file, problems: [{ code: "not-allowed", path: "$", message, expected }] });
  const error = outcomes.find((each) => each.type === "error");
  if (error !== undefined) {
    const { path, problems, unreadSource } = error;
    return fail({ file: path, problems, ...(unreadSource !== undefined && { unreadSource }) });
  }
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
    file: at?.file ?? (source.files[0].isFromFolder ? "" : mainFile),
    path: "$",
    message,
    ...(at && { line: at.line }),
  }));
  return succeed({ design, notes, imported: { source, preview } });
}
