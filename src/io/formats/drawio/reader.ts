import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { asRecord } from "../../import/json-source.ts";
import { catchReadError } from "../../import/read-error.ts";
import { titleFromFileName } from "../../text-syntax/open-text.ts";
import type { FormatReader } from "../format-reader.ts";
import { importCanvas, isExport } from "../import-canvas.ts";
import { mergePages } from "./merge-pages.ts";
import { parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

/** Restores the design from a file that Plimsoll exported. A broken file is left to `readGraph`, which explains it. */
export const reader: FormatReader = {
  readText(fileName, text, kinds) {
    // The data isn't visible in the text of a compressed page.
    if (!text.includes("plimsoll") && /mxGraphModel/.test(text)) return null;
    const pages = valueOrNull(catchReadError(() => parsePages(text))) ?? [];
    const exported = pages.filter(({ cells }) => cells.some(({ element }) => "plimsoll" in element.attributes));
    // Users can reorder the pages, and only one has data in its root.
    const page = exported.find(({ cells }) => cells[0]?.element.attributes["plimsoll"]) ?? exported[0];
    const drawing = page && readDrawing(page);
    if (drawing === undefined || !isExport(drawing)) return null;
    const { design } = asRecord(drawing.rest);
    // A file of one view has the whole design in its root.
    if (design) return mergePages(readDesignValue(design, kinds), pages, undefined, kinds);
    const main = { ...drawing, title: titleFromFileName(fileName), hasOwners: true, warnings: [] };
    return mergePages(importCanvas(main, kinds), pages, page, kinds);
  },
};
