import { unique } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { ComplexVector, Transform } from "../model/latency-distribution.ts";
import { memoizeTransform } from "./laplace-transform.ts";
import { DEGREE, fillTransformWeights, TRANSFORM_WEIGHTS } from "./panel-polynomial.ts";
import type { Panel } from "./tail-grid.ts";

/** If s·t exceeds this, e^(−st) is negligible next to 1 in double precision. */
const NEGLIGIBLE_EXPONENT = 40;

/**
 * Laplace transform of a distribution whose curve u(t) = P(latency > t) is a piecewise polynomial (`panels`) from t =
 * 0: mass − s ∫ u(t) e^(−st) dt. Integrates each polynomial in closed form and sums the results by Horner's rule.
 */
export function panelsTransform(panels: readonly Panel[], mass: number): Transform {
  const steps = unique(panels.map(({ stepMs }) => stepMs));
  const stepOf = panels.map(({ stepMs }) => steps.indexOf(stepMs));
  return memoizeTransform((points, values) => {
    spend(values.re.length * panels.length * DEGREE);
    const weightsOfStep = steps.map((stepMs) => weightsAt(points, stepMs));
    for (let k = 0; k < values.re.length; k++) {
      const re = points.re[k] ?? 0;
      const im = points.im[k] ?? 0;
      const offset = k * TRANSFORM_WEIGHTS;
      let sumRe = 0;
      let sumIm = 0;
      for (let p = panels.length - 1; p >= 0; p--) {
        const panel = panels[p];
        if (panel === undefined || re * panel.startMs > NEGLIGIBLE_EXPONENT) continue;
        const { tails, stepMs } = panel;
        const weights = weightsOfStep[stepOf[p] ?? 0] ?? noWeights;
        let panelRe = 0;
        let panelIm = 0;
        for (let j = 0, w = offset + 2; j <= DEGREE; j++, w += 2) {
          const u = tails[j] ?? 0;
          panelRe += u * (weights[w] ?? 0);
          panelIm += u * (weights[w + 1] ?? 0);
        }
        const endRe = weights[offset] ?? 0;
        const endIm = weights[offset + 1] ?? 0;
        const half = (DEGREE / 2) * stepMs;
        const carriedRe = sumRe * endRe - sumIm * endIm;
        sumIm = sumRe * endIm + sumIm * endRe + half * panelIm;
        sumRe = carriedRe + half * panelRe;
      }
      values.re[k] = mass - (re * sumRe - im * sumIm);
      values.im[k] = -(re * sumIm + im * sumRe);
    }
  });
}

const noWeights = new Float64Array(0);

/** Caches integration weights by sample spacing. Covers only the evaluation points that all distributions share. */
const weightCache = new WeakMap<ComplexVector, Map<number, Float64Array>>();
const MAX_CACHED_STEPS = 96;

/** Enables caching of integration weights for `points`, which must never be mutated. */
export function enableWeightCache(points: ComplexVector): void {
  weightCache.set(points, new Map());
}

function weightsAt(points: ComplexVector, stepMs: number): Float64Array {
  const weightsByStep = weightCache.get(points);
  const cached = weightsByStep?.get(stepMs);
  if (cached !== undefined) return cached;
  const { length } = points.re;
  const weights = new Float64Array(length * TRANSFORM_WEIGHTS);
  const half = (DEGREE / 2) * stepMs;
  for (let k = 0; k < length; k++) {
    fillTransformWeights(weights, k * TRANSFORM_WEIGHTS, half * (points.re[k] ?? 0), half * (points.im[k] ?? 0));
  }
  if (weightsByStep !== undefined) {
    if (weightsByStep.size >= MAX_CACHED_STEPS) weightsByStep.clear();
    weightsByStep.set(stepMs, weights);
  }
  return weights;
}
