import type { Unit } from "#src/core/design/setting-builders.ts";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";

/** A numeric input that the sensitivity analysis varies. */
export interface Factor {
  readonly of: "node" | "edge" | "journey";
  readonly id: string;
  /** Name of the setting. A journey's rate is `ratePerSecond`. */
  readonly setting: string;
  /** Display name: the component, connection, or journey, followed by the setting. */
  readonly title: string;
  readonly unit: Unit;
  readonly low: number;
  readonly likely: number;
  readonly high: number;
  readonly integer: boolean;
  /** Inclusive bounds on the setting's valid values. */
  readonly minimum: number;
  readonly maximum: number;
  /** Source of `low` and `high`: a range in the design, or ±10% around an explicit or default value. */
  readonly basis: "range" | "stated" | "default";
}

/** The effect of one input on one metric, with all other inputs at their most likely values. */
export interface Influence {
  /** The varied input, as an index into `factors`. */
  readonly factor: number;
  /** Percent change in the metric y per 1% increase in the input x: d ln y / d ln x. Null if undefined. */
  readonly elasticity: number | null;
  /** The metric at the input's low and high values. Null if unbounded. */
  readonly atLow: number | null;
  readonly atHigh: number | null;
  /** Spearman's rank correlation over the samples, from −1 to 1. Null if there are no samples or no variation. */
  readonly rankCorrelation: number | null;
}

export interface MetricSensitivity {
  readonly figure: MetricReference;
  /** Metric value with every factor at its most likely value. Null if unbounded. */
  readonly likely: number | null;
  /** 5th and 95th percentiles over the samples. Null if the design has no input ranges. */
  readonly interval: MetricInterval | null;
  /** Inputs that affect the metric, largest effect first. */
  readonly influences: readonly Influence[];
}

export interface MetricInterval {
  /** Null if unbounded. */
  readonly low: number | null;
  readonly high: number | null;
  /**
   * Fraction of samples in which the metric is unbounded, because a component is overloaded or nothing limits the load.
   */
  readonly unboundedShare: number;
}

/** The uncertainty in a design's metrics that results from uncertainty in its inputs. */
export interface SensitivityResult {
  readonly load: number;
  /** Number of samples. 0 if the design has no input ranges. */
  readonly samples: number;
  readonly seed: number;
  /** Number of samples that were discarded because their settings conflict. */
  readonly unusableSamples: number;
  readonly factors: readonly Factor[];
  /** Number of inputs that weren't varied because there were too many. */
  readonly skippedFactors: number;
  readonly metrics: readonly MetricSensitivity[];
  /** Fraction of samples in which each component is the bottleneck, in descending order. */
  readonly breaksFirst: readonly { readonly node: string; readonly share: number }[];
}

/** Describes the sampling method in reports and the UI. */
export const samplingDescription =
  "Latin hypercube sampling of triangular distributions over these ranges, with the entered value as the mode";
