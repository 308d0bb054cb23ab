import { BroydenSearch } from "./broyden.ts";

/** Initial and maximum change in the logarithm of an arrival rate per iteration. */
const MAX_STEP = 1;
const MIN_STEP = 1e-9;
/** Logarithm of the minimum arrival rate per second, which avoids log(0) for stations without traffic. */
const MIN_LOG_RATE = Math.log(1e-9);
/** Upper bound on the log arrival rate of any station. */
const MAX_LOG_RATE = 100;
/**
 * Once no guessed rate is off by more than this log ratio, the search adjusts all rates together (Broyden's method).
 */
const BROYDEN_THRESHOLD = 0.1;
/** With more resources than this, adjusting all rates together (Broyden's method) costs more time than it saves. */
const MAX_BROYDEN_STATIONS = 100;
/**
 * Rounds of adjusting each rate separately before adjusting all together (Broyden's method). Doubles after each
 * failure.
 */
const INITIAL_BROYDEN_DELAY = 8;

/**
 * Finds self-consistent arrival rates for all stations: rates whose successes, rejections, and delays generate the same
 * rates again. Plain iteration often oscillates, because traffic falls steeply as utilization rises.
 *
 * Far from the solution, each station's rate is adjusted independently. Near it, the stations' effects on each other
 * matter, so Broyden's method adjusts all rates together. If that diverges, the search restarts from its best point.
 */
export class ArrivalSearch {
  private readonly stations: readonly StationSearch[];
  private broyden: BroydenSearch | null = null;
  private bestResidual = Number.POSITIVE_INFINITY;
  private broydenDelay = INITIAL_BROYDEN_DELAY;
  private roundsUntilBroyden = INITIAL_BROYDEN_DELAY;

  constructor(arrivalsPerSecond: Float64Array) {
    this.stations = Array.from(arrivalsPerSecond, (arrivals) => new StationSearch(toLogRate(arrivals)));
  }

  /** Returns the next trial arrival rate per station. */
  arrivalsPerSecond(): Float64Array {
    return Float64Array.from(this.stations, ({ logRate }) => (logRate <= MIN_LOG_RATE ? 0 : Math.exp(logRate)));
  }

  /**
   * Takes the rates that the last trial generated and picks the next trial. Returns the largest error, as a log ratio.
   */
  improve(sentPerSecond: Float64Array): number {
    this.stations.forEach((station, index) => {
      station.gap = toLogRate(sentPerSecond[index] ?? 0) - station.logRate;
    });
    const residual = this.stations.reduce((max, { gap }) => Math.max(max, Math.abs(gap)), 0);
    if (residual < this.bestResidual) {
      this.bestResidual = residual;
      for (const station of this.stations) station.saveBest();
    }
    const usedBroyden = this.broyden !== null;
    if (this.stepBroyden(residual)) return residual;
    for (const station of this.stations) {
      if (usedBroyden) station.restoreBest();
      else station.stepSecant();
    }
    return residual;
  }

  private stepBroyden(residual: number): boolean {
    if (this.broyden === null && (--this.roundsUntilBroyden > 0 || residual > BROYDEN_THRESHOLD)) return false;
    const moving = this.stations.filter(({ isMoving }) => isMoving);
    if (moving.length > MAX_BROYDEN_STATIONS) return false;
    this.broyden ??= new BroydenSearch();
    // `BroydenSearch` requires negative values, so shift the log rates down by their upper bound.
    const next = this.broyden.next(
      moving.map(({ logRate }) => logRate - MAX_LOG_RATE),
      moving.map(({ gap }) => gap),
    );
    if (next === null) {
      this.broyden = null;
      this.broydenDelay *= 2;
      this.roundsUntilBroyden = this.broydenDelay;
      return false;
    }
    moving.forEach((station, index) => {
      station.logRate = (next[index] ?? 0) + MAX_LOG_RATE;
    });
    return true;
  }
}

function toLogRate(perSecond: number): number {
  return Math.max(MIN_LOG_RATE, Math.log(perSecond));
}

/**
 * Searches for one resource's arrival rate (secant method). The step limit halves after an overshoot and grows
 * otherwise, so the search tolerates simultaneous changes at other resources.
 */
class StationSearch {
  /** Logarithm of the trial arrival rate. */
  logRate: number;
  /** The trial's error: ln(generated rate / trial rate). */
  gap = 0;
  /** True once the guessed rate has been wrong. The joint search (Broyden's method) adjusts only such resources. */
  isMoving = false;
  private step = MAX_STEP;
  private last: { readonly logRate: number; readonly gap: number } | null = null;
  private best: { readonly logRate: number; readonly gap: number };

  constructor(logRate: number) {
    this.logRate = logRate;
    this.best = { logRate, gap: 0 };
  }

  saveBest(): void {
    const { logRate, gap } = this;
    this.best = { logRate, gap };
  }

  restoreBest(): void {
    this.logRate = this.best.logRate;
    this.last = null;
    this.step = Math.max(MIN_STEP, 4 * Math.abs(this.best.gap));
  }

  stepSecant(): void {
    const { last, logRate, gap } = this;
    this.last = { logRate, gap };
    if (gap !== 0) this.isMoving = true;
    if (last !== null) this.step = gap * last.gap < 0 ? this.step / 2 : Math.min(MAX_STEP, this.step * 1.3);
    const slope = last === null || last.logRate === logRate ? -1 : (gap - last.gap) / (logRate - last.logRate);
    const secantStep = slope < 0 ? -gap / slope : gap;
    this.logRate += Math.max(-this.step, Math.min(this.step, secantStep));
  }
}
