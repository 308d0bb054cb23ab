import { createKernelRunFactory, type KernelRunFactory } from "./compiled-kernel.ts";
import type { KernelRun } from "./kernel-run.ts";
import type { SimulationPlan, TimedEffect } from "./plan.ts";
import { readRecord, readTimeSeries } from "./read-replication-record.ts";
import type { ReplicationRecord, ReplicationTimeSeries } from "./replication-record.ts";
import { serializeEffect, writePlan } from "./write-plan.ts";

/** V8 switches to optimized WebAssembly code only between calls, so long runs are split into multiple calls. */
const MAX_EVENTS_PER_CALL = 20_000;

/**
 * One independent run of a simulation plan. It can be paused after any event, and its measurements can be read at any
 * time. The same plan and replication index give the same results on every platform.
 *
 * Each event takes constant time on average. Memory use is proportional to the requests in flight, plus fixed-size
 * quantile sketches and the time series.
 */
export class Replication {
  private readonly plan: SimulationPlan;
  private readonly replication: number;
  private readonly run: KernelRun;

  /**
   * @param replication The zero-based replication index.
   * @param start Creates the kernel run. Defaults to the fastest available kernel with separate memory.
   */
  constructor(plan: SimulationPlan, replication: number, start: KernelRunFactory = createKernelRunFactory()) {
    this.plan = plan;
    this.replication = replication;
    this.run = start(writePlan(plan, replication));
  }

  get timeMs(): number {
    return this.run.timeMs;
  }

  get events(): number {
    return this.run.events;
  }

  /** The number of requests that have arrived but not finished. */
  get inFlight(): number {
    return this.run.inFlight;
  }

  /** The number of calls in progress at all nodes, including async messages and replicated writes. */
  get visits(): number {
    return this.run.visits;
  }

  /**
   * Runs until `untilMs` or until `maxEvents` events have been processed.
   * @returns True if the run reached `untilMs`.
   */
  advance(untilMs: number, maxEvents: number = Number.POSITIVE_INFINITY): boolean {
    let remaining = maxEvents;
    while (remaining > 0) {
      const events = Math.min(remaining, MAX_EVENTS_PER_CALL);
      if (this.run.advance(untilMs, events)) return true;
      remaining -= events;
    }
    return false;
  }

  /** Resets all statistics at the end of the warm-up period. */
  startMeasuring(): void {
    this.run.startMeasuring();
  }

  /** Injects a fault or load change now. Its `startMs` is ignored, and its end time must be in the future. */
  disturb(effect: TimedEffect): void {
    this.run.disturb(serializeEffect(effect));
  }

  /** Immediately ends all active faults or load changes with the given type and target. */
  recover(effect: TimedEffect): void {
    this.run.recover(serializeEffect(effect));
  }

  timeSeries(): ReplicationTimeSeries {
    return readTimeSeries(this.run.timeSeries(), this.plan);
  }

  record(): ReplicationRecord {
    return readRecord(this.run.record(), this.plan, this.replication);
  }
}
