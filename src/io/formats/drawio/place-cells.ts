import type { XmlElement } from "@rgrove/parse-xml";
import type { Position } from "#src/core/design/document.ts";
import { type Box, boxAround, centerOf, rightOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { turnPoint } from "../drawing/rotation.ts";
import type { Cell } from "./parse-cells.ts";
import { childrenOf } from "./parse-pages.ts";
import { rotationOf } from "./style-table.ts";

export interface Placement {
  /** In absolute coordinates, before the cell's own rotation. */
  readonly box: Box;
  /** See `Shape.collapsedBox`. */
  readonly collapsedBox?: Box;
  /** The outermost collapsed container that the cell is in, or is. */
  readonly collapsedIn: Cell | undefined;
  readonly isHidden: boolean;
  /** The cell that this one is a row of, or the cell itself. */
  readonly whole: Cell;
  /** The key of the nearest ancestor that isn't an invisible group. */
  readonly owner: string;
}

export type Placements = ReadonlyMap<Cell | undefined, Placement>;

/** Keeps a collapsed container's contents out of reach of other shapes' captions and lines. */
const freeSpaceGap = 140;

/** Makes positions absolute. */
export function placeCells(byKey: ReadonlyMap<string, Cell>): Placements {
  const cells = parentsFirst(byKey);
  const stored = placeInOrder(cells, byKey, () => undefined);
  const parents = new Set(cells.flatMap((cell) => (stored.get(cell)?.whole === cell ? cell.parent : [])));
  const isCollapsedContainer = (cell: Cell): boolean => cell.isCollapsed && cell.isVertex && parents.has(cell.key);
  if (!cells.some(isCollapsedContainer)) return stored;

  // Expanded in place, a container would cover its neighbors, which would then pass for its members.
  let freeX = maxOf([...stored.values()], ({ box }) => rightOf(box));
  return placeInOrder(cells, byKey, (cell, shown) => {
    if (!isCollapsedContainer(cell)) return undefined;
    const { width = shown.width, height = shown.height } =
      childrenOf(cell.geometry, "mxRectangle")[0]?.attributes ?? {};
    const size = { width: Math.abs(toCoordinate(width)), height: Math.abs(toCoordinate(height)) };
    const box = { x: toCoordinate(freeX + freeSpaceGap), y: shown.y, ...size };
    freeX = rightOf(box);
    return box;
  });
}

/** A cycle of parents is broken where it closes. */
function parentsFirst(byKey: ReadonlyMap<string, Cell>): readonly Cell[] {
  const ordered = new Set<Cell>();
  for (const first of byKey.values()) {
    const chain = new Set<Cell>();
    for (
      let next: Cell | undefined = first;
      next && !ordered.has(next) && !chain.has(next);
      next = byKey.get(next.parent)
    )
      chain.add(next);
    for (const cell of [...chain].reverse()) ordered.add(cell);
  }
  return [...ordered];
}

/** @param expand returns the box for a collapsed container's contents */
function placeInOrder(
  cells: readonly Cell[],
  byKey: ReadonlyMap<string, Cell>,
  expand: (cell: Cell, shown: Box) => Box | undefined,
): Placements {
  const placements = new Map<Cell | undefined, Placement>();
  for (const cell of cells) {
    const parent = byKey.get(cell.parent);
    const outer = placements.get(parent);
    const shown = boxOf(cell, parent, outer?.box);
    const expanded = expand(cell, shown);
    const isList = parent?.style.has("childLayout") === true || parent?.shape === "tableRow";
    const isRow = isList && /^(?:text|line|tableRow|partialRectangle)$/.test(cell.shape);
    placements.set(cell, {
      box: expanded ?? shown,
      ...(expanded && { collapsedBox: shown }),
      collapsedIn: outer?.collapsedIn ?? (expanded && cell),
      isHidden: cell.isHidden || outer?.isHidden === true,
      whole: isRow && outer !== undefined ? outer.whole : cell,
      owner: parent?.shape === "group" && parent.label === "" ? (outer?.owner ?? "") : cell.parent,
    });
  }
  return placements;
}

export function pointOf(element: XmlElement | undefined): Position {
  return { x: toCoordinate(element?.attributes["x"]), y: toCoordinate(element?.attributes["y"]) };
}

export function findPoint({ geometry }: Cell, name: string): Position | undefined {
  const element = childrenOf(geometry, "mxPoint").find(({ attributes }) => attributes["as"] === name);
  return element && pointOf(element);
}

function boxOf(cell: Cell, parent: Cell | undefined, outer: Box = { ...zeroPoint, width: 0, height: 0 }): Box {
  if (!cell.isVertex) return { ...outer, width: 0, height: 0 };
  const { width, height, relative } = cell.geometry?.attributes ?? {};
  const size = { width: Math.abs(toCoordinate(width)), height: Math.abs(toCoordinate(height)) };
  const { x, y } = pointOf(cell.geometry);
  if (relative !== "1") return { x: toCoordinate(outer.x + x), y: toCoordinate(outer.y + y), ...size };
  // A relative position is a fraction of the parent's size, plus an offset. It turns with the parent.
  const offset = findPoint(cell, "offset") ?? zeroPoint;
  const corner = {
    x: toCoordinate(outer.x + x * outer.width + offset.x),
    y: toCoordinate(outer.y + y * outer.height + offset.y),
  };
  const rotation = parent === undefined ? 0 : rotationOf(parent.style);
  if (rotation === 0) return { ...corner, ...size };
  return boxAround(turnPoint(centerOf({ ...corner, ...size }), outer, rotation), size);
}
