import { DEGREE, firstMomentWeights, integralWeights, interpolatePanel } from "./panel-polynomial.ts";

/** One interval of the curve P(latency > t), stored as a degree-8 polynomial through nine equally spaced samples. */
export interface Panel {
  /** Start of the interval, relative to the origin of the sampled curve. */
  readonly startMs: number;
  /** Spacing of the samples: one eighth of the interval's width. */
  readonly stepMs: number;
  readonly tails: Float64Array;
}

const COARSE = DEGREE / 2;
/**
 * An interval is split if its samples' roughness (eighth-order finite difference) exceeds this. The interpolation error
 * is about 1% of it, or 3e-9 in probability.
 */
const MAX_DIFFERENCE = 2.5e-7;
/**
 * No polynomial fits a sharp corner, however short the interval. After this many halvings (under 0.1% of the original
 * width), each further halving allows 4 times the error, which affects only that short interval.
 */
const KINK_DEPTH = 10;
const KINK_TOLERANCE_GROWTH = 4;
const MAX_PANELS = 200;

/**
 * Appends polynomial segments (panels) that approximate P(T > t) on [fromMs, toMs] to about 3e-9. Each segment is
 * halved until its eighth-order finite difference is small.
 * @param originMs start of the grid
 * @param sample returns P(T > ms), and is called once per sample point
 */
export function appendPanels(
  panels: Panel[],
  originMs: number,
  fromMs: number,
  toMs: number,
  sample: (ms: number) => number,
): void {
  const width = toMs - fromMs;
  const maxPanelCount = panels.length + MAX_PANELS;
  const first = new Float64Array(COARSE + 1);
  for (let i = 0; i <= COARSE; i++) first[i] = sample(i === COARSE ? toMs : fromMs + (width * i) / COARSE);
  refine(first, fromMs, width, 0, MAX_DIFFERENCE);

  function refine(coarse: Float64Array, startMs: number, widthMs: number, depth: number, tolerance: number): void {
    const stepMs = widthMs / DEGREE;
    const tails = new Float64Array(DEGREE + 1);
    for (let i = 0; i <= COARSE; i++) {
      tails[2 * i] = coarse[i] ?? 0;
      if (i < COARSE) tails[2 * i + 1] = sample(startMs + (2 * i + 1) * stepMs);
    }
    if (Math.abs(eighthDifference(tails)) <= tolerance || panels.length >= maxPanelCount) {
      panels.push({ startMs: startMs - originMs, stepMs, tails });
      return;
    }
    const next = depth < KINK_DEPTH ? tolerance : tolerance * KINK_TOLERANCE_GROWTH;
    refine(tails.slice(0, COARSE + 1), startMs, widthMs / 2, depth + 1, next);
    refine(tails.slice(COARSE), startMs + widthMs / 2, widthMs / 2, depth + 1, next);
  }
}

function eighthDifference(u: Float64Array): number {
  const at = (i: number): number => u[i] ?? 0;
  return at(0) + at(8) - 8 * (at(1) + at(7)) + 28 * (at(2) + at(6)) - 56 * (at(3) + at(5)) + 70 * at(4);
}

/** Returns P(latency > t) at `ms` after the sampled curve's origin, or 0 beyond the last interval. */
export function tailOnPanels(panels: readonly Panel[], ms: number): number {
  let low = 0;
  let high = panels.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const panel = panels[middle];
    if (panel !== undefined && panel.startMs + DEGREE * panel.stepMs <= ms) low = middle + 1;
    else high = middle;
  }
  const panel = panels[low];
  return panel === undefined ? 0 : interpolatePanel(panel.tails, Math.max(0, (ms - panel.startMs) / panel.stepMs));
}

/**
 * Integrates u(t) = P(latency > t) and t·u(t), which give the mean and variance. Exact for the interpolating
 * polynomials.
 */
export function integralsOfTail(panels: readonly Panel[]): { readonly integral: number; readonly firstMoment: number } {
  let integral = 0;
  let firstMoment = 0;
  for (const { startMs, stepMs, tails } of panels) {
    const half = (DEGREE / 2) * stepMs;
    let area = 0;
    let panelMoment = 0;
    for (let j = 0; j <= DEGREE; j++) {
      area += (tails[j] ?? 0) * (integralWeights[j] ?? 0);
      panelMoment += (tails[j] ?? 0) * (firstMomentWeights[j] ?? 0);
    }
    integral += half * area;
    firstMoment += half * ((startMs + half) * area + half * panelMoment);
  }
  return { integral, firstMoment };
}
