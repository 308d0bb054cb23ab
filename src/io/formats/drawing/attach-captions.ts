import type { Box } from "#src/core/design/geometry/box.ts";
import { areaOf, centerOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { ascending } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { distanceToBox, gapX, gapY, indexByBox } from "./geometry.ts";
import { isLineLabel, isSentence } from "./split-label.ts";
import { addPiece, isDrawn, type Visual } from "./visual.ts";

/** The largest gap between a shape and its caption, in pixels. */
const reach = 36;
/** The largest gap if a connected shape has no closer text. */
const farReach = 100;

/** Storing and sorting a pair costs about this many steps of the work budget. */
const pairSteps = 50;

/** Names each shape that has no text of its own after the text beside it. The closest pairs are matched first. */
export function attachCaptions(visuals: readonly Visual[]): void {
  const labeled = visuals.filter(({ label, role }) => label !== "" && role !== "decoration");
  const hasText = reachableFrom(labeled, ({ parent }) => parent && [parent]);
  const blanks = visuals.filter((visual) => isDrawn(visual, "component") && !hasText.has(visual));
  const hasShapes = new Set(visuals.filter(({ role }) => role === "component").map(({ parent }) => parent));
  const topTexts = Map.groupBy(
    visuals.filter((one) => one.role === "text" && isAtTop(one)),
    ({ parent }) => parent,
  );
  const texts = visuals.filter((visual) => isDrawn(visual, "text") && hasShapes.has(visual.parent));
  attachClosest(texts, blanks, reach, (text, blank) =>
    canCaption(text, blank, topTexts.get(text.parent)?.length === 1),
  );
}

/** Names the connected shapes and frames that still have no label or known icon after texts that have no other use. */
export function attachFarCaptions(visuals: readonly Visual[], texts: readonly Visual[]): void {
  const blanks = visuals.filter((one) => isDrawn(one, "component", "group") && one.isConnected && !one.label);
  attachClosest(texts, blanks, farReach, (text, { parent, icon }) => text.parent === parent && icon === undefined);
}

type PairTest = (text: Visual, blank: Visual) => boolean;

function attachClosest(texts: readonly Visual[], blanks: readonly Visual[], gap: number, canPair: PairTest): void {
  const findBlank = indexByBox(blanks, pairSteps);
  const pairs = texts
    .filter(({ label }) => !isSentence(label) && !isLineLabel(label))
    .flatMap((text) => findBlank(text.box, gap).map((blank) => ({ text, blank, cost: costOf(text.box, blank) })))
    .filter(({ text, blank, cost }) => Number.isFinite(cost) && canPair(text, blank))
    .sort(ascending(({ cost }) => cost));
  for (const { text, blank } of pairs) {
    if (text.pieceOf !== undefined || blank.label !== "") continue;
    blank.label = text.label;
    blank.box = boundingBoxOf([blank.box, text.box]);
    addPiece(blank, text);
  }
}

/** Text in a frame names nothing outside it, and the only text at the top of an unnamed frame is its title. */
function canCaption(text: Visual, blank: Visual, isOnlyTitle: boolean): boolean {
  const { parent, box } = text;
  if (parent === undefined) return true;
  if (![blank, blank.parent, blank.parent?.parent, blank.parent?.parent?.parent].includes(parent)) return false;
  return !(isOnlyTitle && isAtTop(text)) || centerOf(box).y >= blank.box.y;
}

function isAtTop({ parent, box }: Visual): boolean {
  return parent?.label === "" && parent.children.length > 2 && box.y - parent.shape.box.y < reach;
}

/** A caption is most likely on the shape, then below it, then above it, and then beside it. */
function costOf(text: Box, { box, shape, isConnected }: Visual): number {
  const [textCenter, center] = [centerOf(text), centerOf(box)];
  const [dx, dy] = [Math.abs(textCenter.x - center.x), Math.abs(textCenter.y - center.y)];
  const extra = isConnected || shape.form === "icon" ? 0 : reach / 2;
  if (distanceToBox(textCenter, box) === 0 && areaOf(box) > 0) return extra + (dx + dy) / 10;
  if (dx <= Math.max(box.width, text.width) / 2 && dy >= box.height / 2)
    return extra + Math.max(0, gapY(text, box)) + dx / 4 + (textCenter.y > center.y ? 0 : 15);
  if (dy <= Math.max(box.height, text.height) / 2)
    return extra + Math.max(0, gapX(text, box)) + dy / 4 + (textCenter.x > center.x ? 15 : 25);
  return Number.POSITIVE_INFINITY;
}
