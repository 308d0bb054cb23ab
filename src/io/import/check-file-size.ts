import type { Problem } from "#src/core/design/document.ts";
import { formatCount } from "#src/core/util/format.ts";

export const maxFileBytes = 50_000_000;

/** Returns the error for a file that's too large to read, or null. */
export function checkFileSize(bytes: number, maxBytes = maxFileBytes): Problem | null {
  if (bytes <= maxBytes) return null;
  const expected = `a file of at most ${formatCount(maxBytes / 1_000_000)} MB`;
  return { code: "too-large", path: "$", message: "The file is too large.", expected };
}
