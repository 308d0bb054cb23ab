import { maxOf } from "#src/core/util/collections.ts";
import type { Cell } from "./grid-graph.ts";

/** A bounded grid of cards that can move several at once, and undo the last move. */
export class CellGrid {
  readonly side: number;
  private readonly slots: (Cell | null)[];
  private readonly moved: Cell[] = [];
  /** The cells that `moved` came from, as slot indexes. */
  private readonly origins: number[] = [];

  /** Shifts the cards, which must start at column and row 0, to leave `margin` free cells on each side. */
  constructor(cards: readonly Cell[], margin: number) {
    this.side = maxOf(cards, ({ x, y }) => Math.max(x, y)) + 1 + 2 * margin;
    this.slots = new Array<Cell | null>(this.side * this.side).fill(null);
    for (const card of cards) this.put(card, card.x + margin, card.y + margin);
  }

  isTaken(x: number, y: number): boolean {
    return this.slots[y * this.side + x] !== null;
  }

  /**
   * Moves cards by an offset. The cards in their way take the cells that become free. Returns false, and moves nothing,
   * if a card would leave the grid.
   */
  move(cards: readonly Cell[], dx: number, dy: number): boolean {
    const { side, slots, moved, origins } = this;
    for (const { x, y } of cards) if (Math.min(x + dx, y + dy) < 0 || Math.max(x + dx, y + dy) >= side) return false;
    moved.length = origins.length = 0;
    for (const card of cards) this.lift(card);
    for (const card of cards) {
      const other = slots[(card.y + dy) * side + card.x + dx];
      if (other) this.lift(other);
      this.put(card, card.x + dx, card.y + dy);
    }
    for (let index = cards.length; index < moved.length; index++) {
      const card = moved[index];
      if (card === undefined) continue;
      let steps = 1;
      while (this.isTaken(card.x - steps * dx, card.y - steps * dy)) steps += 1;
      this.put(card, card.x - steps * dx, card.y - steps * dy);
    }
    return true;
  }

  undo(): void {
    const { side, slots, moved, origins } = this;
    for (const { x, y } of moved) slots[y * side + x] = null;
    let index = 0;
    for (const card of moved) {
      const origin = origins[index++] ?? 0;
      this.put(card, origin % side, Math.floor(origin / side));
    }
  }

  private lift(card: Cell): void {
    const slot = card.y * this.side + card.x;
    this.moved.push(card);
    this.origins.push(slot);
    this.slots[slot] = null;
  }

  private put(card: Cell, x: number, y: number): void {
    card.x = x;
    card.y = y;
    this.slots[y * this.side + x] = card;
  }
}
