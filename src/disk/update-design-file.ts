import { kindDirectory } from "#library/catalog.ts";
import { keepComments } from "#src/core/design/file/keep-comments.ts";
import { decodeLines, encodeLike } from "./encode-like.ts";

/** Returns the new content of a design file. A file with comments keeps them, and its line endings. */
export function updateDesignFile(original: Buffer, printed: string): Buffer | string {
  const text = keepComments(decodeLines(original), printed, kindDirectory);
  return text === printed ? printed : encodeLike(original, text);
}
