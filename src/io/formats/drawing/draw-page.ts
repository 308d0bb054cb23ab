import { areaOf, type Box, bottomOf, centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { keyBy } from "#src/core/util/collections.ts";
import type { Decoration, DrawnAppearance, DrawnStroke } from "../../import/original/drawn-items.ts";
import { drawLine } from "./draw-line.ts";
import { drawShape, drawStroke } from "./draw-shape.ts";
import type { Drawing } from "./drawing.ts";
import { indexByBox } from "./geometry.ts";
import { indexLayers } from "./line-layers.ts";
import { type Visual, wholeOf } from "./visual.ts";

interface DrawnPage {
  /** How each component and group looks. */
  readonly appearances: ReadonlyMap<Visual, DrawnAppearance>;
  /** Everything else. */
  readonly decorations: readonly Decoration[];
}

/**
 * Returns everything that a page shows. The interpretation decides only which items move together.
 * @param visuals one for each shape
 * @param items the components and groups
 */
export function drawPage(drawing: Drawing, visuals: readonly Visual[], items: ReadonlySet<Visual>): DrawnPage {
  const visualsByShape = keyBy(visuals, ({ shape }) => shape);
  const appearances = new Map<Visual, DrawnAppearance>();
  const decorations: Decoration[] = [];
  let zIndex = 0;
  const inFront = <Item extends DrawnAppearance | DrawnStroke>(item: Item): Item => {
    zIndex += 1;
    return { ...item, style: { ...item.style, zIndex } };
  };
  const traced = [...items].filter(({ role, shape }) => role !== "group" && shape.artwork !== undefined);
  const findTraced = indexByBox(traced, 1);
  // A component's strokes are pinned to it, so they would cover whatever is on them and isn't pinned too.
  const hostAt = (box: Box): string | undefined =>
    findTraced(box, 0).find((host) => appearances.has(host) && isOn(box, host.shape.box))?.shape.key;
  for (const shape of drawing.shapes) {
    const visual = visualsByShape.get(shape);
    if (visual === undefined) continue;
    const { appearance, extras } = drawShape(shape, visual.role === "group");
    const parent = groupOf(visual, items)?.shape.key;
    const own = inFront({ ...appearance, parent });
    if (items.has(visual)) appearances.set(visual, withSpaceForCaption(own, visual));
    // A pinned piece is in front of its component, so one that's behind it can't be pinned.
    const pieceOf = appearances.get(wholeOf(visual))?.key ?? hostAt(shape.box);
    if (!items.has(visual)) decorations.push({ ...own, pieceOf });
    for (const extra of extras) decorations.push(inFront({ ...extra, parent, pieceOf }));
  }
  for (const stroke of (drawing.strokes ?? []).map(drawStroke))
    decorations.push(inFront({ ...stroke, pieceOf: hostAt(stroke.box) }));
  const stackLine = indexLayers(drawing.shapes);
  for (const line of drawing.lines) {
    for (const item of drawLine(line)) decorations.push(item.type === "arrow" ? stackLine(item, line) : inFront(item));
  }
  return { appearances, decorations };
}

const isOn = (box: Box, host: Box): boolean => containsPoint(host, centerOf(box)) && areaOf(box) < areaOf(host);

/** An icon shows its metrics where its name would be, so they go below a caption that's a separate text. */
function withSpaceForCaption(appearance: DrawnAppearance, { box, shape }: Visual): DrawnAppearance {
  const overhang = bottomOf(box) - bottomOf(shape.box);
  if (appearance.text !== "" || overhang <= 0) return appearance;
  return { ...appearance, captionStyle: { textOffset: { x: 0, y: overhang } } };
}

function groupOf({ parent }: Visual, items: ReadonlySet<Visual>): Visual | undefined {
  let group = parent;
  while (group !== undefined && !items.has(group)) group = group.parent;
  return group;
}
