import { appendTo, lookUpAll } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import type { Box } from "./box.ts";

export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export function intersectsArea(box: Box, { left, right, top, bottom }: Area): boolean {
  return box.x < right && box.x + box.width > left && box.y < bottom && box.y + box.height > top;
}

/** A cell is about two nodes wide, so each node spans few cells and each cell contains few nodes. */
const cellSize = 400;
/** A box that spans more cells than this is stored separately and checked on every query. */
const maxCells = 64;
/**
 * Row stride for cell keys. It exceeds the cell count across any diagram, and a key collision only costs an extra
 * check.
 */
const keyStride = 2 ** 26;

/** A spatial index of boxes, based on a uniform grid. */
export class BoxIndex {
  readonly #all: Box[] = [];
  readonly #cells = new Map<number, number[]>();
  readonly #oversized: number[] = [];

  constructor(boxes: Iterable<Box> = []) {
    for (const box of boxes) this.add(box);
  }

  add(box: Box): void {
    const index = this.#all.push(box) - 1;
    const keys = cellsOf({ left: box.x, right: box.x + box.width, top: box.y, bottom: box.y + box.height });
    if (keys === null) this.#oversized.push(index);
    for (const key of keys ?? []) {
      appendTo(this.#cells, key, index);
    }
  }

  isFree(area: Area): boolean {
    const intersects = (index: number) => this.#intersects(index, area);
    const keys = cellsOf(area);
    if (keys === null) return !this.#all.some((box) => intersectsArea(box, area));
    return !this.#oversized.some(intersects) && !keys.some((key) => this.#cells.get(key)?.some(intersects) === true);
  }

  /** Returns the distinct boxes that intersect an area, in insertion order. */
  findIntersecting(area: Area): readonly Box[] {
    const keys = cellsOf(area);
    if (keys === null) return this.#all.filter((box) => intersectsArea(box, area));
    const found = new Set([...this.#oversized, ...lookUpAll(this.#cells, keys)]);
    return [...found]
      .filter((index) => this.#intersects(index, area))
      .sort((first, second) => first - second)
      .flatMap((index) => this.#all[index] ?? []);
  }

  #intersects(index: number, area: Area): boolean {
    const box = this.#all[index];
    return box !== undefined && intersectsArea(box, area);
  }
}

/** Returns the keys of the cells that intersect an area, or null if there are too many. */
function cellsOf({ left, right, top, bottom }: Area): readonly number[] | null {
  const firstColumn = Math.floor(left / cellSize);
  const lastColumn = Math.floor(right / cellSize);
  const firstRow = Math.floor(top / cellSize);
  const lastRow = Math.floor(bottom / cellSize);
  if ((lastColumn - firstColumn + 1) * (lastRow - firstRow + 1) > maxCells) return null;
  const keys: number[] = [];
  for (let column = firstColumn; column <= lastColumn; column++) {
    for (let row = firstRow; row <= lastRow; row++) keys.push(column * keyStride + row);
  }
  return keys;
}

/** Returns the area that a segment covers, with a margin on each side. */
export function areaAround(from: Position, to: Position, margin: number): Area {
  return {
    left: Math.min(from.x, to.x) - margin,
    right: Math.max(from.x, to.x) + margin,
    top: Math.min(from.y, to.y) - margin,
    bottom: Math.max(from.y, to.y) + margin,
  };
}
