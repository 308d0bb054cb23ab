import type { SimulationPlan, TimedEffect } from "../plan.ts";
import { Replication } from "../replication.ts";
import type { ReplicationRecord } from "../replication-record.ts";
import { findCollapse } from "./find-collapse.ts";
import type { RunProgress, RunResult } from "./run-result.ts";
import { buildResultFromRecords } from "./run-result.ts";
import { MAX_VISITS, TooManyVisits } from "./visit-limit.ts";

/**
 * A single replication that supports live inspection and fault injection. Measurement starts after the plan's fixed
 * warm-up, or at time 0 if there is no fixed warm-up.
 */
export class InteractiveRun {
  private readonly engine: Replication;
  private readonly measureFromMs: number;
  private readonly endMs: number;
  private isMeasuring: boolean;
  private readonly plan: SimulationPlan;
  /** The plan's effects and the injected ones, with their actual start and end times. */
  private timeline: readonly TimedEffect[];

  constructor(plan: SimulationPlan) {
    this.plan = plan;
    this.timeline = plan.timeline;
    this.engine = new Replication(plan, 0);
    this.measureFromMs = plan.warmUpMs === "found" ? 0 : plan.warmUpMs;
    this.endMs = this.measureFromMs + plan.durationMs;
    this.isMeasuring = this.measureFromMs === 0;
  }

  get timeMs(): number {
    return this.engine.timeMs;
  }

  get isAtEnd(): boolean {
    return this.engine.timeMs >= this.endMs;
  }

  /** True if so many calls are queued that the run can't continue. Its results so far are valid. */
  get isOutOfMemory(): boolean {
    return this.engine.visits > MAX_VISITS;
  }

  get progress(): Pick<RunProgress, "events" | "timeMs"> {
    const { events, timeMs } = this.engine;
    return { events, timeMs };
  }

  /**
   * Runs until `untilMs` or the end of the run, for at most `maxEvents` events. Returns true if it reached that time.
   */
  advance(untilMs: number, maxEvents: number): boolean {
    if (this.isOutOfMemory) throw new TooManyVisits();
    const target = Math.min(untilMs, this.endMs);
    const stop = this.isMeasuring ? target : Math.min(target, this.measureFromMs);
    if (!this.engine.advance(stop, maxEvents)) return false;
    if (!this.isMeasuring && stop === this.measureFromMs) {
      this.engine.startMeasuring();
      this.isMeasuring = true;
    }
    return stop === target;
  }

  disturb(effect: TimedEffect): void {
    this.engine.disturb(effect);
    this.timeline = [...this.timeline, { ...effect, startMs: this.timeMs }];
  }

  /** Immediately ends all active faults or load changes with the given type and target. */
  recover(effect: TimedEffect): void {
    this.engine.recover(effect);
    const { timeMs } = this;
    this.timeline = this.timeline.map((other) =>
      other.startMs <= timeMs && timeMs < (other.endMs ?? Number.POSITIVE_INFINITY) && hasSameTarget(effect, other)
        ? { ...other, endMs: timeMs }
        : other,
    );
  }

  record(): ReplicationRecord {
    return this.engine.record();
  }

  /** The result as if the run had ended at the current time. */
  get result(): RunResult {
    const record = this.engine.record();
    const { warmUpMs } = record;
    const timeline = this.timeline.filter(({ startMs }) => startMs <= this.timeMs);
    const collapse = findCollapse({ ...this.plan, timeline }, record);
    return buildResultFromRecords(warmUpMs === 0 ? { how: "none", warmUpMs: 0 } : { how: "stated", warmUpMs }, [
      collapse === null ? record : { ...record, collapse },
    ]);
  }
}

function hasSameTarget(a: TimedEffect, b: TimedEffect): boolean {
  if (a.type !== b.type) return false;
  if ("node" in a && "node" in b) return a.node === b.node;
  return !("edges" in a && "edges" in b) || a.edges.some((edge) => b.edges.includes(edge));
}
