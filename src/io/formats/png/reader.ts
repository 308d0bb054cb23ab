import { Inflate } from "fflate";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { limits } from "#src/core/design/limits.ts";
import { decodeFileText } from "../../decode-file-text.ts";
import { editableFiles } from "../../embedded-design.ts";
import { decompress, isPng, readChunks, readFromPng } from "../../png-design.ts";
import { decodeScene } from "../excalidraw/decode-scene.ts";
import type { FormatReader } from "../format-reader.ts";
import { reject } from "../format-reader.ts";

export const reader: FormatReader = {
  extractText: extractDiagram,
  readBytes(fileName, bytes, kinds) {
    if (!isPng(bytes)) return null;
    const designFile = readFromPng(bytes);
    return designFile === null
      ? reject("syntax", `The image "${fileName}" doesn't contain a design.`, editableFiles)
      : readDesignFile(designFile, kinds);
  },
};

/** Returns the draw.io or Excalidraw file in a PNG's text chunk. Returns null if there is none, or if it has a design. */
function extractDiagram(png: Uint8Array): string | null {
  for (const { type, data } of readChunks(png)) {
    if (type !== "tEXt" && type !== "zTXt") continue;
    const end = data.subarray(0, 80).indexOf(0);
    const keyword = String.fromCharCode(...data.subarray(0, Math.max(0, end)));
    if (!/^(?:mxfile|mxGraphModel|application\/vnd\.excalidraw\+json)$/.test(keyword)) continue;
    if (readFromPng(png) !== null) return null;
    // Some versions of draw.io omit the zlib header that PNG requires.
    const compressed = data.subarray(end + 2);
    const bytes =
      type === "tEXt"
        ? data.subarray(end + 1)
        : (decompress(compressed, limits.textLength) ?? decompress(compressed, limits.textLength, Inflate));
    if (bytes === null) return null;
    if (!keyword.startsWith("mx")) return decodeScene(bytes);
    // Old versions of draw.io encode the file as form data, in which a plus sign is a space, or encode it twice.
    const text = decodeFileText(bytes);
    if (text === null) return null;
    const encoded = text.startsWith("%253C") ? text.replaceAll("%25", "%") : text;
    return encoded.startsWith("%") ? encoded.replaceAll("+", "%20") : encoded;
  }
  return null;
}
