import type { EdgeReport, EdgeResourceReport } from "#src/core/results/analysis-report.ts";
import { byDefinition, metricsOf, utilizationLaw } from "./metric-definition.ts";

/** An edge's connection pool or network link, modeled as a resource that calls occupy. */
interface ResourceUsage extends EdgeResourceReport {
  readonly name: EdgeResource;
  /** The number of connections, or 1 for a link. */
  readonly size: number;
  /** The time that one call occupies the resource. Null if there are no calls. */
  readonly timeMs: number | null;
}

type EdgeResource = "connections" | "link";

const resourceLabels = { connections: "connection pool", link: "link" } as const;

/**
 * A call occupies a connection until the callee responds, so pool utilization is only as accurate as the callee's
 * model.
 */
const utilizationExactness = ({ name, exactness }: ResourceUsage) => (name === "link" ? utilizationLaw : exactness);

const queueDelayFormula =
  "The time that a call waits for a free connection or link, given the utilization and the time that each call occupies it";

export const edgeResourceMetrics = metricsOf<ResourceUsage>()({
  /** Applies only to connection pools. */
  size: {
    title: "connections",
    shortTitle: "Total",
    unit: "count",
    formula: "pool size × active caller instances",
    exactness: byDefinition,
  },
  /** Applies only to links. */
  transmissionMs: {
    title: "transmission time",
    shortTitle: "Per call",
    unit: "time",
    read: ({ timeMs }) => timeMs,
    formula: "payload size / bandwidth, for both directions combined",
    exactness: byDefinition,
  },
  utilization: {
    title: ({ name }) => `${resourceLabels[name]} utilization`,
    shortTitle: "Utilization",
    unit: "utilization",
    read: ({ demandUtilization }) => demandUtilization,
    replacement: ({ state }) => (state === "blocked" ? "Blocked" : null),
    formula: "demand / capacity",
    exactness: utilizationExactness,
  },
  capacityPerSecond: {
    title: ({ name }) => `${resourceLabels[name]} capacity`,
    shortTitle: "Capacity",
    unit: "rate",
    formula: ({ name }) =>
      name === "link"
        ? "1 / transmission time per call"
        : "connections / the time that a call occupies one: network time + transmission time + callee latency",
    exactness: utilizationExactness,
  },
  "waitMs.mean": {
    unit: "queueDelay",
    formula: queueDelayFormula,
    title: ({ name }) => `mean ${resourceLabels[name]} queueing delay`,
    shortTitle: "Queueing (mean)",
    read: ({ waitMs }) => waitMs.mean,
  },
  "waitMs.p99": {
    unit: "queueDelay",
    formula: queueDelayFormula,
    title: ({ name }) => `p99 ${resourceLabels[name]} queueing delay`,
    shortTitle: "Queueing (p99)",
    read: ({ waitMs }) => waitMs.p99,
  },
  queueLength: {
    title: ({ name }) => `${resourceLabels[name]} queue length`,
    shortTitle: "Queue length",
    unit: "number",
    formula: "call rate × mean queueing delay (Little's law)",
  },
  backlogGrowthPerSecond: {
    title: ({ name }) => `${resourceLabels[name]} backlog growth`,
    shortTitle: "Backlog growth",
    unit: "rate",
    formula: "call rate − capacity, or 0 below capacity",
    exactness: utilizationLaw,
  },
});

export function edgeResourceUsage({ connections, link }: EdgeReport, name: EdgeResource): ResourceUsage | null {
  if (name === "link") return link === null ? null : { ...link, name, size: 1, timeMs: link.transmissionMs };
  if (connections === null) return null;
  const { size, capacityPerSecond } = connections;
  const timeMs = capacityPerSecond === null ? null : (size * 1000) / capacityPerSecond;
  return { ...connections, name, timeMs };
}
