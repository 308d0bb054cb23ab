import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import { fail } from "#src/core/util/result.ts";

export const syntaxFailure = (message: string, expected: string): DesignReadResult =>
  fail([{ code: "syntax", path: "$", message, expected }]);
