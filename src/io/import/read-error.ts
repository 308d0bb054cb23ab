import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { ImportWarning, SourceLocation } from "#src/io/import/imported-graph.ts";

/** Stops a reader from inside nested parsing, includes, or merges. The message must not quote a value. */
export class ReadError extends Error {
  readonly at: SourceLocation | undefined;

  constructor(message: string, at?: SourceLocation) {
    super(message);
    this.at = at && { file: at.file, line: at.line };
  }
}

export function catchReadError<Value>(read: () => Value): Result<Value, ImportWarning> {
  try {
    return succeed(read());
  } catch (error) {
    if (error instanceof ReadError) return fail({ message: error.message, at: error.at });
    throw error;
  }
}

/** For a parser that has only the text. Its caller adds the file. */
export const errorOnLine = (message: string, line = 1): ReadError => new ReadError(message, { file: "", line });
