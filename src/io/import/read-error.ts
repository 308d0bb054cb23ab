import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { ImportWarning, SourceLocation } from "#src/io/import/imported-graph.ts";

export interface ReadFailure extends ImportWarning {
  /** The path of the local module or base whose absence is the cause. */
  readonly unreadSource?: string;
}

/** Stops a reader from inside nested parsing, includes, or merges. The message must not quote a value. */
export class ReadError extends Error {
  readonly at: SourceLocation | undefined;
  readonly unreadSource: string | undefined;

  constructor(message: string, at?: SourceLocation, unreadSource?: string) {
    super(message);
    this.unreadSource = unreadSource;
    this.at = at && { file: at.file, line: at.line };
  }
}

export function catchReadError<Value>(read: () => Value): Result<Value, ReadFailure> {
  try {
    return succeed(read());
  } catch (error) {
    if (!(error instanceof ReadError)) throw error;
    const { message, at, unreadSource } = error;
    return fail({ message, at, ...(unreadSource !== undefined && { unreadSource }) });
  }
}

/** For a parser that has only the text. Its caller adds the file. */
export const errorOnLine = (message: string, line = 1): ReadError => new ReadError(message, { file: "", line });
