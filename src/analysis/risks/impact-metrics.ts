import { rejectedFractionOf } from "#src/core/component-api/rules/node-queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { ImpactMetricId } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import {
  formatDays,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { onTimeRatioOf } from "./exceeded-limit.ts";

export interface ImpactMetric {
  readonly name: string;
  /** Set if a sentence needs "the" before the name. */
  readonly hasArticle?: true;
  readonly isHigherBetter?: true;
  readonly format: (value: number) => string;
  /** Values by component, connection, or journey ID. Infinity means unbounded. */
  readonly read: (report: AnalysisReport, risk: Risk) => readonly (readonly [id: string, value: number])[];
}

const unbounded = Number.POSITIVE_INFINITY;
const componentsOf = ({ nodes }: AnalysisReport, risk: Risk) =>
  nodes.filter(({ id }) => risk.nodes.includes(ownerId(id)));

const downtime: ImpactMetric = {
  name: "downtime",
  format: (fraction) => `${formatDurationMs(fraction * 365.25 * 86_400_000)} per year`,
  // An async component doesn't affect journey availability, so also count its own downtime.
  read: (report, risk) => [
    ...report.journeys.map(({ id, availability }) => [`journey ${id}`, 1 - availability] as const),
    ...componentsOf(report, risk).map(({ id, availability }) => [id, 1 - availability] as const),
  ],
};

const utilization: ImpactMetric = {
  name: "utilization",
  format: formatUtilization,
  read: (report, risk) => componentsOf(report, risk).map(({ id, demandUtilization }) => [id, demandUtilization]),
};

const rejectionRate: ImpactMetric = {
  name: "rejection rate",
  hasArticle: true,
  format: formatPercent,
  read: (report, risk) => componentsOf(report, risk).map((node) => [node.id, rejectedFractionOf(node)]),
};

const failedRequests: ImpactMetric = {
  name: "error rate",
  hasArticle: true,
  format: formatPercent,
  read: ({ journeys }) => journeys.map((journey) => [journey.id, 1 - onTimeRatioOf(journey)]),
};

const retryStormOnset: ImpactMetric = {
  name: "load at which a retry storm can start",
  hasArticle: true,
  isHigherBetter: true,
  format: (load) => (load === unbounded ? "none" : formatMultiple(load)),
  read: (report, risk) =>
    componentsOf(report, risk).map(({ id, retrySafeUpToLoad }) => [id, retrySafeUpToLoad ?? unbounded]),
};

const latency: ImpactMetric = {
  name: "mean latency",
  format: (ms) => (ms === unbounded ? "unbounded" : formatDurationMs(ms)),
  read: ({ journeys }) => journeys.map(({ id, latencyMs }) => [id, latencyMs.mean ?? unbounded]),
};

const poolUtilization: ImpactMetric = {
  name: "pool utilization",
  format: formatUtilization,
  read: ({ edges }, risk) =>
    edges.flatMap(({ id, connections }) =>
      connections === null || !risk.edges.includes(id) ? [] : [[id, connections.demandUtilization] as const],
    ),
};

const dataLoss: ImpactMetric = {
  name: "data loss window",
  hasArticle: true,
  format: (ms) => (ms === unbounded ? "unbounded" : formatDurationMs(ms)),
  read: ({ data }, risk) =>
    data.stores.flatMap(({ node, allLost }) =>
      risk.nodes.includes(node) ? [[node, allLost?.lossMs ?? unbounded] as const] : [],
    ),
};

const diskLifetime: ImpactMetric = {
  name: "time until the disk is 80% full",
  hasArticle: true,
  isHigherBetter: true,
  format: (days) => (days === unbounded ? "never" : formatDays(days)),
  read: ({ data }, risk) =>
    risk.nodes.map((id) => [
      id,
      data.growth.limits.find(({ node, resource }) => node === id && resource === "disk")?.warnAfterDays ?? unbounded,
    ]),
};

const cost: ImpactMetric = {
  name: "cost",
  format: (dollars) => `${formatMoney(dollars)}/month`,
  read: (report, risk) => componentsOf(report, risk).map(({ id, monthlyCost }) => [id, monthlyCost ?? 0]),
};

const metrics: Readonly<Record<ImpactMetricId, ImpactMetric>> = {
  downtime,
  utilization,
  rejections: rejectionRate,
  errors: failedRequests,
  "retry-storm-onset": retryStormOnset,
  latency,
  "pool-utilization": poolUtilization,
  "data-loss": dataLoss,
  "disk-lifetime": diskLifetime,
  cost,
};

/** Returns the metric that a fix for this risk must improve, or undefined for a transient risk. */
export function impactMetricOf({ metric }: Risk): ImpactMetric | undefined {
  return metric && metrics[metric];
}
