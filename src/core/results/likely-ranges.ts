import type { Settings } from "#src/core/design/document.ts";
import type { Unit } from "#src/core/design/setting-builders.ts";

/** The 10th and 90th percentiles, widened to include the central value. */
export type LikelyRange = readonly [low: number, high: number];

export type LikelyMetric = "maxPerSecond" | "p99Ms" | "availability" | "monthlyCost";

/** How far the key metrics move over the ranges of their inputs. A range is null if its metric has no value. */
export interface LikelyRanges extends Readonly<Record<LikelyMetric, LikelyRange | null>> {
  /** The displayed max throughput. `maxPerSecond` is the limit of the current counts. */
  readonly maxThroughputPerSecond: LikelyRange | null;
  /** The displayed availability. `availability` counts only outages. */
  readonly answeredRatio: LikelyRange | null;
  /** It applies to the journey that `p99Ms` describes. */
  readonly overloadChance: number;
  /** The worst journeys, then those with SLOs, then any others that were requested. */
  readonly journeys: readonly JourneyRanges[];
  /** The inputs that matter most, at most one for each shared default. The first is the one to measure next. */
  readonly inputs: readonly RankedInput[];
  /** Says why ranges are left out. */
  readonly note?: string;
}

export interface JourneyRanges {
  readonly id: string;
  /** Covers the samples without an overload. Null if there are too few of them. */
  readonly p99Ms: LikelyRange | null;
  /** The fraction of samples in which a component that the journey waits for is overloaded. */
  readonly overloadChance: number;
  readonly availability: LikelyRange | null;
  readonly answeredRatio: LikelyRange | null;
  /** The range at the percentile of each latency SLO, like `p99Ms`. */
  readonly targets: readonly { readonly percentile: number; readonly actualMs: LikelyRange | null }[];
  /** On request: `p99Ms` by load, not widened. The high end is infinite if the chance of overload is over 10%. */
  readonly band?: readonly { readonly load: number; readonly p99Ms: LikelyRange }[];
}

/** A numeric setting of a design. */
export interface InputReference {
  readonly of: "node" | "edge" | "journey" | "requirements";
  /** Empty for the requirements. */
  readonly id: string;
  readonly setting: string;
}

export interface RankedInput extends InputReference {
  /** For example, "Search capacity per instance". */
  readonly title: string;
  readonly unit: Unit;
  readonly value: number;
  /** The settings that store `value`, unless `setting` alone does. For example, a stored capacity is that of reads. */
  readonly storedAs?: Settings;
  /** The user's bounds if `basis` is `range`, and otherwise the 10th and 90th percentiles. */
  readonly range: LikelyRange;
  readonly basis: "default" | "range" | "calibrated";
  /** Where the range comes from. */
  readonly source: string;
  /** The IDs of the other components or connections that vary with it. */
  readonly sharedWith: readonly string[];
  /** Set if it stands for equal members of a drawn set, including `id`. A measured value applies to all of them. */
  readonly members?: readonly string[];
  /** The metric that it affects most. */
  readonly metric: LikelyMetric;
}
