import { titleFromFileName } from "../../text-syntax/open-text.ts";
import type { FormatReader } from "../format-reader.ts";
import { importCanvas, isExport } from "../import-canvas.ts";
import { parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

/** Restores the design from a file that Plimsoll exported. A broken file is left to `readGraph`, which explains it. */
export const reader: FormatReader = {
  readText(fileName, text, kinds) {
    // The data isn't visible in the text of a compressed page.
    if (!text.includes("plimsoll") && /mxGraphModel/.test(text)) return null;
    const parsed = parsePages(text);
    const pages = parsed.ok ? parsed.value : [];
    const page = pages.find(({ cells }) => cells.some(({ element }) => "plimsoll" in element.attributes));
    const drawing = page && readDrawing(page);
    if (drawing === undefined || !isExport(drawing)) return null;
    const warnings =
      pages.length > 1 ? [`Only the page “${page?.name}” was imported, because it contains the design.`] : [];
    return importCanvas({ ...drawing, title: titleFromFileName(fileName), hasOwners: true, warnings }, kinds);
  },
};
