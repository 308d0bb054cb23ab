import type { CallState } from "./call-state.ts";
import type { CancelToken } from "./cancel-tokens.ts";
import type { Frame } from "./frame.ts";
import { growList } from "./grow-arrays.ts";
import { List } from "./typed-arrays.ts";
import type { ProxyRequest } from "./upstream-state.ts";

const INITIAL_CAPACITY = 64;

/**
 * Tracks an operation that waits for several results or for timers: a call with a resilience policy, a fork-join, or a
 * message that is redelivered until it succeeds. Results from an earlier `epoch` are ignored.
 */
export class PendingRecord {
  /** Identifies this record in event payloads. */
  readonly index: i32;
  /** A code from `pending-kinds`. */
  kind: i32 = 0;
  isFree: boolean = true;
  /** A version number that invalidates late results. Incremented when work is abandoned or the record is freed. */
  epoch: i32 = 0;
  /** The caller that waits for the result. Null for a message. */
  frame: Frame | null = null;
  call: CallState | null = null;
  journey: i32 = -1;
  /** The number of attempts or deliveries started. */
  attempts: i32 = 0;
  /** The number of attempts, branches, or deliveries still running. */
  outstanding: i32 = 0;
  /** For parallel calls, the number of responses still required and the number of failures still tolerated. */
  needed: i32 = 0;
  toleratedFailures: i32 = 0;
  /** For parallel calls, how many are assigned to distinct instances, and the first call's instance. */
  assignedBranches: i32 = 0;
  firstInstance: i32 = 0;
  /** The index of the edge's circuit breaker for this call, or −1 if the edge has no breaker. */
  breaker: i32 = -1;
  token: CancelToken | null = null;
  trace: i32 = -1;
  /** The trace spans of the call and of its current attempt. */
  span: i32 = -1;
  attemptSpan: i32 = -1;
  /** Timer event IDs, or −1 if not scheduled. */
  timer: i32 = -1;
  hedge: i32 = -1;
  /** The start time of the attempt, or the send time of a message. */
  started: number = 0;
  /** For parallel calls, the longest time that any branch spent at the calling node itself. */
  ownMs: number = 0;
  key: number = 0;
  /** True if the message's last failure makes its consumer back off. */
  backsOff: boolean = false;
  nextDeferred: PendingRecord | null = null;
  /** Allocated when a proxy first uses this record. */
  proxy: ProxyRequest | null = null;
  nextFree: PendingRecord | null = null;

  constructor(index: i32) {
    this.index = index;
  }

  /** Stops waiting for all work in progress, so that its results are ignored. */
  abandon(): void {
    this.epoch++;
    this.outstanding = 0;
  }
}

export class PendingRecords {
  used: i32 = 0;
  private all: List<PendingRecord> = new List<PendingRecord>(INITIAL_CAPACITY);
  private firstFree: PendingRecord | null = null;

  at(index: i32): PendingRecord {
    return this.all[index]!;
  }

  take(kind: i32): PendingRecord {
    let record = this.firstFree;
    if (record === null) record = this.allocate();
    else this.firstFree = record.nextFree;
    record.kind = kind;
    record.isFree = false;
    record.frame = null;
    record.call = null;
    record.attempts = 0;
    record.outstanding = 0;
    record.assignedBranches = 0;
    record.breaker = -1;
    record.token = null;
    record.trace = -1;
    record.span = -1;
    record.attemptSpan = -1;
    record.timer = -1;
    record.hedge = -1;
    record.ownMs = 0;
    return record;
  }

  free(record: PendingRecord): void {
    record.abandon();
    record.isFree = true;
    record.nextFree = this.firstFree;
    this.firstFree = record;
  }

  private allocate(): PendingRecord {
    if (this.used === this.all.length) {
      this.all = growList(this.all, this.used, 2 * this.used);
    }
    const record = new PendingRecord(this.used);
    this.all[this.used++] = record;
    return record;
  }
}
