import { compareAllMeasurements } from "#src/analysis/calibration/compare-measurements.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";

/** An estimate of the noise between two runs of a load test. A fit to one measurement has no residual to show it. */
const minError = 0.04;

/**
 * Returns a lookup of a calibrated component's error: the root mean square of ln(predicted / measured) over its
 * measurements, or else over those of the journeys.
 */
export function fitErrors(design: Design, catalog: Catalog): (id: string) => number {
  const comparisons = once(() => compareAllMeasurements(design, catalog));
  return (id) => {
    const own = comparisons().filter(({ target }) => target.type === "component" && target.id === id);
    const residuals = (own.length > 0 ? own : comparisons().filter(({ target }) => target.type === "journey"))
      .flatMap(({ metrics }) => metrics)
      .flatMap(({ predicted, measured }) => (predicted && measured > 0 ? Math.log(predicted / measured) : []));
    return Math.max(minError, Math.sqrt(sumBy(residuals, (residual) => residual ** 2) / (residuals.length || 1)));
  };
}
