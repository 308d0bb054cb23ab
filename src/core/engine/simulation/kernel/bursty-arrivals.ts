import { ArrivalProcess } from "./arrival-process.ts";
import type { PlanReader } from "./plan-reader.ts";
import type { RandomStream } from "./random-stream.ts";
import { Doubles } from "./typed-arrays.ts";

const INITIAL_CAPACITY = 16;

/**
 * Poisson arrivals that alternate between a burst phase and a quiet phase, each of exponential length (MMPP-2: W.
 * Fischer and K. Meier-Hellstern, Performance Evaluation 18, 1993). The process starts in steady state. Phase lengths
 * don't depend on the load, so they stay valid if it changes after they are sampled.
 */
export class BurstyArrivals extends ArrivalProcess {
  private readonly ratePerMs: number;
  private readonly burstRate: number;
  private readonly quietRate: number;
  private readonly meanBurstMs: number;
  private readonly meanQuietMs: number;
  private readonly stream: RandomStream;
  private isBursting: boolean;
  /** A ring buffer of the end times of the current and upcoming burst and quiet periods. */
  private phaseEnds: Doubles = new Doubles(INITIAL_CAPACITY);
  private first: i32 = 0;
  private phaseCount: i32 = 1;

  /** @param ratePerMs The mean rate over both phases. */
  constructor(plan: PlanReader, ratePerMs: number, stream: RandomStream) {
    super();
    const burstFactor = plan.double();
    const burstFraction = plan.double();
    const meanBurstMs = plan.double();
    this.ratePerMs = ratePerMs;
    this.stream = stream;
    this.burstRate = ratePerMs * burstFactor;
    this.quietRate = Math.max(0, (ratePerMs * (1 - burstFactor * burstFraction)) / (1 - burstFraction));
    this.meanBurstMs = meanBurstMs;
    this.meanQuietMs = (meanBurstMs * (1 - burstFraction)) / burstFraction;
    const isBursting = stream.uniform() < burstFraction;
    this.isBursting = isBursting;
    this.phaseEnds[0] = stream.exponential() * (isBursting ? this.meanBurstMs : this.meanQuietMs);
  }

  override next(timeMs: number, factor: number): number {
    while (this.endOf(0) <= timeMs) {
      if (this.phaseCount === 1) this.extend();
      this.first = (this.first + 1) % this.phaseEnds.length;
      this.phaseCount--;
      this.isBursting = !this.isBursting;
    }
    if (!(this.ratePerMs * factor > 0)) return Number.POSITIVE_INFINITY;
    let remaining = this.stream.exponential();
    let fromMs = timeMs;
    let ahead = 0;
    while (true) {
      if (ahead === this.phaseCount) this.extend();
      const rate = factor * (this.isBurst(ahead) ? this.burstRate : this.quietRate);
      const endMs = this.endOf(ahead);
      const expected = rate * (endMs - fromMs);
      if (remaining < expected) return Math.min(endMs, fromMs + remaining / rate);
      remaining -= expected;
      fromMs = endMs;
      ahead++;
    }
  }

  private isBurst(ahead: i32): boolean {
    return (ahead & 1) === 0 ? this.isBursting : !this.isBursting;
  }

  private endOf(ahead: i32): number {
    return this.phaseEnds[(this.first + ahead) % this.phaseEnds.length]!;
  }

  private extend(): void {
    const capacity = this.phaseEnds.length;
    if (this.phaseCount === capacity) {
      const grown = new Doubles(2 * capacity);
      for (let ahead = 0; ahead < this.phaseCount; ahead++) grown[ahead] = this.endOf(ahead);
      this.phaseEnds = grown;
      this.first = 0;
    }
    const meanMs = this.isBurst(this.phaseCount) ? this.meanBurstMs : this.meanQuietMs;
    const endMs = this.endOf(this.phaseCount - 1) + this.stream.exponential() * meanMs;
    this.phaseEnds[(this.first + this.phaseCount) % this.phaseEnds.length] = endMs;
    this.phaseCount++;
  }
}
