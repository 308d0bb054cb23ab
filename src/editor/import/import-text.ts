import type { Problem } from "#src/core/design/document.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { UNIT_SPACE } from "#src/core/util/format.ts";
import { isLoadError, workerStopped } from "#src/core/util/load-error.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";

/** Pasted text has this path, as standard input does on the command line. */
export const pastedTextPath = "-";

export function fileNameOf(path: string): string {
  return path === pastedTextPath ? "pasted text" : path.slice(path.lastIndexOf("/") + 1);
}

/** Formats a location as "line 6", and names the file unless it's the main one. */
export function formatLocation({ file, line }: SourceLocation, mainPath: string | undefined): string {
  return file === mainPath ? `line${UNIT_SPACE}${line}` : `${fileNameOf(file)}, line${UNIT_SPACE}${line}`;
}

/** Describes a problem with its line and cause, such as "compose.yaml, line 4: Tabs aren't allowed." */
export function describeProblem({ message, line }: Problem, path?: string): string {
  const where = joinNonEmpty([path && fileNameOf(path), line !== undefined && `line ${line}`], ", ");
  return joinNonEmpty([where, message], ": ");
}

/** The browser's message if a worker's import fails. */
const missingWindowError = /window is not defined/;

export function describeWorkerFailure(reason: string): string {
  // A worker reports a failed download of its own script without a message.
  return isLoadError(new Error(reason)) || reason === workerStopped || missingWindowError.test(reason)
    ? "The importer didn't load. Check your connection, reload the page, and try again."
    : `The import stopped unexpectedly: ${reason}`;
}
