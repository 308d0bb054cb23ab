import { CompensatedSum } from "#src/core/engine/simulation/kernel/compensated-sum.ts";

/** Integrates a piecewise-constant quantity over time, such as a queue length or the number of busy servers. */
export class TimeAverage {
  private readonly area = new CompensatedSum();
  private level: number;
  private startTime: number;
  private lastChangeTime: number;

  /**
   * @param time The start time, in any unit.
   * @param value The initial value.
   */
  constructor(time: number, value: number) {
    this.startTime = time;
    this.lastChangeTime = time;
    this.level = value;
  }

  get value(): number {
    return this.level;
  }

  /** Sets the value from `time` on. Throws a RangeError if `time` is before the last change. */
  change(time: number, value: number): void {
    if (!(time >= this.lastChangeTime)) throw new RangeError(`TimeAverage: ${time} is before ${this.lastChangeTime}`);
    this.area.add(this.level * (time - this.lastChangeTime));
    this.lastChangeTime = time;
    this.level = value;
  }

  /** Discards the history before `time`, such as at the end of a warm-up. */
  restart(time: number): void {
    this.change(time, this.level);
    this.area.clear();
    this.startTime = time;
  }

  /** Returns the integral from the start to `time`, which must not be before the last change. */
  integralUntil(time: number): number {
    this.change(time, this.level);
    return this.area.value;
  }

  /**
   * Returns the time average up to `time`, which must not be before the last change. Returns NaN if no time has passed.
   */
  meanUntil(time: number): number {
    return this.integralUntil(time) / (time - this.startTime);
  }
}

/**
 * Returns a run's deviation from Little's law L = λ·W (J. D. C. Little, Operations Research 9, 1961), relative to the
 * larger side, or 0 for an empty system. If each request counts only its time within the measured interval, both sides
 * are equal, so any gap beyond rounding error is a simulator bug.
 * @param meanNumber L, the time-averaged number of requests in the system.
 * @param arrivalRate λ, in requests per unit of time.
 * @param meanTime W, the mean time per request, in the same unit.
 */
export function littlesLawGap(meanNumber: number, arrivalRate: number, meanTime: number): number {
  const predicted = arrivalRate * meanTime;
  return meanNumber === predicted
    ? 0
    : Math.abs(meanNumber - predicted) / Math.max(Math.abs(meanNumber), Math.abs(predicted));
}
