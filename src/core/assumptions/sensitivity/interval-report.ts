import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import type { Factor, Influence, SensitivityResult } from "./sensitivity-result.ts";

/** The `intervals` field that `analyze --json` adds if the design has input ranges. */
export interface IntervalReport {
  readonly load: number;
  readonly samples: number;
  readonly seed: number;
  readonly unusableSamples: number;
  readonly assumptions: readonly Pick<Factor, "of" | "id" | "setting" | "low" | "likely" | "high">[];
  /** `low` and `high` are the 5th and 95th percentiles over the samples. Null means unbounded. */
  readonly figures: readonly {
    readonly figure: MetricReference;
    readonly likely: number | null;
    readonly low: number | null;
    readonly high: number | null;
    readonly unboundedShare: number;
    /** Inputs that affect the metric, largest effect first. `assumption` is an index into `assumptions`. */
    readonly influences: readonly (Omit<Influence, "factor"> & { readonly assumption: number })[];
  }[];
  readonly breaksFirst: SensitivityResult["breaksFirst"];
}

export function intervalReport(sensitivity: SensitivityResult): IntervalReport {
  const { load, samples, seed, unusableSamples, breaksFirst } = sensitivity;
  return {
    load,
    samples,
    seed,
    unusableSamples,
    assumptions: sensitivity.factors.map(({ of, id, setting, low, likely, high }) => ({
      of,
      id,
      setting,
      low,
      likely,
      high,
    })),
    figures: sensitivity.metrics.flatMap(({ figure, likely, interval, influences }) =>
      interval === null
        ? []
        : [
            {
              figure,
              likely,
              ...interval,
              influences: influences.map(({ factor, ...influence }) => ({ assumption: factor, ...influence })),
            },
          ],
    ),
    breaksFirst,
  };
}
