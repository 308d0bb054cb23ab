import type { PlanReader } from "./plan-reader.ts";
import { Doubles, wholeOf } from "./typed-arrays.ts";

/** These are the Kubernetes defaults ("Horizontal Pod Autoscaling," Kubernetes documentation, 2024). */
const PERIOD_MS: number = 15_000;
const TOLERANCE = 0.1;
const SCALE_DOWN_WINDOW_MS: number = 300_000;
const MAX_SCALE_UP_COUNT = 4;
const MAX_SCALE_UP_FACTOR = 2;

/** Absorbs rounding error if the load is exactly a whole number of instances. */
const ROUNDING = 1e-9;
/** The metric window is split into this many time buckets. Load is assumed constant within the oldest one. */
const BUCKETS = 64;

/**
 * Computes the instance count like the Kubernetes Horizontal Pod Autoscaler with default settings. Every 15 s, desired
 * = ⌈instances·utilization/target⌉ = ⌈busy servers/(servers per instance·target)⌉, averaged over the metric window and
 * clamped to the limits.
 *
 * - The count doesn't change while utilization is within 10% of the target.
 * - A scale-up at most doubles the count or adds 4, whichever is more.
 * - A scale-down stops at the highest desired count of the last 5 minutes.
 * - Instances that are still starting count as idle for scale-up and are ignored for scale-down.
 *
 * In steady state, the count matches `sizing/autoscaling.ts` within the tolerance.
 */
export class AutoscalerState {
  readonly periodMs: number = PERIOD_MS;

  private readonly minInstances: number;
  private readonly maxInstances: number;
  private readonly instanceServers: number;
  private readonly targetUtilization: number;
  private readonly metricWindowMs: number;
  private readonly startUpMs: number;
  private targetInstances: number;
  /** The minimum instance count set by a schedule. */
  private scheduledMinimum: number = 0;

  // The current number of busy servers, and the cumulative busy time at the end of each recent time bucket.
  private busy: number = 0;
  private sinceMs: number = 0;
  private integral: number = 0;
  private readonly bucketMs: number;
  private completedBuckets: number = 0;
  private readonly integrals: Doubles = new Doubles(BUCKETS + 2);

  // A ring buffer of scaling decisions: the time, the desired instance count, and the count actually set.
  private readonly times: Doubles;
  private readonly desiredHistory: Doubles;
  private readonly targetHistory: Doubles;
  private decisions: i32 = 0;

  /** The metric window must be above 0. A new instance starts serving `startUpMs` after the scaling decision. */
  constructor(plan: PlanReader) {
    this.minInstances = plan.double();
    this.maxInstances = plan.double();
    this.instanceServers = plan.double();
    this.targetUtilization = plan.double();
    const metricWindowMs = plan.double();
    const startUpMs = plan.double();
    this.metricWindowMs = metricWindowMs;
    this.bucketMs = metricWindowMs / BUCKETS;
    this.startUpMs = startUpMs;
    // The instance count at time 0.
    this.targetInstances = plan.double();
    const historyLength = wholeOf(Math.ceil(Math.max(SCALE_DOWN_WINDOW_MS, startUpMs) / PERIOD_MS)) + 2;
    this.times = new Doubles(historyLength);
    this.desiredHistory = new Doubles(historyLength);
    this.targetHistory = new Doubles(historyLength);
    this.recordDecision(0, this.targetInstances);
  }

  /** Records the total number of busy servers from `timeMs` on. `timeMs` must not decrease between calls. */
  observe(timeMs: number, busyServers: number): void {
    this.runUntil(timeMs);
    this.busy = busyServers;
  }

  /** Returns the target instance count from `timeMs` on. Call this once per `periodMs`. */
  decide(timeMs: number): i32 {
    this.runUntil(timeMs);
    const desired = this.desiredAt(timeMs);
    let highest = desired;
    for (let age = 1; age <= this.decisions && age <= this.times.length; age++) {
      const index = (this.decisions - age) % this.times.length;
      if (this.times[index]! < timeMs - SCALE_DOWN_WINDOW_MS) break;
      highest = Math.max(highest, this.desiredHistory[index]!);
    }
    const scaleUpLimit = Math.max(
      this.targetInstances * MAX_SCALE_UP_FACTOR,
      this.targetInstances + MAX_SCALE_UP_COUNT,
    );
    // The stabilization window delays only scale-down.
    const next =
      desired >= this.targetInstances ? Math.min(desired, scaleUpLimit) : Math.min(this.targetInstances, highest);
    this.targetInstances = this.clamp(next);
    this.recordDecision(timeMs, desired);
    return wholeOf(this.targetInstances);
  }

  /** Sets the scheduled minimum, capped at `maxInstances`. 0 clears it. Returns the target instance count. */
  setScheduledMinimum(instances: number): i32 {
    this.scheduledMinimum = instances;
    this.targetInstances = this.clamp(this.targetInstances);
    return wholeOf(this.targetInstances);
  }

  private desiredAt(timeMs: number): number {
    const load = this.meanBusy(timeMs) / (this.instanceServers * this.targetUtilization);
    const ready = this.readyAt(timeMs);
    const grows = load > ready * (1 + TOLERANCE) && load > this.targetInstances * (1 + TOLERANCE);
    const shrinks = load < ready * (1 - TOLERANCE);
    return this.clamp(grows || shrinks ? Math.ceil(load - ROUNDING) : this.targetInstances);
  }

  private clamp(instances: number): number {
    return Math.min(this.maxInstances, Math.max(Math.max(this.minInstances, this.scheduledMinimum), instances));
  }

  /** Returns the number of instances that have finished starting. */
  private readyAt(timeMs: number): number {
    let ready = this.targetInstances;
    for (let age = 1; age <= this.decisions && age <= this.times.length; age++) {
      const index = (this.decisions - age) % this.times.length;
      ready = Math.min(ready, this.targetHistory[index]!);
      if (this.times[index]! <= timeMs - this.startUpMs) break;
    }
    return ready;
  }

  /** Returns the mean number of busy servers over the metric window, or since time 0 if that is shorter. */
  private meanBusy(timeMs: number): number {
    const fromMs = Math.max(0, timeMs - this.metricWindowMs);
    if (timeMs <= fromMs) return this.busy;
    const before = Math.min(Math.floor(fromMs / this.bucketMs), this.completedBuckets);
    const atBefore = this.integralOf(before);
    const next = before + 1;
    const nextMs = next <= this.completedBuckets ? next * this.bucketMs : timeMs;
    const atNext = next <= this.completedBuckets ? this.integralOf(next) : this.integral;
    const beforeMs = before * this.bucketMs;
    const atFrom = atBefore + ((atNext - atBefore) * (fromMs - beforeMs)) / (nextMs - beforeMs);
    return (this.integral - atFrom) / (timeMs - fromMs);
  }

  private ringIndexOf(bucket: number): i32 {
    const capacity = this.integrals.length;
    return wholeOf(bucket - Math.floor(bucket / capacity) * capacity);
  }

  private integralOf(bucket: number): number {
    return this.integrals[this.ringIndexOf(bucket)]!;
  }

  private runUntil(timeMs: number): void {
    // After a long gap between updates, skip the buckets that are older than the metric window.
    const skippedBuckets = Math.floor((timeMs - this.sinceMs) / this.bucketMs) - this.integrals.length;
    if (skippedBuckets > 0) {
      const skippedMs = (this.completedBuckets + skippedBuckets) * this.bucketMs;
      this.integral += this.busy * (skippedMs - this.sinceMs);
      this.sinceMs = skippedMs;
      this.completedBuckets += skippedBuckets;
      this.integrals[this.ringIndexOf(this.completedBuckets)] = this.integral;
    }
    let endMs = (this.completedBuckets + 1) * this.bucketMs;
    while (endMs <= timeMs) {
      this.integral += this.busy * Math.max(0, endMs - this.sinceMs);
      this.sinceMs = Math.max(this.sinceMs, endMs);
      this.completedBuckets++;
      this.integrals[this.ringIndexOf(this.completedBuckets)] = this.integral;
      endMs = (this.completedBuckets + 1) * this.bucketMs;
    }
    this.integral += this.busy * (timeMs - this.sinceMs);
    this.sinceMs = timeMs;
  }

  private recordDecision(timeMs: number, desired: number): void {
    const index = this.decisions % this.times.length;
    this.times[index] = timeMs;
    this.desiredHistory[index] = desired;
    this.targetHistory[index] = this.targetInstances;
    this.decisions++;
  }
}
