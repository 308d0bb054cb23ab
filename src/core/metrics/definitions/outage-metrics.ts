import { zoneAvailability } from "#src/core/component-api/outage-settings.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { CutSetReport, OutageReport } from "#src/core/results/outage-report.ts";
import { formatCount, formatDurationMs, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { describeCommonCause } from "../text/availability-text.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, exact, type MetricDefinition } from "./metric-definition.ts";

/** Outage metrics for a journey or the whole design. The design's downtime is its time with any impact. */
export type Outages = OutageReport & { readonly availability: number; readonly impactMinutesPerYear?: number };

const impactMinutesOf = (outages: Outages): number => outages.impactMinutesPerYear ?? outages.downtimeMinutesPerYear;

export const availabilityFormula = "1 − Σ over outages of P(outage) × the fraction of requests that it fails";

const byDecisionDiagram = exact(
  "Pivotal decomposition, independent components in steady state",
  "Barlow and Proschan 1975; Bryant 1986; Rauzy 1993",
);
const byBounds = approximate(
  "Upper bound on downtime for associated components, because the design is too large to solve exactly",
  "Esary, Proschan, and Walkup 1967",
);

/** Returns whether the outage metrics are exact or bounds. */
export function outageExactness({ downtimeRangeMinutesPerYear }: OutageReport): Accuracy {
  return downtimeRangeMinutesPerYear === null ? byDecisionDiagram : byBounds;
}

const formatMinutes = (amount: number): string => formatDurationMs(amount * 60_000, { digits: 2 });

const availabilities: MetricDefinition<Outages>["substituted"] = (_outages, { report, design }) =>
  report.journeys
    .map(({ id, availability }) => `${journeyName(design, id)} ${formatPercent(availability)}`)
    .join(", ") || "The design has no journeys.";

const rangeEnd = (title: string, end: 0 | 1): MetricDefinition<Outages> => ({
  title,
  unit: "minutes",
  read: ({ downtimeRangeMinutesPerYear: range }) => range?.[end] ?? null,
  formula:
    "For associated components in series: from the product of the lower bounds to the smallest upper bound. Parallel components use the dual.",
  substituted: ({ downtimeRangeMinutesPerYear: range }) =>
    range === null
      ? "The value is exact, so it has no range."
      : `${formatMinutes(range[0])} to ${formatMinutes(range[1])} per year`,
});

export const outageMetrics = {
  availability: {
    title: "availability (outages only)",
    unit: "availability",
    read: ({ availability }) => availability,
    formula: availabilityFormula,
    substituted: availabilities,
  },
  downtimeMinutesPerYear: {
    title: "downtime per year",
    shortTitle: "Downtime/year",
    unit: "minutes",
    digits: 2,
    read: ({ downtimeMinutesPerYear }) => downtimeMinutesPerYear,
    formula: "downtime = (1 − availability) × 365.25 days",
    substituted: ({ downtimeMinutesPerYear, availability }) =>
      `${formatMinutes(downtimeMinutesPerYear)} = ${formatPercent(1 - availability)} of a year`,
  },
  impactMinutesPerYear: {
    title: "time with any impact per year",
    shortTitle: "Any impact/year",
    unit: "minutes",
    digits: 2,
    read: impactMinutesOf,
    formula: "P(an outage fails any requests) × 365.25 days",
    substituted: (outages) => `${formatMinutes(impactMinutesOf(outages))} per year, however few requests fail`,
  },
  "downtimeRange.least": rangeEnd("min downtime per year", 0),
  "downtimeRange.most": rangeEnd("max downtime per year", 1),
  outagesPerYear: {
    title: "outages per year",
    unit: "number",
    digits: 2,
    read: ({ outagesPerYear }) => outagesPerYear,
    formula: "ν = Σ over components of Birnbaum importance × failures per year",
    substituted: (outages) =>
      outages.outagesPerYear === null
        ? "The design is too large to solve exactly."
        : `${formatNumber(outages.outagesPerYear)} per year, totaling ${formatMinutes(impactMinutesOf(outages))}`,
  },
  meanOutageMinutes: {
    title: "mean time to recovery",
    shortTitle: "MTTR",
    unit: "minutes",
    digits: 2,
    read: ({ meanOutageMinutes }) => meanOutageMinutes,
    formula: "MTTR = time with any impact per year / outages per year",
    substituted: (outages) =>
      outages.meanOutageMinutes === null
        ? "The design has no recoverable outages or is too large to solve exactly."
        : `${formatMinutes(outages.meanOutageMinutes)} = ${formatMinutes(impactMinutesOf(outages))} / ${formatNumber(outages.outagesPerYear)}`,
  },
  cutSetCount: {
    title: "minimal cut sets",
    unit: "count",
    read: ({ cutSetCount }) => cutSetCount,
    formula:
      "The minimal sets of components whose combined failure causes an outage, from the decision diagram of minimal solutions",
    substituted: ({ cutSetCount }) =>
      cutSetCount === null
        ? "The design is too large to count its cut sets."
        : `Cut sets: ${formatCount(cutSetCount)}.`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<Outages>>>;

const requestAvailabilityMetric: MetricDefinition<ExplanationContext["report"]["outages"]> = {
  title: "availability of all requests (outages only)",
  unit: "availability",
  read: (outages) => outages.requestAvailability,
  formula: "The mean availability of the journeys, weighted by mean rate",
  substituted: availabilities,
};

/** The design's `outages` reuse a journey's field names for time with any impact, so they need their own labels. */
export const designOutageMetrics = {
  ...outageMetrics,
  availability: {
    ...outageMetrics.availability,
    title: "time with no impact",
    formula: "P(no outage fails any request), from a binary decision diagram of components and their locations",
    substituted: ({ availability, downtimeMinutesPerYear }: Outages) =>
      `${formatPercent(availability)} = 1 − ${formatMinutes(downtimeMinutesPerYear)} / 365.25 days`,
  },
  downtimeMinutesPerYear: outageMetrics.impactMinutesPerYear,
  "downtimeRange.least": rangeEnd("min time with any impact per year", 0),
  "downtimeRange.most": rangeEnd("max time with any impact per year", 1),
  requestAvailability: requestAvailabilityMetric,
} as const;

/** `id` is a journey ID, or null for the whole design. */
export function explainOutages(
  context: ExplanationContext,
  id: string | null,
  name: keyof typeof outageMetrics | "requestAvailability",
): Explanation | null {
  const { outages } = context.report;
  const found = outagesOf(context, id);
  if (found === null) return null;
  const family = {
    name: id === null ? "All journeys" : journeyName(context.design, id),
    values: found.cutSets.slice(0, 5).map((cutSet) => ({
      symbol: "P",
      meaning: formatCutSetName(cutSet, context),
      value: formatPercent(cutSet.probability),
    })),
    exactness: outageExactness(found),
  };
  if (id === null || name === "requestAvailability")
    return buildExplanation<typeof outages>(context, designOutageMetrics[name], { ...family, row: outages });
  return buildExplanation<Outages>(context, outageMetrics[name], { ...family, row: found });
}

type CutSet = CutSetReport & { readonly outages: Outages };

export const cutSetMetrics = {
  probability: {
    title: "probability",
    unit: "share",
    digits: 2,
    read: ({ probability }) => probability,
    formula: "P = Π q over the set's independent failure causes",
    substituted: (cutSet, context) =>
      `${formatPercent(cutSet.probability)} = ${failureSymbols(cutSet, context)
        .map(({ value }) => value)
        .join(" × ")}`,
  },
  failedFraction: {
    title: "failed requests",
    unit: "share",
    digits: 2,
    read: ({ failedFraction }) => failedFraction ?? null,
    formula: "The fraction of the journey's requests that need the set, given their routes, cache misses, and shards",
    substituted: ({ failedFraction }) => `${formatPercent(failedFraction)} of requests fail while the set is down`,
  },
  shareOfDowntime: {
    title: "percentage of downtime",
    unit: "share",
    digits: 2,
    read: ({ shareOfDowntime }) => shareOfDowntime,
    formula: ({ failedFraction }) =>
      `P(the set is down) ${failedFraction === undefined ? "/ P(any impact)" : "× the fraction of requests that fail / (1 − availability)"}. Percentages overlap if several sets are down at the same time.`,
    substituted: ({ shareOfDowntime, probability, failedFraction, outages }) =>
      `${formatPercent(shareOfDowntime)} = ${formatPercent(probability)}${failedFraction === undefined ? "" : ` × ${formatPercent(failedFraction)}`} / ${formatPercent(1 - outages.availability)}`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<CutSet>>>;

/** Explains a combination of failures that causes an outage (a cut set), identified by its index in the report. */
export function explainCutSet(
  context: ExplanationContext,
  id: string | null,
  index: number,
  name: keyof typeof cutSetMetrics,
): Explanation | null {
  const outages = outagesOf(context, id);
  const cutSet = outages?.cutSets[index];
  if (outages === null || cutSet === undefined) return null;
  const metric: MetricDefinition<CutSet> = cutSetMetrics[name];
  return buildExplanation(context, metric, {
    row: { ...cutSet, outages },
    name: formatCutSetName(cutSet, context),
    values: failureSymbols(cutSet, context),
    exactness: byDecisionDiagram,
  });
}

function formatCutSetName({ nodes, awaitingCopy }: CutSetReport, context: ExplanationContext): string {
  const names = nodeNames(context.design, nodes).join(" and ");
  const together = nodes.length > 1 ? " together" : "";
  return `${names} down${together}${awaitingCopy.length === 0 ? "" : ", until failover completes"}`;
}

/**
 * Returns the unavailability of each cause of an outage. For nodes awaiting failover, it's the outage probability
 * divided by the other factors.
 */
function failureSymbols({ nodes, awaitingCopy, copies = [], probability }: CutSetReport, context: ExplanationContext) {
  const failing = [
    ...nodes
      .filter((node) => !awaitingCopy.includes(node) && !copies.some((group) => group.nodes.includes(node)))
      .map((node) => ({
        meaning: `${nodeName(context.design, node)} is down`,
        unavailability: 1 - (itemById(context.report.nodes, node)?.availability ?? zoneAvailability),
      })),
    ...copies.map(({ nodes: ids, probability: unavailability }) => ({
      meaning:
        ids.length > 1
          ? `${describeCommonCause(context.design, ids)}: their smallest common-cause unavailability`
          : `${nodeName(context.design, ids[0] ?? "")} fails independently`,
      unavailability,
    })),
  ];
  const failoverProbability =
    probability / failing.reduce((product, { unavailability }) => product * unavailability, 1);
  return [
    ...failing.map(({ meaning, unavailability }) => ({ symbol: "q", meaning, value: formatPercent(unavailability) })),
    ...(awaitingCopy.length === 0
      ? []
      : [
          {
            symbol: "q",
            meaning: `${nodeNames(context.design, awaitingCopy).join(" and ")}: down, with failover in progress`,
            value: formatPercent(failoverProbability),
          },
        ]),
  ];
}

function outagesOf({ report }: ExplanationContext, id: string | null): Outages | null {
  return id === null ? report.outages : (itemById(report.journeys, id) ?? null);
}
