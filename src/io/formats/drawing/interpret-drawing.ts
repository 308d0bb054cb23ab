import { parseName } from "#src/core/inference/names/parse-name.ts";
import { assembleFigures } from "./assemble-figures.ts";
import { attachCaptions } from "./attach-captions.ts";
import { attachEnds, type Wire } from "./attach-ends.ts";
import type { Drawing } from "./drawing.ts";
import { type Figure, isExported, nestShapes, wholeOf } from "./figure.ts";
import { boxAt, centerOf, closestOnSegment, distanceBetween, findCheapest } from "./geometry.ts";
import { markLegends } from "./mark-legends.ts";
import { isMarker, isSentence } from "./split-label.ts";
import { type Link, traceLinks } from "./trace-links.ts";

export interface Interpretation {
  /** Each figure's `parent` is the group that it's in. */
  readonly figures: readonly Figure[];
  readonly links: readonly Link[];
  /** The lines that touch a component at one end and nothing at the other. */
  readonly looseWires: readonly Wire[];
}

/** The largest gap between a line and a text that labels it, in pixels. */
const labelReach = 30;
/** A numbered shape with longer sides is a component, and not a step marker. */
const maxMarkerSide = 50;

/** Reads a drawing as a person would. Call it inside a work budget. */
export function interpretDrawing({ shapes, lines }: Drawing): Interpretation {
  const figures = nestShapes(shapes);
  const boundKeys = new Set(lines.flatMap(({ start, end }) => [start.key, end.key]));
  for (const figure of figures) {
    const { key, form, box, label } = figure.shape;
    const isSmall = form === "text" || (form === "box" && Math.max(box.width, box.height) <= maxMarkerSide);
    if (!isSmall || isExported(figure) || !isMarker(label)) continue;
    if (!boundKeys.has(key)) figure.role = "decoration";
    else if (!/^\p{L}$/u.test(label)) figure.role = "junction";
  }
  const { wires, findSegments } = attachEnds(lines, figures);
  for (const { source, target, arrowheads } of wires) {
    // A plain line with a free end, such as a divider or a pointer, doesn't make a shape a component.
    if (arrowheads === 0 && (source === undefined || target === undefined)) continue;
    for (const end of [source, target]) {
      if (end?.figure !== undefined && (!end.isSnapped || (source && target))) end.figure.isConnected = true;
    }
  }
  markLegends(figures);
  attachCaptions(figures);
  assembleFigures(figures, findConnectedTexts(wires, true));
  for (const text of findConnectedTexts(wires, false)) text.role = "component";

  for (const text of figures) {
    if (text.role !== "text" || text.absorbedBy !== undefined || isExported(text)) continue;
    const center = centerOf(text.box);
    const segment = findCheapest(findSegments(text.box, labelReach), ({ wire, from, to }) => {
      const closest = boxAt(closestOnSegment(center, from, to));
      const isFree = wire.label === "" && wire.source !== undefined && wire.target !== undefined;
      const isNear = distanceBetween(closest, text.box) <= labelReach && text.label.length <= 80;
      return isFree && isNear ? distanceBetween(closest, boxAt(center)) : Number.POSITIVE_INFINITY;
    });
    if (segment === undefined) continue;
    segment.wire.label = text.label;
    text.label = "";
    text.role = "decoration";
  }

  const links = traceLinks(wires);
  const traced = new Set(links.map(({ wire }) => wire));
  const looseWires = wires.filter((wire) => {
    const [end, other] = wire.source === undefined ? [wire.target, wire.source] : [wire.source, wire.target];
    if (traced.has(wire) || wire.line.record !== undefined) return !traced.has(wire);
    const isAtComponent = end?.figure !== undefined && wholeOf(end.figure).role === "component";
    return other === undefined && isAtComponent && wire.arrowheads > 0;
  });
  for (const figure of figures.toSorted((a, b) => a.depth - b.depth)) {
    const { parent } = figure;
    if (parent?.role !== "group" || parent.absorbedBy !== undefined) figure.parent = parent?.parent;
  }
  return { figures: figures.filter(({ absorbedBy }) => absorbedBy === undefined), links, looseWires };
}

/**
 * Returns the texts that are components because lines connect them. Text at the tail of an unattached arrow is only a
 * callout, unless it names a client.
 * @param isToSibling counts only the lines that stay inside the text's parent
 */
function findConnectedTexts(wires: readonly Wire[], isToSibling: boolean): Set<Figure> {
  const texts = new Set<Figure>();
  for (const { source, target, arrowheads } of wires) {
    for (const [end, other] of [
      [source, target],
      [target, source],
    ]) {
      const text = end?.figure;
      if (text?.role !== "text" || text.absorbedBy !== undefined || other === undefined) continue;
      if (isExported(text) || other.figure === text || isSentence(text.label)) continue;
      if (isToSibling && (other.figure === undefined || wholeOf(other.figure).parent !== text.parent)) continue;
      const isPointedAt = (arrowheads === 2 || (arrowheads === 1 && end === target)) && /\p{L}/u.test(text.label);
      if (end?.isSnapped === false || isPointedAt || parseName(text.label).kind === "client") texts.add(text);
    }
  }
  return texts;
}
