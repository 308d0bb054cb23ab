import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { editableFiles, readFromSvg } from "../../embedded-design.ts";
import type { FormatReader } from "../format-reader.ts";
import { reject } from "../format-reader.ts";

/** Reads the design from an exported SVG image or HTML report. */
export const reader: FormatReader = {
  readText(fileName, text, kinds) {
    if (!/^\s*</.test(text)) return null;
    const designFile = readFromSvg(text);
    return designFile === null
      ? reject("syntax", `The file "${fileName}" doesn't contain a design.`, editableFiles)
      : readDesignFile(designFile, kinds);
  },
};
