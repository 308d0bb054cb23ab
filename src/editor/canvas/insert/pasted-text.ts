import type { Annotation } from "#src/core/design/document.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { sumBy } from "#src/core/util/collections.ts";

/** Font size of notes and text on the canvas, in canvas units. */
const fontSize = 12;
const lineHeight = 17;
const maxWidths = { text: 480, note: 360 } as const;
const margins = { text: { width: 4, height: 5 }, note: { width: 27, height: 20 } } as const;
/** Average fraction of a line that text fills after word wrapping. */
const fillRatio = 0.9;

/** Converts pasted text to an annotation that's sized to fit. One line becomes text, and several become a note. */
export function annotationFromText(source: string): Required<Pick<Annotation, "type" | "text" | "size">> {
  const text = source.replace(/\r\n?/g, "\n").trim();
  const lineWidths = text.split("\n").map((lineWidth) => textWidth(lineWidth, fontSize));
  const type = lineWidths.length === 1 ? "text" : "note";
  const margin = margins[type];
  const width = Math.min(maxWidths[type], Math.max(48, ...lineWidths) / fillRatio);
  const rows = sumBy(lineWidths, (lineWidth) => Math.max(1, Math.ceil(lineWidth / (width * fillRatio))));
  const size = { width: Math.ceil(width + margin.width), height: rows * lineHeight + margin.height };
  return { type, text, size };
}
