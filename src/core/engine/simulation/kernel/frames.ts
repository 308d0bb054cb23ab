import { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import { growList } from "./grow-arrays.ts";
import { List, referred } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 256;

/** An object pool for `Frame`. Memory use is proportional to the peak number in use. */
export class Frames {
  used: i32 = 0;
  live: i32 = 0;
  private all: List<Frame> = new List<Frame>(INITIAL_CAPACITY);
  private firstFree: Frame | null = null;

  at(index: i32): Frame {
    return this.all[index]!;
  }

  /** Returns the request for a handle from an event payload. */
  of(reference: i32): Frame {
    return referred(this.all, reference);
  }

  /**
   * Takes a request state object from the pool and resets its status and timings. The caller must set the other fields.
   */
  take(): Frame {
    let frame = this.firstFree;
    if (frame === null) frame = this.allocate();
    else this.firstFree = frame.next;
    this.live++;
    frame.state = frameState.ready;
    frame.flags = 0;
    frame.cause = 0;
    frame.ownMs = 0;
    frame.queueDelayMs = 0;
    frame.heldStation = null;
    return frame;
  }

  free(frame: Frame): void {
    frame.generation++;
    frame.state = frameState.free;
    frame.next = this.firstFree;
    this.firstFree = frame;
    this.live--;
  }

  private allocate(): Frame {
    if (this.used === this.all.length) {
      this.all = growList(this.all, this.used, 2 * this.used);
    }
    const frame = new Frame(this.used);
    this.all[this.used++] = frame;
    return frame;
  }
}
