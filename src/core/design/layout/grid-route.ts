import { columnGap, nodeSize, rowGap } from "../node-sizes.ts";
import type { Cell } from "./grid-graph.ts";

/**
 * A prediction of the route that `routeEdges` gives a link, in cells. It always has three segments. The middle one
 * slants across its gap, so two routes intersect only if no order of lanes avoids a crossing.
 */
export class GridRoute {
  /** The four points, as x, y pairs. */
  readonly points = new Float64Array(8);
  /** The bounds of the route. */
  private left = 0;
  private top = 0;
  private right = 0;
  private bottom = 0;
  isVertical = false;
  /** True if every route with at most two turns runs into a card. */
  isDetour = false;

  predict(from: Cell, to: Cell, isTaken: (x: number, y: number) => boolean): void {
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const gapLeft = -dx * (nodeSize.width + columnGap) - nodeSize.width;
    const isVertical = dx <= 0 && gapLeft < Math.abs(dy) * (nodeSize.height + rowGap) - nodeSize.height;
    // From here on, `u` runs along the route and `v` across it.
    const u0 = isVertical ? from.y : from.x;
    const v0 = isVertical ? from.x : from.y;
    const du = isVertical ? dy : dx;
    const dv = isVertical ? dx : dy;
    const v1 = v0 + dv;
    const step = du > 0 ? 1 : -1;
    const between = Math.abs(du) - 1;
    let freeAtStart = 0;
    let freeAtEnd = 0;
    for (let u = u0 + step; freeAtStart < between && !(isVertical ? isTaken(v0, u) : isTaken(u, v0)); u += step)
      freeAtStart += 1;
    for (let u = u0 + du - step; freeAtEnd < between && !(isVertical ? isTaken(v1, u) : isTaken(u, v1)); u -= step)
      freeAtEnd += 1;
    this.isVertical = isVertical;
    this.isDetour = freeAtStart + freeAtEnd < between;
    // Ports are sorted by the position of the other end.
    const port = (0.2 * dv) / (Math.abs(dv) + 2);
    this.setPoint(0, u0 + 0.25 * step, v0 + port);
    this.setPoint(3, u0 + du - 0.25 * step, v1 - port);
    if (this.isDetour) {
      const corridor = Math.ceil(v0 + dv / 2) - 0.5;
      this.setPoint(1, u0 + 0.35 * step, corridor);
      this.setPoint(2, u0 + du - 0.35 * step, corridor);
    } else {
      const turn = u0 + step * Math.min(freeAtStart, Math.max(between - freeAtEnd, between >> 1));
      this.setPoint(1, turn + 0.4 * step, v0 + port);
      this.setPoint(2, turn + 0.6 * step, v1 - port);
    }
    const slack = this.isDetour ? 0.5 : 0.25;
    this.left = Math.min(from.x, to.x) - (isVertical ? slack : 0);
    this.top = Math.min(from.y, to.y) - (isVertical ? 0 : slack);
    this.right = Math.max(from.x, to.x) + (isVertical ? slack : 0);
    this.bottom = Math.max(from.y, to.y) + (isVertical ? 0 : slack);
  }

  private setPoint(index: number, u: number, v: number): void {
    this.points[2 * index] = this.isVertical ? v : u;
    this.points[2 * index + 1] = this.isVertical ? u : v;
  }

  isSameAs({ points }: GridRoute): boolean {
    for (let index = 0; index < 8; index++) if (points[index] !== this.points[index]) return false;
    return true;
  }

  /** Returns true if the route's bounds touch the cells from `low` to `high`. */
  isNear(low: Cell, high: Cell): boolean {
    return this.left <= high.x && low.x <= this.right && this.top <= high.y && low.y <= this.bottom;
  }

  /** Returns true if the route passes through the container around the cells from `low` to `high`. */
  enters(low: Cell, high: Cell): boolean {
    if (!this.isNear(low, high)) return false;
    const { points } = this;
    for (let index = 0; index < 6; index += 2) {
      const x0 = points[index] ?? 0;
      const y0 = points[index + 1] ?? 0;
      const x1 = points[index + 2] ?? 0;
      const y1 = points[index + 3] ?? 0;
      const isAcross = Math.max(x0, x1) > low.x - 0.2 && Math.min(x0, x1) < high.x + 0.2;
      if (isAcross && Math.max(y0, y1) > low.y - 0.2 && Math.min(y0, y1) < high.y + 0.2) return true;
    }
    return false;
  }

  /**
   * Returns true if two segments, given by the indexes of their first points, lie on each other and look like one line.
   * Segments that start or end at the same card don't, because they get separate ports.
   */
  private isOnTopOf(index: number, { points: theirs }: GridRoute, theirIndex: number): boolean {
    const own = this.points;
    const u = this.isVertical ? 1 : 0;
    const port = index === 0 ? 0 : 6;
    if (Math.abs((own[port + 1 - u] ?? 0) - (theirs[(theirIndex === 0 ? 1 : 7) - u] ?? 0)) > 0.01) return false;
    if (index === theirIndex && own[port + u] === theirs[port + u]) return false;
    const from = own[2 * index + u] ?? 0;
    const to = own[2 * index + 2 + u] ?? 0;
    const theirFrom = theirs[2 * theirIndex + u] ?? 0;
    const theirTo = theirs[2 * theirIndex + 2 + u] ?? 0;
    const start = Math.max(Math.min(from, to), Math.min(theirFrom, theirTo));
    return Math.min(Math.max(from, to), Math.max(theirFrom, theirTo)) - start > 0.5;
  }

  crosses(other: GridRoute): boolean {
    if (this.left >= other.right || other.left >= this.right) return false;
    if (this.top >= other.bottom || other.top >= this.bottom) return false;
    if (this.isVertical === other.isVertical) {
      if (this.isOnTopOf(0, other, 2) || this.isOnTopOf(2, other, 0)) return true;
      if (this.isOnTopOf(0, other, 0) || this.isOnTopOf(2, other, 2)) return true;
    }
    const own = this.points;
    const theirs = other.points;
    for (let index = 0; index < 6; index += 2) {
      const x = own[index] ?? 0;
      const y = own[index + 1] ?? 0;
      const dx = (own[index + 2] ?? 0) - x;
      const dy = (own[index + 3] ?? 0) - y;
      let x0 = (theirs[0] ?? 0) - x;
      let y0 = (theirs[1] ?? 0) - y;
      for (let next = 2; next < 8; next += 2) {
        const x1 = (theirs[next] ?? 0) - x;
        const y1 = (theirs[next + 1] ?? 0) - y;
        // Two segments cross if each has its ends on opposite sides of the other.
        if ((dx * y0 - dy * x0) * (dx * y1 - dy * x1) < -1e-12) {
          const side = x0 * y1 - y0 * x1;
          if (side * (side + (x1 - x0) * dy - (y1 - y0) * dx) < -1e-12) return true;
        }
        x0 = x1;
        y0 = y1;
      }
    }
    return false;
  }
}
