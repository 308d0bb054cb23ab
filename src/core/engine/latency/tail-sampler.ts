import { spend } from "#src/core/util/work-budget.ts";
import type { ComplexVector, DistributionPiece, LatencyDistribution } from "../model/latency-distribution.ts";
import { massOf } from "./distribution-pieces.ts";
import { densitySeries, directTermsFor, octavePoints, type Series, sumSeries, tailSeries } from "./euler-inversion.ts";

/** Whether to evaluate just before or just after a time at which the distribution jumps or bends sharply. */
export type LimitSide = "before" | "after";

/** The probability that the latency exceeds t, and its density at t per ms. */
interface TailAndDensity {
  readonly tail: number;
  readonly density: number;
}

/** A distribution's density at time 0 is sampled slightly later, at this fraction of its mean. */
const START_OFFSET = 1e-8;
/** Finite-difference step for the density of a closed-form tail, relative to the mean. */
const DIFFERENCE_STEP = 1e-5;
/** Work budget (`spend` steps) charged per evaluation of P(latency > t). */
const STEPS_PER_SAMPLE = 60;

/**
 * Evaluates P(T > t) for a latency T: exactly for closed forms, and otherwise to about 1e-9 except near sharp corners.
 * Laplace transform values are cached per power-of-two range of t, so further evaluations are cheap.
 */
export class TailSampler {
  private readonly pieces: readonly PieceSampler[];

  constructor(distribution: LatencyDistribution) {
    this.pieces = distribution.pieces.map((piece) => new PieceSampler(piece));
  }

  /** Returns P(latency > ms), or P(latency ≥ ms) if `side` is "before". */
  at(ms: number, side: LimitSide): number {
    let sum = 0;
    for (const sampler of this.pieces) sum += sampler.tailAt(ms, side);
    return sum > 0 ? Math.min(1, sum) : 0;
  }

  /** Returns P(latency > t) and the density as t approaches `ms` from above. */
  withDensity(ms: number): TailAndDensity {
    let sum = 0;
    let density = 0;
    for (const sampler of this.pieces) {
      const elapsed = ms - sampler.piece.shiftMs;
      if (sampler.piece.smooth !== null && elapsed >= 0) density += sampler.density(elapsed);
      sum += sampler.tailAt(ms, "after");
    }
    return { tail: sum > 0 ? Math.min(1, sum) : 0, density: Math.max(0, density) };
  }
}

const samplers = new WeakMap<LatencyDistribution, TailSampler>();

export function samplerOf(distribution: LatencyDistribution): TailSampler {
  return samplers.getOrInsertComputed(distribution, () => new TailSampler(distribution));
}

/** Lazily computed series for P(latency > t) and its density, for t between two consecutive powers of two. */
interface Octave {
  readonly exponent: number;
  readonly longestMs: number;
  tail: Series | null;
  density: Series | null;
  readonly older: Octave | null;
}

class PieceSampler {
  readonly piece: DistributionPiece;
  private newest: Octave | null = null;

  constructor(piece: DistributionPiece) {
    this.piece = piece;
  }

  /** Returns this mixture term's contribution to P(latency > ms). */
  tailAt(ms: number, side: LimitSide): number {
    const { shiftMs, smooth, smoothTail, smoothMass } = this.piece;
    const elapsedMs = ms - shiftMs;
    if (elapsedMs < 0 || (elapsedMs === 0 && side === "before")) return massOf(this.piece);
    if (smooth === null) return 0;
    if (elapsedMs === 0) return smoothMass;
    spend(STEPS_PER_SAMPLE);
    const value = smoothTail === undefined ? this.invert(elapsedMs, "tail") : smoothTail(elapsedMs);
    return value > 0 ? Math.min(smoothMass, value) : 0;
  }

  density(elapsedMs: number): number {
    const { smoothTail, smoothMeanMs, smoothMass } = this.piece;
    if (elapsedMs === 0) {
      if (smoothTail === undefined) return Math.max(0, this.invert(START_OFFSET * smoothMeanMs, "density"));
      const step = DIFFERENCE_STEP * smoothMeanMs;
      return Math.max(0, (3 * smoothMass - 4 * smoothTail(step) + smoothTail(2 * step)) / (2 * step));
    }
    if (smoothTail === undefined) return this.invert(elapsedMs, "density");
    const step = Math.min(elapsedMs, DIFFERENCE_STEP * (smoothMeanMs + elapsedMs));
    return (smoothTail(elapsedMs - step) - smoothTail(elapsedMs + step)) / (2 * step);
  }

  private invert(elapsedMs: number, quantity: "tail" | "density"): number {
    const octave = this.octaveAt(Math.ceil(Math.log2(elapsedMs)));
    const fraction = elapsedMs / octave.longestMs;
    if (quantity === "tail") {
      octave.tail ??= tailSeries(this.transformAt(octave), this.piece.smoothMass);
      return sumSeries(octave.tail, fraction);
    }
    octave.density ??= densitySeries(this.transformAt(octave), octave.longestMs);
    return sumSeries(octave.density, fraction);
  }

  private octaveAt(exponent: number): Octave {
    for (let octave = this.newest; octave !== null; octave = octave.older)
      if (octave.exponent === exponent) return octave;
    this.newest = { exponent, longestMs: 2 ** exponent, tail: null, density: null, older: this.newest };
    return this.newest;
  }

  private transformAt({ exponent }: Octave): ComplexVector {
    const { smooth, sharpness } = this.piece;
    if (smooth === null) throw new Error("Can't invert a piece that has no continuous component");
    return smooth(octavePoints(exponent, directTermsFor(sharpness)));
  }
}

/**
 * Returns the probability that the latency exceeds `ms`. Exact if it has a closed form, and otherwise accurate to about
 * 1e-9 except near sharp corners of the CDF.
 */
export function tailProbability(distribution: LatencyDistribution, ms: number): number {
  return samplerOf(distribution).at(ms, "after");
}
