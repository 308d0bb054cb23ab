import type { CacheState } from "./cache-state.ts";
import type { CallState } from "./call-state.ts";
import type { CancelToken } from "./cancel-tokens.ts";
import * as frameState from "./frame-states.ts";
import type { NodeState } from "./node-state.ts";
import type { PendingRecord } from "./pending-records.ts";
import type { ServerGroup, WaitQueue } from "./server-group.ts";
import type { StationState } from "./station-state.ts";
import { referenceTo } from "./typed-arrays.ts";

/**
 * The resumable execution state of a visit or one of its branches. Frames are pooled, and `generation` distinguishes
 * reuses.
 *
 * Field order determines the WebAssembly memory layout. Hot fields are first, to minimize CPU cache misses when many
 * requests are in flight.
 */
export class Frame {
  generation: i32 = 0;
  /** A code from `frame-states`. */
  state: i32 = frameState.free;
  /** Bits from `frame-flags`. */
  flags: i32 = 0;
  /** A code from `causes`, or 0 if the frame hasn't failed. */
  cause: i32 = 0;
  /** The time when the frame entered its current state. */
  since: number = 0;
  /** The visit's self time so far: queueing, service, and delays at this node. */
  ownMs: number = 0;
  /** The address of the current instruction. */
  instruction: i32 = 0;
  /** The trace ID, or −1 if the request isn't traced. */
  trace: i32 = -1;
  /** The station at which the frame is queued or in service. */
  station: StationState | null = null;
  group: ServerGroup | null = null;
  /** The frame or pending record to notify on completion, if any. */
  caller: Frame | null = null;
  record: PendingRecord | null = null;
  /** The caller's generation or the record's epoch at call time, used to detect stale references. */
  callerGeneration: i32 = 0;
  token: CancelToken | null = null;

  /** The next frame in a queue, a batch, a fetch's wait list, or the free list. */
  next: Frame | null = null;
  /** The outgoing call in progress. */
  call: CallState | null = null;
  /** The node being visited. */
  node: NodeState | null = null;
  journey: i32 = -1;
  /** The start time. For a request, this is its scheduled arrival time, and for a message, its send time. */
  started: number = 0;
  /** The queueing delay included in `ownMs`. */
  queueDelayMs: number = 0;
  /** The ID of the event that ends the current state, or −1 if there is no such event. */
  event: i32 = -1;
  /** The index of the service time distribution. */
  distribution: i32 = 0;
  /** The instance of the node's main station that serves the visit, or −1 if unknown. */
  instance: i32 = -1;
  /** The station at which the frame holds a server. */
  heldStation: StationState | null = null;

  queue: WaitQueue | null = null;
  previous: Frame | null = null;
  heldGroup: ServerGroup | null = null;
  heldSince: number = 0;
  /** The request's key as a uniform number from 0 to 1. Set only if the model uses keys. */
  key: number = 0;
  /** The spans of the visit and of the current step, if the frame is traced. */
  visitSpan: i32 = -1;
  span: i32 = -1;
  /** The pending record that the frame is waiting on. */
  waitsFor: PendingRecord | null = null;
  /** Links in the list of queued frames that share a cancellation token. */
  tokenNext: Frame | null = null;
  tokenPrevious: Frame | null = null;
  /** The number of loop iterations remaining. */
  repetitions: i32 = 0;
  /** The number of keys missed in the last multi-key lookup. */
  missed: i32 = 0;
  /** The cache whose fetch the frame is waiting for, and the instruction to resume at. */
  fetchesFrom: CacheState | null = null;
  resumeAt: i32 = 0;
  /** The ID of the frame's most recent hung call. See `HungCalls`. */
  hungCallId: i32 = 0;
  /** The index in the frame pool. */
  readonly index: i32;

  constructor(index: i32) {
    this.index = index;
  }

  /** The handle that identifies this frame in event payloads. */
  get reference(): i32 {
    return referenceTo(this, this.index);
  }
}
