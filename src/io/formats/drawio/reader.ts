import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { asRecord } from "../../import/json-source.ts";
import { catchReadError } from "../../import/read-error.ts";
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
    const pages = valueOrNull(catchReadError(() => parsePages(text))) ?? [];
    const exported = pages.filter(({ cells }) => cells.some(({ element }) => "plimsoll" in element.attributes));
    // Users can reorder the pages, and only one has data in its root.
    const page = exported.find(({ cells }) => cells[0]?.element.attributes["plimsoll"]) ?? exported[0];
    const drawing = page && readDrawing(page);
    if (drawing === undefined || !isExport(drawing)) return null;
    const { design } = asRecord(drawing.rest);
    if (design) {
      const message = "The file shows one view, so the whole design was restored without any edits from draw.io.";
      return { ...readDesignValue(design, kinds), notes: [{ path: "$", message }] };
    }
    const warnings =
      pages.length > 1 ? [`The page “${page?.name}” contains the design. Edits on other pages aren't imported.`] : [];
    return importCanvas({ ...drawing, title: titleFromFileName(fileName), hasOwners: true, warnings }, kinds);
  },
};
