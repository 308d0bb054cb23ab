import { cardScales, hasMetricText, layoutName, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { changeColors } from "#src/analysis/appearance/changed-edge.ts";
import { lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import { lineMarks } from "#src/analysis/appearance/marks/line-marks.ts";
import { type Mark, mark } from "#src/analysis/appearance/marks/mark.ts";
import { type DiagramPalette, swatchOf } from "#src/analysis/appearance/palette.ts";
import {
  type Box,
  type BoxesById,
  bottomOf,
  boxAround,
  centerOf,
  expandBox,
  overlaps,
  pointBox,
  rightOf,
  type Size,
} from "#src/core/design/geometry/box.ts";
import type { CardDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { type CollapsedView, collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import type { ChangeMarker } from "../compare-designs.ts";
import type { ChangeType } from "../design-change.ts";
import type { MarkedChanges } from "./marked-changes.ts";
import type { RemovedItem, RemovedItems } from "./removed-items.ts";

/** A diagram as the canvas or an image has laid it out. Lengths are in canvas units. */
export interface MarkedScene {
  readonly changes: MarkedChanges;
  readonly removed: RemovedItems;
  readonly groups: CollapsedView;
  /** The boxes of all cards, groups, and annotations. */
  readonly boxes: BoxesById;
  readonly routes: ReadonlyMap<string, EdgeRoute>;
  /** The cards and labels that a connection's tag avoids. */
  readonly obstacles: readonly Box[];
  readonly decorationsOf: (id: string) => CardDecorations;
  readonly level: NodeDetailLevel;
}

type ItemScene = Omit<MarkedScene, "routes" | "obstacles">;

interface Tag {
  readonly changeType: ChangeType;
  readonly text: string;
  readonly fontSize: number;
  readonly box: Box;
}

interface MarkedItem extends ChangeMarker {
  readonly id: string;
  readonly box: Box;
}

const changeLabels: Readonly<Record<ChangeType, string>> = { new: "New", changed: "Changed", gone: "Removed" };
/** For a connection that has no space for its label. */
const changeSymbols: Readonly<Record<ChangeType, string>> = { new: "+", changed: "~", gone: "−" };
const radius = 10;
/** Keeps a tag clear of the risk icon on a card's corner. */
const tagInset = 12;

interface ChangeMarks {
  /** These go below the diagram's connections, and above everything. */
  readonly below: readonly Mark[];
  readonly above: readonly Mark[];
  /** Together, these boxes cover all the marks. */
  readonly boxes: readonly Box[];
}

/** Draws an outline and a text tag for each change, so that none relies on color. */
export function changeMarks(scene: MarkedScene, palette: DiagramPalette): ChangeMarks {
  const { removed, level } = scene;
  const items = markedItems(scene);
  const ghosts = removed.items;
  const itemTags = tagsOfItems(scene);
  const taken = [...scene.obstacles, ...[...ghosts, ...itemTags].map(({ box }) => box)];
  const tags = [...itemTags, ...tagsOfConnections(scene, taken)];
  const removedLine = lineAppearance({ color: changeColors.gone }, "dashed", "normal");
  const lineScale = cardScales[level].fontSize / cardScales.whole.fontSize;
  const removedLines = [...removed.routes.values()].flatMap((route) =>
    lineMarks(route, removedLine, palette, lineScale),
  );
  const below = removedLines.map((line) => mark("g", { opacity: 0.5 }, line));
  const above = [
    ...removed.items.flatMap((item) => ghostMarks(item, level, palette)),
    ...items.map((item) => outlineMark(item, level, palette)),
    ...tags.map((tag) => tagMark(tag, palette)),
  ];
  const corners = [...removed.routes.values()].flatMap(({ points }) => points.map(pointBox));
  return { below, above, boxes: [...corners, ...[...ghosts, ...tags].map(({ box }) => box)] };
}

/** These tags have fixed positions, so an image places its labels around them. */
export function tagsOfItems(scene: ItemScene): readonly Tag[] {
  const ghosts = scene.removed.items.map(({ id, box }): MarkedItem => ({ id, box, changeType: "gone", text: "" }));
  return [...markedItems(scene), ...ghosts].map((item) => tagOfItem(item, scene));
}

/** A collapsed group is marked for the changes that it hides. */
function markedItems({ changes: { markers, earlier }, groups, boxes }: ItemScene): readonly MarkedItem[] {
  const earlierShownAs = collapsedViewOf(earlier).shownAs;
  const shown = new Map<string, ChangeMarker>();
  for (const id of markers.keys()) {
    const card = groups.shownAs.get(id) ?? earlierShownAs.get(id) ?? id;
    if (groups.members.has(card)) shown.set(card, { changeType: "changed", text: "inside this group" });
  }
  return [...new Map([...shown, ...markers])].flatMap(([id, marker]) => {
    const box = boxes.get(id);
    return box === undefined || marker.changeType === "gone" ? [] : { ...marker, id, box };
  });
}

const tagFontSize = (level: NodeDetailLevel): number => 0.9 * cardScales[level].fontSize;

function tagSize(text: string, fontSize: number): Size {
  return { width: textWidth(text, fontSize, 600) + fontSize, height: 1.5 * fontSize };
}

/** Adds as much of what changed as fits, such as "Changed: 1 → 4 shards". The values matter more than the label. */
function fitTagText({ changeType, text }: ChangeMarker, fontSize: number, width: number): string {
  const label = changeLabels[changeType];
  if (changeType !== "changed") return label;
  const [first = "", ...rest] = text.split(", ");
  const short = rest.length === 0 ? first : `${first}…`;
  const candidates = [`${label}: ${text}`, text, short];
  return candidates.find((candidate) => tagSize(candidate, fontSize).width <= width) ?? label;
}

function tagOfItem(item: MarkedItem, { level, decorationsOf }: ItemScene): Tag {
  const { id, box, changeType } = item;
  const { tag, hasStep } = decorationsOf(id);
  const fontSize = tagFontSize(level);
  // A status, such as "Overloaded", can have the top edge.
  const isBelow = tag !== undefined && tag.below === undefined;
  // Zoomed out, the text is so large that few changes fit unless the tag extends past the card's left edge.
  const overhang = hasMetricText(level) ? 0 : 2.5 * fontSize;
  const leftSpace = hasStep && !isBelow ? -2.5 * fontSize : overhang;
  const text = fitTagText(item, fontSize, box.width - tagInset + leftSpace);
  const size = tagSize(text, fontSize);
  const position = isBelow
    ? { x: box.x + tagInset / 2, y: bottomOf(box) - 3 }
    : { x: rightOf(box) - tagInset - size.width, y: box.y + 2 - size.height };
  return { changeType, text, fontSize, box: { ...position, ...size } };
}

/** Positions along a line, from the most preferred. */
const tagFractions = [0.5, 0.7, 0.3, 0.85, 0.15];

/** A connection needs no tag if it was added or removed with one of its ends. */
function tagsOfConnections(scene: MarkedScene, taken: readonly Box[]): readonly Tag[] {
  const { markers, earlier } = scene.changes;
  const fontSize = 0.9 * tagFontSize(scene.level);
  const tags: Tag[] = [];
  for (const [id, { changeType }] of markers) {
    const route = scene.routes.get(id) ?? scene.removed.routes.get(id);
    const edge = scene.groups.design.edges.get(id) ?? earlier.edges.get(id);
    if (route === undefined || edge === undefined) continue;
    const followsEnd = [edge.source, edge.target].some((end) => markers.get(end)?.changeType === changeType);
    if (followsEnd && changeType !== "changed") continue;
    const text = changeLabels[changeType];
    const size = tagSize(text, fontSize);
    const occupied = [...taken, ...tags.map(({ box }) => box)];
    const free = tagFractions
      .map((fraction) => boxAround(pointAt(route.branch, fraction), size))
      .find((box) => !occupied.some((other) => overlaps(box, other)));
    const disc = boxAround(pointAt(route.branch, 0.5), { width: size.height, height: size.height });
    tags.push({ changeType, fontSize, text: free ? text : changeSymbols[changeType], box: free ?? disc });
  }
  return tags;
}

const inkOf = (changeType: ChangeType, palette: DiagramPalette): string =>
  swatchOf(changeColors[changeType], palette).ink;

function tagMark({ changeType, text, fontSize, box }: Tag, palette: DiagramPalette): Mark {
  const { x, y } = centerOf(box);
  const font = { fontSize, fontWeight: 600, textAnchor: "middle" };
  return mark(
    "g",
    { "data-change": changeType },
    mark("rect", { ...box, rx: box.height / 2, fill: inkOf(changeType, palette) }),
    mark("text", { x, y: y + 0.364 * fontSize, ...font, fill: palette.panel }, text),
  );
}

function outlineMark({ changeType, box }: MarkedItem, level: NodeDetailLevel, palette: DiagramPalette): Mark {
  const strokeWidth = cardScales[level].fontSize / 5;
  const stroke = inkOf(changeType, palette);
  return mark("rect", { ...expandBox(box, strokeWidth / 2), rx: radius + 1, fill: "none", stroke, strokeWidth });
}

/** Removed groups and annotations are transparent, so that the items inside them stay visible. */
function ghostMarks({ name, isCard, box }: RemovedItem, level: NodeDetailLevel, palette: DiagramPalette): Mark[] {
  const size = cardScales[level].fontSize;
  const shortName = truncateToWidth(name.split("\n")[0] ?? "", { size, weight: 600 }, box.width - 2 * tagInset);
  const { lines, fontSize, lineHeight } = isCard
    ? layoutName(name, { level, isSketch: false })
    : { lines: [shortName], fontSize: size, lineHeight: 2 * size };
  const top = isCard ? centerOf(box).y - (lines.length * lineHeight) / 2 : box.y;
  const style = { fontSize, fontWeight: 600, textAnchor: "middle", textDecoration: "line-through" };
  const drawLine = (line: string, index: number): Mark => {
    const y = top + (index + 0.5) * lineHeight + 0.364 * fontSize;
    return mark("text", { x: centerOf(box).x, y, ...style, fill: palette.muted }, line);
  };
  const face = { fill: isCard ? palette.panel : "none", fillOpacity: 0.8 };
  const border = { stroke: palette.fieldLine, strokeWidth: size / 7, strokeDasharray: "7 5" };
  return [mark("rect", { ...box, rx: radius, ...face, ...border }), ...lines.map(drawLine)];
}
