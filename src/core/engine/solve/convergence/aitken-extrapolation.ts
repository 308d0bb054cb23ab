/** Extrapolate only if convergence is slow: each change must be more than this fraction of the previous one. */
const MIN_RATIO = 0.8;
/**
 * Extrapolate only if the convergence rate r is steady: successive estimates must differ by less than this fraction of
 * |1 − r|.
 */
const RATIO_TOLERANCE = 0.01;
/**
 * After this many samples without extrapolating, sample half as often, because rounding probably hides the convergence
 * rate.
 */
const SAMPLES_PER_STRIDE = 6;
const MAX_STRIDE = 64;

/**
 * Jumps to the limit of an iteration whose steps shrink by a constant ratio (Aitken's Δ² process, with one ratio for the
 * whole vector). A loop with gain 0.999999 then takes dozens of rounds instead of millions.
 */
export class AitkenExtrapolation {
  private readonly last: Float64Array;
  private readonly step: Float64Array;
  private ratioRe = 0;
  private ratioIm = 0;
  private samples = 0;
  private stride = 1;
  private skipped = 0;

  /** @param size number of complex values */
  constructor(size: number) {
    this.last = new Float64Array(2 * size);
    this.step = new Float64Array(2 * size);
  }

  reset(): void {
    this.samples = 0;
    this.stride = 1;
    this.skipped = 0;
  }

  /**
   * Takes one iteration's values, with real and imaginary parts interleaved. Returns true if it replaced them with
   * their predicted final values.
   */
  improve(values: Float64Array): boolean {
    if (this.samples === SAMPLES_PER_STRIDE && this.stride < MAX_STRIDE) {
      this.stride *= 2;
      this.samples = 1;
    }
    if (++this.skipped < this.stride) return false;
    this.skipped = 0;
    const { last, step } = this;
    let re = 0;
    let im = 0;
    let norm = 0;
    for (let i = 0; i < values.length; i += 2) {
      const x = (values[i] ?? 0) - (last[i] ?? 0);
      const y = (values[i + 1] ?? 0) - (last[i + 1] ?? 0);
      const u = step[i] ?? 0;
      const v = step[i + 1] ?? 0;
      re += x * u + y * v;
      im += y * u - x * v;
      norm += u * u + v * v;
      step[i] = x;
      step[i + 1] = y;
    }
    last.set(values);
    re /= norm;
    im /= norm;
    const drift = (re - this.ratioRe) ** 2 + (im - this.ratioIm) ** 2;
    const gap = (1 - re) ** 2 + im ** 2;
    const size = re ** 2 + im ** 2;
    this.ratioRe = re;
    this.ratioIm = im;
    const isSlow = size < 1 && (size > MIN_RATIO ** 2 || this.stride > 1);
    // Checking that the convergence rate is steady requires four samples.
    if (++this.samples < 4 || !(isSlow && drift < RATIO_TOLERANCE ** 2 * gap)) return false;
    // If each change is r times the previous one, the remaining changes add up to r/(1 − r) times the last.
    const factorRe = (re * (1 - re) - im * im) / gap;
    const factorIm = im / gap;
    for (let i = 0; i < values.length; i += 2) {
      const x = step[i] ?? 0;
      const y = step[i + 1] ?? 0;
      values[i] = (values[i] ?? 0) + x * factorRe - y * factorIm;
      values[i + 1] = (values[i + 1] ?? 0) + x * factorIm + y * factorRe;
    }
    this.reset();
    return true;
  }
}
