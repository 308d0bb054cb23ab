import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { areaOf, bottomOf, centerOf } from "#src/core/design/geometry/box.ts";
import { descending, joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";
import { distanceToBorder, findCheapest, gapX, gapY, indexByBox } from "./geometry.ts";
import { isSentence, splitLabel } from "./split-label.ts";
import { namesGroup, roleOfName } from "./type-clues.ts";
import { addPiece, isExported, type Visual, wholeOf } from "./visual.ts";

/** How far a title can be from its frame's top or bottom border, in pixels. */
const titleReach = 45;
/** An unlabeled shape that's narrower than this is a port or a junction. */
const maxPortSide = 26;

/**
 * Decides whether each shape with others inside is a group or one component that's drawn as a card, innermost first.
 * @param nodeTexts the texts that a line connects to a neighbor, which makes them components
 */
export function assembleVisuals(visuals: readonly Visual[], nodeTexts: ReadonlySet<Visual>): void {
  const findTexts = indexByBox(visuals.filter(({ role, shape }) => role === "text" || shape.form === "icon"));
  for (const visual of visuals.toSorted(descending(({ depth }) => depth))) {
    if (visual.role !== "component" || visual.pieceOf !== undefined) continue;
    if (isExported(visual)) {
      if (visual.shape.form === "frame") visual.role = "group";
      continue;
    }
    const inside = visual.children.flatMap(contentsOf).sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x);
    spend(inside.length);
    visual.children = inside;
    const texts = inside.filter((child) => child.role === "text" && !nodeTexts.has(child));
    let members = inside.filter((child) => isMember(child, visual) || nodeTexts.has(child) || isExported(child));
    const badge = inside.find((child) => isBadge(child, visual, members));
    if (badge !== undefined) {
      visual.label ||= badge.label;
      visual.icon ??= badge.icon;
      addPiece(visual, badge);
      members = members.filter((member) => member !== badge);
    }
    if (members.length === 0 || isCard(visual, members, texts)) {
      nameCard(visual, members, texts);
      continue;
    }
    const title = visual.label === "" ? findTitle(visual, texts, findTexts(visual.box, titleReach)) : undefined;
    if (title !== undefined) {
      visual.label = title.label;
      addPiece(visual, title);
    }
    const [only] = members;
    visual.role = "group";
    if (visual.label !== "" || namesGroup(visual.icon ?? "")) continue;
    if (members.length === 1 && only !== undefined) addPiece(only, visual);
    if (members.length === 1 || !visual.isConnected) visual.role = "decoration";
  }
}

/** An unnamed frame isn't a group, so its contents count as its parent's. */
function contentsOf(visual: Visual): Visual[] {
  const own = visual.pieceOf === undefined ? [visual] : [];
  if (visual.role !== "decoration") return own;
  return [...own, ...visual.children.filter(({ pieceOf }) => pieceOf === undefined)];
}

function isMember({ role, label, isConnected, icon }: Visual, parent: Visual): boolean {
  if (role !== "component") return role === "group";
  return label !== "" || isConnected || (icon !== undefined && parent.shape.form === "frame");
}

/** A badge is an icon or a tab in a frame's top left corner, or a group's icon, such as a VPC's, at its border. */
function isBadge(child: Visual, frame: Visual, members: readonly Visual[]): boolean {
  if (child.role !== "component" || child.isConnected || isExported(child)) return false;
  if (members.length === 0 || (members.length === 1 && members[0] === child)) return false;
  const isAtBorder = distanceToBorder(centerOf(child.shape.box), frame.shape.box) <= titleReach;
  const isRedundant = frame.label === "" || child.label === "" || namesGroup(child.label);
  if (child.shape.form === "icon" && namesGroup(child.icon ?? "")) return isAtBorder && isRedundant;
  const [left, top] = [child.shape.box.x - frame.shape.box.x, child.shape.box.y - frame.shape.box.y];
  // An icon with its caption beside it is a heading, even if it's indented.
  const isHeading = child.box.width > 2.5 * child.shape.box.width && child.box.height <= 1.5 * child.shape.box.height;
  const inset = isHeading && members.length > 2 ? 1.5 * titleReach : 16;
  const isTab = child.shape.form === "box" && top <= 1 && child.box.height <= 60;
  return (
    (frame.label === "" || child.label === "") &&
    (isTab || (child.shape.form === "icon" && left < inset && top < Math.min(inset, titleReach)))
  );
}

function isCard(visual: Visual, members: readonly Visual[], texts: readonly Visual[]): boolean {
  if (visual.shape.form === "frame" || members.some((member) => member.role !== "component" || isExported(member)))
    return false;
  const [first] = members;
  const label = visual.label || (texts[0]?.label ?? "");
  const { name } = splitLabel(label);
  if (members.length === 1 && first !== undefined) {
    // Copies that are stacked with a small offset stand for several instances.
    if (areaOf(first.shape.box) > 0.85 * areaOf(visual.shape.box)) return true;
    // The only product in "Frontend", such as NGINX, is what it runs on.
    const isRuntime = namesProduct(first.label) && /server|router/.test(roleOfName(first.label) ?? "");
    const isCode = !namesProduct(name) && /server|source/.test(roleOfName(name) ?? "");
    if (isRuntime && isCode && visual.isConnected) return true;
    if (namesGroup(name)) return false;
    if (first.label === "" || (first.shape.form === "icon" && !first.isConnected && visual.isConnected)) return true;
  }
  if (namesGroup(name)) return false;
  const isLogo = ({ icon, shape }: Visual) => shape.form === "icon" && icon === undefined;
  if (members.every((member) => member.label === "" && (isPort(member) || isLogo(member)))) return label !== "";
  // The boxes inside one connected component are its modules, unless they name products of their own.
  const isTyped = parseName(name || (visual.icon ?? "")).kind !== null;
  const isOneComponent = visual.isConnected && isTyped && !/(?:s|layer|tier)$/i.test(name);
  return isOneComponent && members.every((one) => !one.isConnected && !one.icon && !namesProduct(one.label));
}

function isPort({ icon, shape: { form, box } }: Visual): boolean {
  return icon === undefined && form === "box" && Math.min(box.width, box.height) <= maxPortSide && areaOf(box) > 0;
}

function nameCard(card: Visual, members: readonly Visual[], texts: readonly Visual[]): void {
  const pieces = card.children.filter(({ role, pieceOf }) => pieceOf === undefined && role !== "note");
  const labeled = new Set([...members, ...texts]);
  const labels = [card, ...pieces.filter((piece) => labeled.has(piece))].map(({ label }) => label);
  card.label = joinNonEmpty(unique(labels), "\n\n");
  spend(card.label.length);
  card.icon = pieces.find(({ icon }) => icon !== undefined)?.icon ?? card.icon;
  for (const piece of pieces) if (wholeOf(card) !== piece) addPiece(card, piece);
  if (card.label === "" && card.icon === undefined && !card.isConnected) card.role = "decoration";
  else if (card.label === "" && isPort(card)) card.role = "junction";
  else if (!card.isConnected && members.length === 0 && (card.shape.form === "frame" || card.isAroundOthers))
    card.role = "group";
}

/** A title is inside the top border, or else just above it, or else at the bottom border. */
function findTitle(frame: Visual, inner: readonly Visual[], near: readonly Visual[]): Visual | undefined {
  const { box } = frame.shape;
  const outer = near
    .filter((one) => one.parent === frame.parent && !one.isConnected && gapX(one.box, box) < 0)
    // An icon is the title only if its caption is on the border.
    .filter((one) => one.role === "text" || (one.role === "component" && one.label !== "" && gapY(one.box, box) <= 0));
  return findCheapest([...inner, ...outer], (text) => {
    const [top, bottom] = [text.box.y - box.y, bottomOf(box) - text.box.y - text.box.height];
    if (text.pieceOf !== undefined || isSentence(text.label)) return Number.POSITIVE_INFINITY;
    if (top < 0) return 15 + Math.max(0, gapY(text.box, box));
    if (top <= titleReach) return top / 3;
    return Math.abs(bottom) <= titleReach ? 2 * titleReach + Math.abs(bottom) : Number.POSITIVE_INFINITY;
  });
}
