import { valueOrNull } from "#src/core/util/result.ts";
import { catchReadError } from "../../import/read-error.ts";
import { titleFromFileName } from "../../text-syntax/open-text.ts";
import type { FormatReader } from "../format-reader.ts";
import { importCanvas, isExport } from "../import-canvas.ts";
import { customDataOf, parseElements } from "./parse-elements.ts";
import { readDrawing } from "./read-drawing.ts";

/** Restores the design from a file that Plimsoll exported. A broken file is left to `readGraph`, which explains it. */
export const reader: FormatReader = {
  readText(fileName, text, kinds) {
    const mayBeExport = text.includes('"plimsoll"') || /^\s*</.test(text);
    const scene = mayBeExport && valueOrNull(catchReadError(() => parseElements(text)));
    if (!scene) return null;
    const { elements } = scene;
    const rest = elements.map((element) => customDataOf(element)["plimsollFile"]).find((file) => file !== undefined);
    const drawing = { ...readDrawing(scene), rest };
    if (!isExport(drawing)) return null;
    const hasArtwork = elements.some(
      (element) => ["image", "freedraw", "line"].includes(element.type) && !("plimsoll" in customDataOf(element)),
    );
    const warnings = [
      ...(hasArtwork
        ? ["Skipped the images, freehand strokes, and plain lines that show no component or connection."]
        : []),
      ...(rest === undefined
        ? ["Journeys, SLOs, scenarios, and views are missing, because no shape that stored them is left."]
        : []),
    ];
    return importCanvas({ ...drawing, title: titleFromFileName(fileName), hasOwners: false, warnings }, kinds);
  },
};
