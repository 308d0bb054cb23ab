import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";

/** Returns null if the file has another format or embeds no design. */
type Read<Content> = (fileName: string, content: Content, kinds: KindDirectory) => DesignReadResult | null;

/** Opens the design that an export embeds. A file is decoded as text only if no `readBytes` recognizes it. */
export interface FormatReader {
  readonly readBytes?: Read<Uint8Array>;
  readonly readText?: Read<string>;
  /** Returns the diagram that another tool embedded in an image, or null if there is none. */
  readonly extractText?: (bytes: Uint8Array) => string | null;
}
