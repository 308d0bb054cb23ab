import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { NO_VALUE } from "#src/core/util/format.ts";
import { formatCostDelta } from "#src/core/util/precision.ts";
import type { MetricReference } from "./definitions/explain-metric.ts";

/** One of the four key metrics at the top of the analysis pane. */
export interface MetricTile {
  readonly label: string;
  readonly value: string;
  /** Empty if the value needs no separate unit. */
  readonly unit: string;
  /** The prices that stand in for a vendor's own: "Hetzner at AWS prices". */
  readonly substitutes?: string;
  /** The items that the value leaves out: "Excludes Stripe". */
  readonly exclusion?: string;
  /** The part of `exclusion` that a size would add to the value: "Plus transfer and storage". */
  readonly unsized?: string;
  /** The likely range, short enough for a tile: "likely 0.8 to 1.4". */
  readonly likely?: string;
  /** `likely` for views with more space: "30% chance of overload, otherwise likely 0.8 to 1.4 s". */
  readonly likelyInFull?: string;
  /** `likelyInFull` under a heading that already says "likely". */
  readonly range?: string;
  /** "info" means that there's no target to compare the value with. */
  readonly status: "met" | "near" | "missed" | "info";
  /** Set if the SLO is met, even if a problem elsewhere turns `status` into "info". */
  readonly meetsSlo?: boolean;
  /** The start of the status line. It contains a user's name for something, so it may need truncating. */
  readonly subject?: string;
  /** The status line, or the rest of it after `subject`. */
  readonly detail: string;
  /** Replaces the status line on the tile, if that says more than a glance needs: "Down 2 h a year". */
  readonly caption?: string;
  /** The status as full sentences. */
  readonly description?: string;
  /** The metric whose formula explains the value. */
  readonly metric?: MetricReference;
}

export type TileId = "throughput" | "latency" | "availability" | "cost";
export type MetricTiles = Readonly<Record<TileId, MetricTile>>;

export function emptyTile(label: string, detail: string): MetricTile {
  return { label, value: NO_VALUE, unit: "", status: "info", detail };
}

/** Splits a formatted amount, such as "620 ms", into its number and its unit. */
export function splitUnit(text: string): Pick<MetricTile, "value" | "unit"> {
  const [, value = text, unit = ""] = /^(.*\d[MG]?)\s(\D+)$/u.exec(text) ?? [];
  return { value, unit };
}

/** Returns the tile for the cost that twice the load adds. A second rounded total would hide a small increase. */
export function doubledCostTile(design: Design, { cost }: AnalysisReport): MetricTile {
  const { monthlyTotal, doubledMonthlyTotal, doubledExcludes, catchUpMonthlyCost } = cost;
  const label = "At 2× this load";
  if (monthlyTotal === null || doubledMonthlyTotal === null) return emptyTile(label, "No prices yet");
  const added = formatCostDelta(doubledMonthlyTotal - monthlyTotal);
  const names = doubledExcludes && formatNameList(nodeNames(design, doubledExcludes));
  const caveat = names ? ` That excludes resizing ${names}, which can't scale out.` : "";
  const catchesUp = catchUpMonthlyCost > 0;
  const scope = catchesUp
    ? "usage and instances, including those that the overload already needs"
    : "usage and instances";
  return {
    label,
    value: `+${added}`,
    unit: "per month",
    ...(names && { exclusion: `Excludes resizing ${names}` }),
    metric: { of: "cost", figure: "doubledMonthlyTotal" },
    status: "info",
    detail: catchesUp && !names ? "Includes fixing the overload" : "On top of the monthly cost",
    description: `Doubling the load adds ${added}/month for ${scope}.${caveat}`,
  };
}
