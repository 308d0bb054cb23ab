import { ratioOrZero } from "#src/core/util/numbers.ts";

/**
 * Number of previous iterations to extrapolate from. Each can cancel one slowly shrinking or oscillating part of the
 * error.
 */
const MAX_HISTORY = 3;
/** An earlier iteration is redundant if less than this fraction of its direction is independent of the others. */
const DEPENDENCE_TOLERANCE = 1e-2;
/**
 * If the cosine between two successive changes exceeds this, they're nearly parallel, so extrapolating from one is
 * enough.
 */
const ALIGNED_COSINE = 0.9;
/** Approximate rounding error in each iteration's values. */
const ROUNDING = 1e-11;
/** Extrapolate only if earlier iterations explain all but this fraction of the current error. */
const MAX_UNEXPLAINED_FRACTION = 0.3;
/**
 * Maximum extrapolation, as a multiple of an ordinary step. Iterations whose error shrinks by less than 0.5% per round
 * aren't accelerated.
 */
const MAX_STEP_RATIO = 200;

interface Iterate {
  readonly image: Float64Array;
  readonly residual: Float64Array;
}

/**
 * Speeds up an iteration x → G(x) by extrapolating from recent results (Anderson mixing: Anderson 1965, J. ACM 12;
 * Walker and Ni 2011, SIAM J. Numerical Analysis 49, 1715). It takes their weighted average that minimizes the error
 * G(x) − x by least squares.
 *
 * If G is linear, with one convergence rate per stored result, this gives the exact solution. With a single rate, it's
 * the secant method, which approaches a convex G's lowest solution from below without overshooting.
 */
export class AndersonMixing {
  /** Cosine of the angle between the last two changes: 1 if they're parallel and −1 if they oscillate. */
  private lastCosine = 0;
  private history: Iterate[] = [];

  /**
   * Returns the extrapolated next point, or null if `image`, the ordinary iteration's result for `point`, is the better
   * choice.
   */
  next(point: Float64Array, image: Float64Array): Float64Array | null {
    const residual = image.map((value, index) => value - (point[index] ?? 0));
    const [last] = this.history;
    this.lastCosine = last === undefined ? 0 : cosine(residual, last.residual);
    const mixed = this.mix(image, residual);
    this.history.unshift({ image, residual });
    this.history.length = Math.min(this.history.length, MAX_HISTORY);
    if (mixed === null) return null;
    const step = mixed.map((value, index) => value - (point[index] ?? 0));
    const isForward = dot(step, residual) > 0 && dot(step, step) <= MAX_STEP_RATIO ** 2 * dot(residual, residual);
    return isForward ? mixed : null;
  }

  /** True if the last two iterations moved in the same direction. */
  get isAligned(): boolean {
    return this.lastCosine > ALIGNED_COSINE;
  }

  reset(): void {
    this.lastCosine = 0;
    this.history = [];
  }

  private mix(image: Float64Array, residual: Float64Array): Float64Array | null {
    const mixed = image.slice();
    const unexplained = residual.slice();
    const basis: Iterate[] = [];
    for (const iterate of this.isAligned ? this.history.slice(0, 1) : this.history) {
      const residualDelta = minus(residual, iterate.residual);
      const imageDelta = minus(image, iterate.image);
      const initialNorm = Math.sqrt(dot(residualDelta, residualDelta));
      for (const { residual: direction, image: imageDirection } of basis) {
        const projection = dot(residualDelta, direction);
        subtractScaled(residualDelta, projection, direction);
        subtractScaled(imageDelta, projection, imageDirection);
      }
      const size = Math.sqrt(dot(residualDelta, residualDelta));
      if (!(size > DEPENDENCE_TOLERANCE * initialNorm && size > ROUNDING)) continue;
      const direction = residualDelta.map((value) => value / size);
      const imageDirection = imageDelta.map((value) => value / size);
      basis.push({ residual: direction, image: imageDirection });
      const projection = dot(unexplained, direction);
      subtractScaled(unexplained, projection, direction);
      subtractScaled(mixed, projection, imageDirection);
    }
    const isExplained =
      basis.length > 0 && dot(unexplained, unexplained) <= MAX_UNEXPLAINED_FRACTION ** 2 * dot(residual, residual);
    return isExplained ? mixed : null;
  }
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let index = 0; index < a.length; index++) sum += (a[index] ?? 0) * (b[index] ?? 0);
  return sum;
}

function cosine(a: Float64Array, b: Float64Array): number {
  const normProduct = Math.sqrt(dot(a, a) * dot(b, b));
  return ratioOrZero(dot(a, b), normProduct);
}

function minus(a: Float64Array, b: Float64Array): Float64Array {
  return a.map((value, index) => value - (b[index] ?? 0));
}

function subtractScaled(target: Float64Array, factor: number, vector: Float64Array): void {
  for (let index = 0; index < target.length; index++)
    target[index] = (target[index] ?? 0) - factor * (vector[index] ?? 0);
}
