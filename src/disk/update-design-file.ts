import { kindDirectory } from "#library/catalog.ts";
import { keepComments } from "#src/core/design/file/keep-comments.ts";
import { decodeFileText } from "#src/io/decode-file-text.ts";
import { decodeLines, encodeLike } from "./encode-like.ts";

/** Returns the new content of a design file. A file with comments keeps them, and its encoding. */
export function updateDesignFile(original: Buffer, printed: string): Buffer | string {
  if (!decodeFileText(original).ok) return printed;
  const text = keepComments(decodeLines(original), printed, kindDirectory);
  return text === printed ? printed : encodeLike(original, text);
}
