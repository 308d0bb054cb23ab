import * as arrivalPattern from "./arrival-patterns.ts";
import { ArrivalProcess } from "./arrival-process.ts";
import { BurstyArrivals } from "./bursty-arrivals.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { sineOfTurns } from "./sine.ts";
import { TraceArrivals } from "./trace-arrivals.ts";

export function createArrivalProcess(plan: PlanReader, stream: RandomStream): ArrivalProcess {
  const pattern = plan.int32();
  const ratePerMs = plan.double();
  switch (pattern) {
    case arrivalPattern.deterministic:
      return new DeterministicArrivals(ratePerMs, stream);
    case arrivalPattern.bursty:
      return new BurstyArrivals(plan, ratePerMs, stream);
    case arrivalPattern.daily:
      return new DailyArrivals(plan, ratePerMs, stream);
    case arrivalPattern.trace:
      return new TraceArrivals(plan, stream);
    default:
      return new PoissonArrivals(ratePerMs, stream);
  }
}

class PoissonArrivals extends ArrivalProcess {
  private readonly ratePerMs: number;
  private readonly stream: RandomStream;
  private factor: number = 1;
  /** The mean time between arrivals at the current rate. Infinity if the rate is 0. */
  private meanInterarrivalMs: number;

  constructor(ratePerMs: number, stream: RandomStream) {
    super();
    this.ratePerMs = ratePerMs;
    this.meanInterarrivalMs = 1 / ratePerMs;
    this.stream = stream;
  }

  override next(timeMs: number, factor: number): number {
    if (factor !== this.factor) {
      this.factor = factor;
      this.meanInterarrivalMs = 1 / (this.ratePerMs * factor);
    }
    return timeMs + this.meanInterarrivalMs * this.stream.exponential();
  }
}

class DeterministicArrivals extends ArrivalProcess {
  private readonly ratePerMs: number;
  /** The fraction of the time between arrivals that had elapsed at `lastCallMs`. */
  private elapsedFraction: number;
  private lastCallMs: number = 0;
  private lastRatePerMs: number = 0;
  private dueMs: number = Number.POSITIVE_INFINITY;

  constructor(ratePerMs: number, stream: RandomStream) {
    super();
    this.ratePerMs = ratePerMs;
    this.elapsedFraction = stream.uniform();
  }

  override next(timeMs: number, factor: number): number {
    if (timeMs >= this.dueMs) {
      // Restart the interval exactly at an arrival, to avoid accumulating rounding error.
      const elapsedFraction = (timeMs - this.dueMs) * this.lastRatePerMs;
      this.elapsedFraction = elapsedFraction - Math.floor(elapsedFraction);
    } else this.elapsedFraction = Math.min(1, this.elapsedFraction + (timeMs - this.lastCallMs) * this.lastRatePerMs);
    this.lastCallMs = timeMs;
    this.lastRatePerMs = this.ratePerMs * factor;
    this.dueMs =
      this.lastRatePerMs > 0 ? timeMs + (1 - this.elapsedFraction) / this.lastRatePerMs : Number.POSITIVE_INFINITY;
    return this.dueMs;
  }
}

/**
 * Poisson arrivals at the rate λ·(1 − (p − 1)·cos(2πt/period)), with p the peak-to-mean ratio. The rate is lowest at
 * the start and peaks at half the period. Uses thinning (P. Lewis and G. Shedler, Naval Research Logistics Quarterly
 * 26, 1979): candidates at the peak rate are accepted with probability rate/peak, which averages at least 50%.
 */
class DailyArrivals extends ArrivalProcess {
  private readonly peakFactor: number;
  private readonly periodMs: number;
  private readonly ratePerMs: number;
  private readonly stream: RandomStream;

  /** @param ratePerMs The mean rate over one period. */
  constructor(plan: PlanReader, ratePerMs: number, stream: RandomStream) {
    super();
    this.peakFactor = plan.double();
    this.periodMs = plan.double();
    this.ratePerMs = ratePerMs;
    this.stream = stream;
  }

  override next(timeMs: number, factor: number): number {
    const peakRate = this.ratePerMs * factor * this.peakFactor;
    if (!(peakRate > 0)) return Number.POSITIVE_INFINITY;
    let candidateMs = timeMs;
    while (true) {
      candidateMs += this.stream.exponential() / peakRate;
      const cosine = sineOfTurns(candidateMs / this.periodMs + 0.25);
      if (this.stream.uniform() * this.peakFactor < 1 - (this.peakFactor - 1) * cosine) return candidateMs;
    }
  }
}
