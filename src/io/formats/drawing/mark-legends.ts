import { bottomOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { addTo } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { Wire } from "./attach-ends.ts";
import type { LineEnd } from "./drawing.ts";
import { indexByBox } from "./geometry.ts";
import { addPiece, isExported, type Visual } from "./visual.ts";

const legendTitle =
  /^(?:(?:diagram |colou?r )?(?:legend[ae]?|key)|légende|leyenda|легенда|图例|凡例|범례)\s*(?::|\n|$)|^[━─]{2,}[^━─\n]+[━─]{2}\W*\w/i;
/** The largest gap between the entries of a legend that has no frame, in pixels. */
const entryGap = 30;

/**
 * Keeps legends out of the model. A legend is a frame with that title, the unconnected shapes that follow such a
 * title, a box of sample arrows, or a color swatch.
 */
export function markLegends(visuals: readonly Visual[], wires: readonly Wire[]): void {
  for (const frame of findArrowLegends(wires)) {
    frame.label = "Legend";
    frame.isConnected = false;
  }
  const isLoose = (visual: Visual) => !visual.isConnected && !isExported(visual) && visual.pieceOf === undefined;
  const findNear = indexByBox(visuals);
  for (const title of visuals) {
    if (!legendTitle.test(title.label) || title.shape.form === "icon" || !isLoose(title)) continue;
    const { parent } = title;
    const isFramed = title.children.length === 0 && parent?.label === "" && title.box.y - parent.box.y < 2 * entryGap;
    const framed = [...reachableFrom([isFramed ? parent : title], ({ children }) => children)];
    spend(framed.length);
    // Sample arrows can be attached to sample shapes, but a frame in which most shapes are connected is the diagram.
    const isLegend = framed.filter(isLoose).length > framed.length * (isFramed ? 0.7 : 0) && !framed.some(isExported);
    const entries = new Set(isLegend ? framed : [title]);
    if (entries.size === 1) {
      for (const entry of entries) {
        for (const near of findNear(entry.box, Math.max(entryGap, 2.5 * title.shape.fontSize))) {
          const isEntry = near.parent === parent && near.children.length === 0;
          if (isEntry && isLoose(near) && bottomOf(near.box) > title.box.y) entries.add(near);
        }
      }
    }
    title.role = "legend";
    for (const entry of entries) if (entry !== title && entry.pieceOf === undefined) addPiece(title, entry);
  }
  for (const swatch of visuals) {
    const { form, box } = swatch.shape;
    const isSmall = box.width > 0 && box.width <= 40 && box.height <= 24;
    if (form !== "box" || !isSmall || swatch.icon !== undefined || !isLoose(swatch)) continue;
    swatch.role = "decoration";
  }
}

/** Returns true for a line that has both ends in one titled legend, and isn't attached to a shape. */
export function isSampleLine({ source, target }: Wire): boolean {
  const [from, to] = [source, target].map(
    (end) => end?.isSnapped && [end.visual, end.visual?.parent].find((frame) => legendTitle.test(frame?.label ?? "")),
  );
  return Boolean(from) && from === to;
}

/** Returns the boxes that contain only text, blank samples, and several arrows that point at no text. */
function findArrowLegends(wires: readonly Wire[]): Visual[] {
  const counts = new Map<Visual, number>();
  for (const { line, arrowheads, source, target } of wires) {
    const frame = source?.visual?.role === "text" ? source.visual.parent : source?.visual;
    if (frame === undefined || arrowheads === 0 || target?.visual?.role === "text") continue;
    const isInside = ({ point }: LineEnd) => point !== undefined && containsPoint(frame.shape.box, point);
    if (isInside(line.start) && isInside(line.end)) addTo(counts, frame, 1);
  }
  return [...counts.keys()].filter((frame) => {
    const texts = frame.children.filter(({ role }) => role === "text");
    const hasComponents = frame.children.some(({ role, label }) => role !== "text" && label !== "");
    return frame.label === "" && !hasComponents && Math.min(texts.length, counts.get(frame) ?? 0) > 1;
  });
}
