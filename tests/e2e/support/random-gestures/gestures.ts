import type { Page } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import { type Box, boxBetween, centerOf, containsBox, expandBox, overlaps } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Random } from "#src/core/util/random.ts";
import { boxOf } from "../canvas.ts";
import { expect } from "../test.ts";
import {
  dragTo,
  hover,
  hoverItem,
  pointsIn,
  readScreen,
  type ScreenItem,
  selectedIds,
  waitForStyleBar,
} from "./screen.ts";
import type { Diagram } from "./stored-diagrams.ts";

export interface Stage {
  readonly page: Page;
  readonly random: Random;
  readonly diagram: Diagram;
  readonly items: readonly ScreenItem[];
  /** The part of the canvas in which a drag doesn't pan. */
  readonly area: Box;
  readonly clipboard: { hasItems: boolean };
}

/** The change that a gesture can make to the design. */
export interface Intent {
  readonly effect: "nothing" | "move" | "connect" | "add" | "reconnect" | "reverse" | "delete";
  /** The items that the user chose. */
  readonly chosen: readonly string[];
  /** The items that the user duplicated. They stay in place, unlike the chosen ones. */
  readonly duplicated?: readonly string[];
  /** True for a drag or a resize. Only then can a container take in an item, and must one grow around its items. */
  readonly isAimed?: boolean;
}

/** Returns null if the gesture isn't possible now. */
type Gesture = (stage: Stage) => Promise<Intent | null>;

const noEdit: Intent = { effect: "nothing", chosen: [] };

export const pick = <Item>(random: Random, items: readonly Item[]): Item | undefined =>
  items[random.below(Math.max(1, items.length))];

const boxesOf = ({ items }: Stage) => items.filter(({ isConnection }) => !isConnection);
const connectionsOf = ({ items }: Stage) => items.filter(({ isConnection }) => isConnection);
const cardsOf = ({ items, diagram }: Stage) =>
  items.filter(({ id }) => diagram.shown.nodes.has(id) && !diagram.containers.has(id));
const isLocked = ({ diagram }: Stage, id: string) => diagram.shown.nodes.get(id)?.locked === true;

function near({ random, area }: Stage, { x, y }: Position, reach: number): Position {
  const shift = () => (random.below(2) === 0 ? -1 : 1) * (12 + random.below(reach));
  return { x: clamp(x + shift(), area.x, area.x + area.width), y: clamp(y + shift(), area.y, area.y + area.height) };
}

async function clickItem(stage: Stage, item: ScreenItem | undefined, isExtending = false): Promise<string | null> {
  const { page, random, items } = stage;
  if (item === undefined || (await hoverItem(page, random, item)) === null) return null;
  if (isExtending) await page.keyboard.down("Shift");
  await page.mouse.down();
  await page.mouse.up();
  if (isExtending) await page.keyboard.up("Shift");
  const others = isExtending ? selectedIds(items).filter((id) => id !== item.id) : [];
  const expected = isExtending && item.isSelected ? others : [...others, item.id];
  expect(selectedIds(await readScreen(page)).sort(), `the selection after a click on ${item.id}`).toEqual(
    expected.sort(),
  );
  return item.id;
}

const click: Gesture = async (stage) => {
  const { random, items } = stage;
  return (await clickItem(stage, pick(random, items), random.below(3) === 0)) === null ? null : noEdit;
};

const areaSelect: Gesture = async (stage) => {
  const { page, random, items, diagram } = stage;
  const target = pick(random, boxesOf(stage));
  if (target === undefined) return null;
  const outside = expandBox(target.box, 4);
  const from = await hover(page, "", pointsIn(random, { x: outside.x - 40, y: outside.y - 40, width: 40, height: 40 }));
  if (from === null) return null;
  const to = near(stage, { x: outside.x + outside.width + 90, y: outside.y + outside.height + 90 }, 90);
  const isExtending = random.below(4) === 0;
  await dragTo(page, to, isExtending ? "Shift" : undefined);

  const area = boxBetween(from, to);
  const selected = new Set(selectedIds(await readScreen(page)));
  for (const { id, box, isSelected } of items) {
    const edge = diagram.shown.edges.get(id);
    const isKept = isExtending && isSelected;
    // The area needs to enclose only the icon of a card in that style.
    const isIcon = diagram.shown.nodes.get(id)?.cardStyle === "icon";
    const isInside = isIcon ? overlaps(area, box) : containsBox(expandBox(area, 6), box);
    const joinsSelected = edge !== undefined && selected.has(edge.source) && selected.has(edge.target);
    if (isKept || containsBox(area, expandBox(box, 6))) expect(selected, `the area encloses ${id}`).toContain(id);
    else if (!isInside && !joinsSelected) expect(selected, `the area doesn't enclose ${id}`).not.toContain(id);
  }
  return noEdit;
};

const drag: Gesture = async (stage) => {
  const { page, random, items } = stage;
  const movable = boxesOf(stage).filter(({ id }) => !isLocked(stage, id));
  const item = pick(random, [...movable.filter(({ isSelected }) => isSelected).slice(0, 1), pick(random, movable)]);
  const from = item && (await hoverItem(page, random, item));
  if (!item || !from) return null;
  const isCopy = random.below(5) === 0 && stage.diagram.shown.annotations.get(item.id)?.type !== "frame";
  await dragTo(page, near(stage, from, 160), isCopy ? "Alt" : undefined);
  const chosen = item.isSelected ? selectedIds(items) : [item.id];
  return isCopy ? { effect: "add", chosen: [], duplicated: chosen } : { effect: "move", chosen, isAimed: true };
};

/** Drags one of the matching handles of the selected item. */
async function dragHandle({ page, random }: Stage, selector: string, to: (from: Position) => Position) {
  await waitForStyleBar(page);
  const handle = pick(random, await page.locator(selector).all());
  if (handle === undefined) return false;
  const from = centerOf(await boxOf(handle));
  await page.mouse.move(from.x, from.y);
  await readScreen(page);
  if (!(await handle.evaluate((element) => element.matches(":hover")))) return false;
  await dragTo(page, to(from));
  return true;
}

const resize: Gesture = async (stage) => {
  const id = await clickItem(stage, pick(stage.random, boxesOf(stage)));
  const corners = ".react-flow__resize-control.handle";
  if (id === null || !(await dragHandle(stage, corners, (from) => near(stage, from, 60)))) return null;
  return { effect: "move", chosen: [id], isAimed: true };
};

const connect: Gesture = async (stage) => {
  const source = pick(stage.random, cardsOf(stage));
  const target = pick(stage.random, cardsOf(stage));
  if (!source || !target || overlaps(expandBox(source.box, 30), target.box)) return null;
  if ((await clickItem(stage, source)) === null) return null;
  const handles = `[data-id="${source.id}"] button[data-side]`;
  return (await dragHandle(stage, handles, () => centerOf(target.box))) ? { effect: "connect", chosen: [] } : null;
};

const reconnect: Gesture = async (stage) => {
  const target = pick(stage.random, cardsOf(stage));
  const id = await clickItem(stage, pick(stage.random, connectionsOf(stage)));
  const ends = "[data-line-handle=source], [data-line-handle=target]";
  if (!target || id === null || !(await dragHandle(stage, ends, () => centerOf(target.box)))) return null;
  return { effect: "reconnect", chosen: [id] };
};

const reverse: Gesture = async (stage) => {
  const id = await clickItem(stage, pick(stage.random, connectionsOf(stage)));
  if (id === null) return null;
  await stage.page.keyboard.press("Shift+H");
  return { effect: "reverse", chosen: [id] };
};

/** Presses a shortcut, if enough items other than connections are selected. */
function shortcut(keys: readonly string[], effect: Intent["effect"], minCount = 1): Gesture {
  return async (stage) => {
    if (selectedIds(boxesOf(stage)).length < minCount) return null;
    await stage.page.keyboard.press(pick(stage.random, keys) ?? "");
    const chosen = selectedIds(stage.items);
    return effect === "add" ? { effect, chosen: [], duplicated: chosen } : { effect, chosen };
  };
}

const copy: Gesture = async (stage) => {
  const intent = await shortcut(["ControlOrMeta+c"], "nothing")(stage);
  stage.clipboard.hasItems ||= intent !== null;
  return intent;
};

const paste: Gesture = async ({ page, random, area, clipboard }) => {
  if (!clipboard.hasItems || (await hover(page, "", pointsIn(random, area))) === null) return null;
  await page.keyboard.press("ControlOrMeta+v");
  return { effect: "add", chosen: [] };
};

const alignKeys = ["Left", "Right", "Up", "Down"].map((side) => `ControlOrMeta+Shift+Arrow${side}`);

export const gestures: Readonly<Record<string, Gesture>> = {
  click,
  areaSelect,
  drag,
  resize,
  connect,
  reconnect,
  reverse,
  copy,
  paste,
  duplicate: shortcut(["ControlOrMeta+d"], "add"),
  align: shortcut([...alignKeys, "Alt+Shift+H", "Alt+Shift+V"], "move", 2),
  nudge: shortcut(["Shift+ArrowLeft", "Shift+ArrowDown"], "move"),
  delete: shortcut(["Delete"], "delete"),
};
