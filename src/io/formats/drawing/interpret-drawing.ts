import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { centerOf, pointBox } from "#src/core/design/geometry/box.ts";
import { ascending } from "#src/core/util/collections.ts";
import { indexNeighbors } from "../../import/find-islands.ts";
import { assembleVisuals } from "./assemble-visuals.ts";
import { attachCaptions, attachFarCaptions } from "./attach-captions.ts";
import { attachEnds, type Wire, wholeAt } from "./attach-ends.ts";
import { attachPieces } from "./attach-pieces.ts";
import type { Drawing } from "./drawing.ts";
import { closestOnSegment, distanceBetween, findCheapest } from "./geometry.ts";
import { isSampleLine, markLegends } from "./mark-legends.ts";
import { markTables } from "./mark-tables.ts";
import { isLineLabel, isMarker, isProse, isSentence } from "./split-label.ts";
import { type Link, traceLinks } from "./trace-links.ts";
import { isDrawn, isExported, nestShapes, type Visual, wholeOf } from "./visual.ts";

interface Interpretation {
  /** Each visual's `parent` is the group that it's in. */
  readonly visuals: readonly Visual[];
  /** The visuals that belong to others, such as captions. */
  readonly pieces: readonly Visual[];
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
  const visuals = nestShapes(shapes);
  const boundKeys = new Set(lines.flatMap(({ start, end }) => [start.key, end.key]));
  for (const visual of visuals) {
    const { key, form, box, label } = visual.shape;
    const isSmall = form === "text" || (form === "box" && Math.max(box.width, box.height) <= maxMarkerSide);
    if (!isSmall || isExported(visual) || !isMarker(label)) continue;
    if (!boundKeys.has(key)) visual.role = "decoration";
    else if (!/^\p{L}$/u.test(label)) visual.role = "junction";
  }
  const { wires, findSegments } = attachEnds(lines, visuals);
  for (const { source, target, arrowheads } of wires.filter((wire) => !isSampleLine(wire))) {
    // A plain line with a free end, such as a divider or a pointer, doesn't make a shape a component.
    if (arrowheads === 0 && (source === undefined || target === undefined)) continue;
    for (const end of [source, target]) {
      if (end?.visual !== undefined && (!end.isSnapped || (source && target))) end.visual.isConnected = true;
    }
  }
  markLegends(visuals, wires);
  attachCaptions(visuals);
  assembleVisuals(visuals, findConnectedTexts(wires, true));
  for (const text of findConnectedTexts(wires, false)) text.role = "component";
  attachPieces(visuals, findNeighbors(wires));
  markTables(visuals, findNeighbors(wires));
  // A box of prose at the end of a single line is a comment on the other end.
  for (const [visual, { size }] of findNeighbors(wires)) {
    const isComment = size === 1 && visual.icon === undefined && isProse(visual.label);
    if (isComment && isDrawn(visual, "component")) visual.role = "note";
  }

  const findFreeTexts = () => visuals.filter((visual) => isDrawn(visual, "text"));
  // Text beside a line labels that line, unless it's capitalized and names a type.
  const isName = ({ label, box }: Visual) =>
    (/^\p{Lu}/u.test(label) && parseName(label).kind !== null) || findSegments(box, labelReach).length === 0;
  attachFarCaptions(visuals, findFreeTexts().filter(isName));
  for (const text of findFreeTexts()) {
    const center = centerOf(text.box);
    const segment = findCheapest(findSegments(text.box, labelReach), ({ wire, from, to }) => {
      const closest = pointBox(closestOnSegment(center, from, to));
      const isFree = wire.label === "" && wire.source !== undefined && wire.target !== undefined;
      const isNear = distanceBetween(closest, text.box) <= labelReach && text.label.length <= 80;
      return isFree && isNear ? distanceBetween(closest, pointBox(center)) : Number.POSITIVE_INFINITY;
    });
    if (segment === undefined) continue;
    segment.wire.label = text.label;
    text.label = "";
    text.role = "decoration";
  }

  markBlankEnds(visuals, wires);
  const links = traceLinks(wires);
  const traced = new Set(links.map(({ wire }) => wire));
  const looseWires = wires.filter((wire) => {
    const [end, other] = wire.source === undefined ? [wire.target, wire.source] : [wire.source, wire.target];
    if (traced.has(wire) || wire.line.record !== undefined) return !traced.has(wire);
    const isAtComponent = wholeAt(end)?.role === "component";
    return other === undefined && isAtComponent && wire.arrowheads > 0;
  });
  for (const visual of visuals.toSorted(ascending(({ depth }) => depth))) {
    const { parent } = visual;
    if (parent?.role !== "group" || parent.pieceOf !== undefined) visual.parent = parent?.parent;
  }
  return {
    visuals: visuals.filter(({ pieceOf }) => pieceOf === undefined),
    pieces: visuals.filter(({ pieceOf }) => pieceOf !== undefined),
    links,
    looseWires,
  };
}

/** A shape that shows nothing only holds the ends of lines. A blank box that one loose line nears isn't its target. */
function markBlankEnds(visuals: readonly Visual[], wires: readonly Wire[]): void {
  const wholes = new Set(visuals.map(({ pieceOf }) => pieceOf));
  const ends = wires.flatMap(({ source, target }) => [source, target]);
  for (const [visual, [end, ...others]] of Map.groupBy(ends, wholeAt)) {
    if (visual === undefined || !isDrawn(visual, "component") || wholes.has(visual)) continue;
    if (visual.label !== "" || visual.icon !== undefined || visual.children.length > 0) continue;
    const { form, isInvisible, image, artwork } = visual.shape;
    if ((image ?? artwork) !== undefined || form === "icon") continue;
    if (form === "text" || isInvisible || (end?.isSnapped && others.length === 0)) visual.role = "junction";
  }
}

function findNeighbors(wires: readonly Wire[]): Map<Visual, Set<Visual>> {
  return indexNeighbors(wires.map(({ source, target }) => [wholeAt(source), wholeAt(target)]));
}

/**
 * Returns the texts that are components because lines connect them. Text at the tail of an unattached arrow is only a
 * callout, unless it names a client.
 * @param isToSibling counts only the lines that stay inside the text's parent
 */
function findConnectedTexts(wires: readonly Wire[], isToSibling: boolean): Set<Visual> {
  const texts = new Set<Visual>();
  for (const { source, target, arrowheads } of wires) {
    for (const [end, other] of [
      [source, target],
      [target, source],
    ]) {
      const text = end?.visual;
      if (text?.role !== "text" || text.pieceOf !== undefined || other === undefined) continue;
      if (isExported(text) || other.visual === text || isSentence(text.label) || isLineLabel(text.label)) continue;
      if (isToSibling && (other.visual === undefined || wholeOf(other.visual).parent !== text.parent)) continue;
      const isPointedAt = (arrowheads === 2 || (arrowheads === 1 && end === target)) && /\p{L}/u.test(text.label);
      if (end?.isSnapped === false || isPointedAt || parseName(text.label).kind === "client") texts.add(text);
    }
  }
  return texts;
}
