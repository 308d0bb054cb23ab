import { parseName } from "#src/core/inference/names/parse-name.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { absorb, type Figure, isExported, wholeOf } from "./figure.ts";
import { areaOf, centerOf, distanceToBorder, findCheapest, gapX, gapY, indexByBox } from "./geometry.ts";
import { isSentence, splitLabel } from "./split-label.ts";
import { namesGroup, namesProduct } from "./type-clues.ts";

/** How far a title can be from its frame's top or bottom border, in pixels. */
const titleReach = 45;
/** An unlabeled shape that's narrower than this is a port or a junction. */
const maxPortSide = 26;

/**
 * Decides whether each shape with others inside is a group or one component that's drawn as a card, innermost first.
 * @param nodeTexts the texts that a line connects to a neighbor, which makes them components
 */
export function assembleFigures(figures: readonly Figure[], nodeTexts: ReadonlySet<Figure>): void {
  const findTexts = indexByBox(figures.filter(({ role, shape }) => role === "text" || shape.form === "icon"));
  for (const figure of figures.toSorted((a, b) => b.depth - a.depth)) {
    if (figure.role !== "component" || figure.absorbedBy !== undefined) continue;
    if (isExported(figure)) {
      if (figure.shape.form === "frame") figure.role = "group";
      continue;
    }
    const inside = figure.children.flatMap(contentsOf).sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x);
    spend(inside.length);
    figure.children = inside;
    const texts = inside.filter((child) => child.role === "text" && !nodeTexts.has(child));
    let members = inside.filter((child) => isMember(child, figure) || nodeTexts.has(child) || isExported(child));
    const badge = inside.find((child) => isBadge(child, figure, members));
    if (badge !== undefined) {
      figure.label ||= badge.label;
      figure.icon ??= badge.icon;
      absorb(figure, badge);
      members = members.filter((member) => member !== badge);
    }
    if (members.length === 0 || isCard(figure, members, texts)) {
      mergeCard(figure, members, texts);
      continue;
    }
    const title = figure.label === "" ? findTitle(figure, texts, findTexts(figure.box, titleReach)) : undefined;
    if (title !== undefined) {
      figure.label = title.label;
      absorb(figure, title);
    }
    const [only] = members;
    figure.role = "group";
    if (figure.label !== "" || namesGroup(figure.icon ?? "")) continue;
    if (members.length === 1 && only !== undefined) absorb(only, figure);
    if (members.length === 1 || !figure.isConnected) figure.role = "decoration";
  }
}

/** An unnamed frame isn't a group, so its contents count as its parent's. */
function contentsOf(figure: Figure): Figure[] {
  const own = figure.absorbedBy === undefined ? [figure] : [];
  if (figure.role !== "decoration") return own;
  return [...own, ...figure.children.filter(({ absorbedBy }) => absorbedBy === undefined)];
}

function isMember({ role, label, isConnected, icon }: Figure, parent: Figure): boolean {
  if (role !== "component") return role === "group";
  return label !== "" || isConnected || (icon !== undefined && parent.shape.form === "frame");
}

/** A badge is an icon or a tab in a frame's top left corner, or a group's icon, such as a VPC's, at its border. */
function isBadge(child: Figure, frame: Figure, members: readonly Figure[]): boolean {
  if (child.role !== "component" || child.isConnected || isExported(child)) return false;
  if (members.length === 0 || (members.length === 1 && members[0] === child)) return false;
  const isAtBorder = distanceToBorder(centerOf(child.shape.box), frame.shape.box) <= titleReach;
  const isRedundant = frame.label === "" || child.label === "" || namesGroup(child.label);
  if (child.shape.form === "icon" && namesGroup(child.icon ?? "")) return isAtBorder && isRedundant;
  const [left, top] = [child.shape.box.x - frame.shape.box.x, child.shape.box.y - frame.shape.box.y];
  const isTab = child.shape.form === "box" && top <= 1 && child.box.height <= 60;
  return (
    (frame.label === "" || child.label === "") && (isTab || (child.shape.form === "icon" && left < 16 && top < 16))
  );
}

function isCard(figure: Figure, members: readonly Figure[], texts: readonly Figure[]): boolean {
  if (figure.shape.form === "frame" || members.some((member) => member.role !== "component" || isExported(member)))
    return false;
  const [first] = members;
  const label = figure.label || (texts[0]?.label ?? "");
  const { name } = splitLabel(label);
  if (members.length === 1 && first !== undefined) {
    // Copies that are stacked with a small offset stand for several instances.
    if (areaOf(first.shape.box) > 0.85 * areaOf(figure.shape.box)) return true;
    if (namesGroup(name)) return false;
    if (first.label === "" || (first.shape.form === "icon" && !first.isConnected && figure.isConnected)) return true;
  }
  if (namesGroup(name)) return false;
  if (members.every((member) => member.label === "" && isPort(member))) return label !== "";
  // The boxes inside one connected component are its modules, unless they name products of their own.
  const isOneComponent = figure.isConnected && parseName(name).kind !== null && !/(?:s|layer|tier)$/i.test(name);
  return isOneComponent && members.every((one) => !one.isConnected && !one.icon && !namesProduct(one.label));
}

function isPort({ icon, shape: { form, box } }: Figure): boolean {
  return icon === undefined && form === "box" && Math.min(box.width, box.height) <= maxPortSide && areaOf(box) > 0;
}

function mergeCard(card: Figure, members: readonly Figure[], texts: readonly Figure[]): void {
  const pieces = card.children.filter(({ role, absorbedBy }) => absorbedBy === undefined && role !== "note");
  const labeled = new Set([...members, ...texts]);
  const labels = [card, ...pieces.filter((piece) => labeled.has(piece))].map(({ label }) => label);
  card.label = [...new Set(labels)].filter((label) => label !== "").join("\n\n");
  spend(card.label.length);
  card.icon = pieces.find(({ icon }) => icon !== undefined)?.icon ?? card.icon;
  for (const piece of pieces) if (wholeOf(card) !== piece) absorb(card, piece);
  if (card.label === "" && card.icon === undefined && !card.isConnected) card.role = "decoration";
  else if (card.label === "" && isPort(card)) card.role = "junction";
  else if (!card.isConnected && members.length === 0 && (card.shape.form === "frame" || card.isAroundOthers))
    card.role = "group";
}

/** A title is inside the top border, or else just above it, or else at the bottom border. */
function findTitle(frame: Figure, inner: readonly Figure[], near: readonly Figure[]): Figure | undefined {
  const { box } = frame.shape;
  const outer = near
    .filter((one) => one.parent === frame.parent && !one.isConnected && gapX(one.box, box) < 0)
    // An icon is the title only if its caption is on the border.
    .filter((one) => one.role === "text" || (one.role === "component" && one.label !== "" && gapY(one.box, box) <= 0));
  return findCheapest([...inner, ...outer], (text) => {
    const [top, bottom] = [text.box.y - box.y, box.y + box.height - text.box.y - text.box.height];
    if (text.absorbedBy !== undefined || isSentence(text.label)) return Number.POSITIVE_INFINITY;
    if (top < 0) return 15 + Math.max(0, gapY(text.box, box));
    if (top <= titleReach) return top / 3;
    return Math.abs(bottom) <= titleReach ? 2 * titleReach + Math.abs(bottom) : Number.POSITIVE_INFINITY;
  });
}
