import { formatCount, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { hangMinutesPerYear, minutesAboveLoad } from "../failure-impact.ts";
import type { FailureRule, Finding } from "../failure-rule.ts";
import type { CallFacts } from "../rule-facts.ts";

/** Pool utilization above which the wait for a connection rises sharply. */
const poolWarningUtilization = 0.8;

interface LimitedStore {
  readonly instances: number;
  /** Omitted if the component type has no connection limit. */
  readonly maxConnections?: number | null;
}

export const poolExhaustedRule: FailureRule<LimitedStore> = {
  id: "database.pool-exhausted",
  title: "Connection pool exhaustion",
  waitsForReview: true,
  firesWhen: "A pool averages over 80% utilization, or all client pools together exceed the server's connection limit.",
  source: "Little 1961: connections in use = call rate × time per call.",
  supersedes: ["edge.connections-above-safe-line"],
  check({ node, settings }) {
    const pooled = node.callers.filter(({ connections }) => connections !== null);
    if (pooled.length === 0) return null;
    const limit = settings.maxConnections;
    const totalConnections = pooled.reduce((sum, call) => sum + maxPoolConnections(call), 0);
    const findings = pooled.flatMap((call) => busyPoolFinding(call) ?? []);
    if (limit !== undefined && limit !== null && totalConnections > limit) {
      findings.push({
        title: `Client pools exceed the connection limit of ${node.name}`,
        // Connections exceed the limit only while the pools are full, during traffic spikes and database stalls.
        budgetImpact: {
          lost: 1 - limit / totalConnections,
          minutesPerYear: minutesAboveLoad(1.4) + hangMinutesPerYear,
        },
        edges: pooled.map(({ id }) => id),
        evidence: { clientConnections: totalConnections, maxConnections: limit },
        impact: `Clients can open ${formatCount(totalConnections)} connections${pooled.some(scalesOut) ? " at their max instance count" : ""}, but the limit is ${formatCount(limit)}. Under load, ${formatPercent(1 - limit / totalConnections)} of connections are rejected, and their calls fail.`,
        detection: `More than ${formatCount(Math.floor(limit * poolWarningUtilization))} connections to ${node.name}.`,
        response: "Do a rolling restart of the clients with smaller pools.",
        prevention: `Limit the pools to ${formatCount(limit)} connections in total, or put a connection pooler in front of ${node.name}.`,
      });
    }
    if (findings.length === 0 && limit === null) return { needs: ["maxConnections"] };
    return findings;
  },
};

/** Returns the total pool size at the caller's max instance count. Each instance has a separate pool. */
function maxPoolConnections({ from, connections }: CallFacts): number {
  const instances = from.metrics.instances ?? 1;
  return ((connections?.size ?? 0) * Number(from.settings["maxInstances"] ?? instances)) / instances;
}

function scalesOut(call: CallFacts): boolean {
  return maxPoolConnections(call) > (call.connections?.size ?? 0);
}

function busyPoolFinding({ id, from, to, connections }: CallFacts): Finding | null {
  if (connections === null || connections.saturated || connections.utilization <= poolWarningUtilization) return null;
  const { size, utilization, waitMs } = connections;
  const perInstance = Math.ceil((size * utilization) / 0.7 / (from.metrics.instances ?? 1));
  return {
    title: `The connection pool from ${from.name} to ${to.name} is nearly exhausted`,
    nodes: [from.id],
    edges: [id],
    budgetImpact: { lost: 1, minutesPerYear: minutesAboveLoad(1 / utilization) },
    evidence: { connectionsInUse: size * utilization, poolSize: size, waitMsMean: waitMs.mean, waitMsP99: waitMs.p99 },
    impact: `On average, ${formatCount(size * utilization)} of ${formatCount(size)} connections are in use. The wait for a connection averages ${formatDurationMs(waitMs.mean)}, with a p99 of ${formatDurationMs(waitMs.p99)}.`,
    detection: `More than ${formatCount(Math.floor(size * poolWarningUtilization))} connections in use for five minutes.`,
    response: "Release connections sooner. Don't do other work while a connection is checked out.",
    prevention: `Use ${formatCount(Math.ceil((size * utilization) / 0.7))} connections to stay below ${formatPercent(0.7)} utilization, if ${to.name} can accept them.`,
    fix: {
      title: `Allow ${formatCount(perInstance)} connections per instance`,
      edit: { edgeSettings: { [id]: { connectionPool: perInstance } } },
    },
  };
}
