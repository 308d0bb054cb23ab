import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import { Int32s, List } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;

/** The calls on one edge that a network partition is blocking, oldest first. */
export class HungCalls {
  private frames: List<Frame> = new List<Frame>(INITIAL_CAPACITY);
  private generations: Int32s = new Int32s(INITIAL_CAPACITY);
  private hangIds: Int32s = new Int32s(INITIAL_CAPACITY);
  private responseFlags: Int32s = new Int32s(INITIAL_CAPACITY);
  first: i32 = 0;
  end: i32 = 0;

  /** @param hangId A unique ID, which invalidates the entry from any earlier time that this call was blocked. */
  add(frame: Frame, hangId: i32, isResponse: boolean): void {
    if (this.first === this.end) this.clear();
    if (this.end === this.hangIds.length) this.compactOrGrow();
    const index = this.end++;
    frame.hungCallId = hangId;
    this.frames[index] = frame;
    this.generations[index] = frame.generation;
    this.hangIds[index] = hangId;
    this.responseFlags[index] = isResponse ? 1 : 0;
  }

  frameAt(index: i32): Frame {
    return this.frames[index]!;
  }

  /** Returns true if the target finished the call and only the response is blocked. */
  isResponse(index: i32): boolean {
    return this.responseFlags[index] === 1;
  }

  /** Returns false if the call has since resumed or failed, or its pooled `Frame` was reused. */
  isStillHung(index: i32): boolean {
    const frame = this.frames[index]!;
    return (
      frame.hungCallId === this.hangIds[index] &&
      frame.generation === this.generations[index] &&
      frame.state === frameState.calling
    );
  }

  clear(): void {
    this.first = 0;
    this.end = 0;
  }

  /** Compacts the arrays, and doubles their capacity if they are more than half full. */
  private compactOrGrow(): void {
    const remaining = this.end - this.first;
    const capacity = 2 * remaining > this.hangIds.length ? 2 * this.hangIds.length : this.hangIds.length;
    const frames = new List<Frame>(capacity);
    const generations = new Int32s(capacity);
    const hangIds = new Int32s(capacity);
    const responseFlags = new Int32s(capacity);
    for (let index = 0; index < remaining; index++) {
      frames[index] = this.frames[this.first + index]!;
      generations[index] = this.generations[this.first + index]!;
      hangIds[index] = this.hangIds[this.first + index]!;
      responseFlags[index] = this.responseFlags[this.first + index]!;
    }
    this.frames = frames;
    this.generations = generations;
    this.hangIds = hangIds;
    this.responseFlags = responseFlags;
    this.first = 0;
    this.end = remaining;
  }
}
