import type { Result } from "#src/core/util/result.ts";
import type { ImportedGraph, SourceLocation } from "./imported-graph.ts";
import type { ReadFailure } from "./read-error.ts";

/** A decoded file with "\n" line endings. `path` uses "/" and is relative to the folder that the files share. */
export interface SourceFile {
  readonly path: string;
  readonly text: string;
  /** True if the user chose only the file's folder. */
  readonly isFromFolder?: boolean;
}

export const firstLineOf = ({ path }: SourceFile): SourceLocation => ({ file: path, line: 1 });

export interface ReadOptions {
  /** The index of the page, diagram, or view. Defaults to the one that shows the architecture best. */
  readonly page?: number;
  /** Selects the page by name instead. `readFiles` does that for a reader that ignores it. */
  readonly pageName?: string;
  /** The Compose profiles to enable. */
  readonly profiles?: readonly string[];
}

export interface ReadInput extends ReadOptions {
  /** The files that have this reader's format, in the order that they were given. */
  readonly files: readonly [SourceFile, ...SourceFile[]];
  /**
   * Returns another provided file, such as ".env" or an included file, or undefined if there is none.
   * @param isHidden leaves the file out of the import's list of files
   */
  readonly findFile: (path: string, isHidden?: boolean) => SourceFile | undefined;
  /** Returns the names of the files in a folder, including those that `findFile` can't read. */
  readonly listFolder?: (folder: string) => readonly string[];
}

/** The graph, or one sentence with the cause and its line. */
export type GraphResult = Result<ImportedGraph, ReadFailure>;

/** A reader is pure and synchronous. It executes nothing from its input and never throws. */
export type GraphReader = (input: ReadInput) => GraphResult;

/** The architecture in one or more files. Its `files` can contain secrets, so show them only through `redactSource`. */
export interface ImportSource {
  readonly graph: ImportedGraph;
  /** The graphs of other formats, such as traces, whose components match those of `graph` by name. */
  readonly overlays?: readonly ImportedGraph[];
  readonly formats: readonly { readonly folder: string; readonly title: string }[];
  readonly folderName?: string | undefined;
  readonly projectName?: string | undefined;
  /** Set for a folder: its files that describe a system and weren't read. */
  readonly unused?: readonly SourceFile[];
  /** The files that were read, starting with the main one. */
  readonly files: readonly [SourceFile, ...SourceFile[]];
}
