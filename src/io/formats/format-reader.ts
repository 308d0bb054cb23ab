import type { Problem } from "#src/core/design/document.ts";
import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail } from "#src/core/util/result.ts";

/** Returns null if the file has another format or embeds no design. */
type Read<Content> = (fileName: string, content: Content, kinds: KindDirectory) => DesignReadResult | null;

/** Opens the design that an export embeds. A file is decoded as text only if no `readBytes` recognizes it. */
export interface FormatReader {
  readonly readBytes?: Read<Uint8Array>;
  readonly readText?: Read<string>;
  /** Returns the diagram that another tool embedded in an image, or null if there is none. */
  readonly extractText?: (bytes: Uint8Array) => string | null;
}

export function reject(code: Problem["code"], message: string, expected: string): DesignReadResult {
  return fail([{ code, path: "$", message, expected }]);
}
