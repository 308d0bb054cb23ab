import { alignFractions } from "#src/core/design/geometry/exact-text.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { asString } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import type { DrawnStyle } from "../drawing/drawn-style.ts";
import { helveticaWidth, monospaceWidth } from "../drawing/helvetica-width.ts";
import { drawnTextField, splitRuns } from "../drawing/to-drawn-text.ts";
import type { Element } from "./parse-elements.ts";
import { readStyle } from "./style-table.ts";

/** Cascadia and Comic Shanns, with the width of a character in ems. */
const monospaceFamilies: ReadonlyMap<unknown, number> = new Map([
  [3, monospaceWidth],
  [8, 0.55],
]);
/** Virgil and Excalifont. */
const handwritingFamilies: readonly unknown[] = [1, 5];
/** The usual width of handwriting, relative to Helvetica. */
const handwritingScale = 1.1;
/** How far a stored width can be from the estimate. A program that generates a scene often only guesses it. */
const widthTolerance = 0.18;

/** Returns the `drawnText` field that gives a text the lines, width, and line height that it has in Excalidraw. */
export function layOutText({ fields, storedBox }: Element): Pick<DrawnStyle, "drawnText"> {
  const { fontFamily, autoResize, containerId } = fields;
  const style = readStyle(fields);
  const { fontSize = 20, align = "left" } = style;
  const text = asString(fields["text"]);
  const lines = text.replaceAll("\t", "    ").split(/\r\n?|\n/);
  const charWidth = monospaceFamilies.get(fontFamily);
  const familyScale = handwritingFamilies.includes(fontFamily) ? handwritingScale : 1;
  const estimate = (line: string): number =>
    fontSize * Math.max(familyScale * helveticaWidth(line), (charWidth ?? 0) * line.length);
  const ratio = storedBox.width / maxOf(lines, estimate, 1);
  const isMeasured = (autoResize !== false || Boolean(containerId)) && Math.abs(ratio - 1) <= widthTolerance;
  const scale = isMeasured ? ratio : 1;
  const widthOf = (line: string): number => scale * estimate(line);
  const width = maxOf(lines, widthOf, 0);
  // An older file has no line height.
  const storedHeight = toCoordinate(fields["lineHeight"]) * fontSize || storedBox.height / lines.length;
  const lineHeight = storedHeight >= 0.8 * fontSize && storedHeight <= 2 * fontSize ? storedHeight : 1.25 * fontSize;
  const runs = lines.flatMap((line, index) => {
    const y = (index + 0.5) * lineHeight + 0.33 * fontSize;
    const pieces = splitRuns(line, alignFractions[align] * (width - widthOf(line)), widthOf);
    return pieces.map((run) => ({ ...run, y, monospace: charWidth !== undefined }));
  });
  return drawnTextField(text, { runs, fills: [] }, { x: 0, y: 0, width, height: lines.length * lineHeight }, style);
}
