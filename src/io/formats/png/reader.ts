import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { isPng, readFromPng } from "../../png-design.ts";
import type { FormatReader } from "../format-reader.ts";
import { syntaxFailure } from "../syntax-failure.ts";
import { extractDiagram } from "./extract-diagram.ts";

export const reader: FormatReader = {
  extractText: extractDiagram,
  readBytes(fileName, bytes, kinds) {
    if (!isPng(bytes)) return null;
    const designFile = readFromPng(bytes);
    return designFile === null
      ? syntaxFailure(
          `The image "${fileName}" doesn't contain a design.`,
          "a PNG from Plimsoll, draw.io, or Excalidraw that embeds its diagram",
        )
      : readDesignFile(designFile, kinds);
  },
};
