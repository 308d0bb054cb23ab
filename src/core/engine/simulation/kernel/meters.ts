import * as cause from "./failure-causes.ts";
import { QuantileSketch } from "./quantile-sketch.ts";
import { Doubles } from "./typed-arrays.ts";

/** The request counts of one journey since the start of the run. */
export class JourneyCounts {
  offered: number = 0;
  completed: number = 0;
  readonly failedByCause: Doubles = new Doubles(cause.COUNT);

  copyFrom(other: JourneyCounts): void {
    this.offered = other.offered;
    this.completed = other.completed;
    this.failedByCause.set(other.failedByCause);
  }
}

export class JourneyMeter extends JourneyCounts {
  inFlight: i32 = 0;
  /** The request counts at the end of the warm-up, when measurement started. */
  inFlightAtStart: i32 = 0;
  readonly countsAtStart: JourneyCounts = new JourneyCounts();

  restart(): void {
    this.countsAtStart.copyFrom(this);
    this.inFlightAtStart = this.inFlight;
  }
}

/** The counters and samples of one node during the measurement period. */
export class NodeMeter {
  arrivals: number = 0;
  completed: number = 0;
  /** Requests that ended with an error, including errors from downstream calls. */
  failed: number = 0;
  readonly failedByCause: Doubles = new Doubles(cause.COUNT);
  readonly residenceMs: QuantileSketch = new QuantileSketch();
  readonly waitMs: QuantileSketch = new QuantileSketch();
  hits: number = 0;
  misses: number = 0;
  coalesced: number = 0;
  staleReads: number = 0;
  reads: number = 0;
  lostWrites: number = 0;
  /** Few nodes have replication lag or message ages, so these quantile sketches are allocated on first use. */
  lagMs: QuantileSketch | null = null;
  messageAgeMs: QuantileSketch | null = null;
  redelivered: number = 0;
  deadLettered: number = 0;
  expiredMessages: number = 0;

  recordMessageAge(ageMs: number): void {
    if (this.messageAgeMs === null) this.messageAgeMs = new QuantileSketch();
    this.messageAgeMs!.add(ageMs);
  }

  recordReplicationLag(lagMs: number): void {
    if (this.lagMs === null) this.lagMs = new QuantileSketch();
    this.lagMs!.add(lagMs);
  }

  restart(): void {
    this.arrivals = 0;
    this.completed = 0;
    this.failed = 0;
    this.failedByCause.fill(0);
    this.residenceMs.clear();
    this.waitMs.clear();
    this.hits = 0;
    this.misses = 0;
    this.coalesced = 0;
    this.staleReads = 0;
    this.reads = 0;
    this.lostWrites = 0;
    if (this.lagMs !== null) this.lagMs!.clear();
    if (this.messageAgeMs !== null) this.messageAgeMs!.clear();
    this.redelivered = 0;
    this.deadLettered = 0;
    this.expiredMessages = 0;
  }
}

export class EdgeMeter {
  calls: number = 0;
  attempts: number = 0;
  retries: number = 0;
  timeouts: number = 0;
  hedges: number = 0;
  rejectedByBreaker: number = 0;
  retriesOverBudget: number = 0;
  exhaustedMessages: number = 0;
  droppedMessages: number = 0;

  restart(): void {
    this.calls = 0;
    this.attempts = 0;
    this.retries = 0;
    this.timeouts = 0;
    this.hedges = 0;
    this.rejectedByBreaker = 0;
    this.retriesOverBudget = 0;
    this.exhaustedMessages = 0;
    this.droppedMessages = 0;
  }
}
