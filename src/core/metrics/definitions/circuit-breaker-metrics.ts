import type { BreakerSettings } from "#src/core/design/circuit-breaker.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import type { CircuitBreakerReport } from "#src/core/results/traffic-control-reports.ts";
import { formatDurationMs, formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";
import { breakerAssumptions, edgeAssumptions } from "./edge-assumptions.ts";
import { findReportedEdge } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, type MetricDefinition, trafficEquations } from "./metric-definition.ts";

interface Breaker extends CircuitBreakerReport {
  /** The rate of attempts that the breaker allows. */
  readonly callsPerSecond: number;
  /** Attempts per rejected call. Its retries are rejected too, because the breaker is still open. */
  readonly attempts: number;
}

const rejectedCallRate = ({ rejectedPerSecond, attempts }: Breaker): number => rejectedPerSecond / attempts;
const offeredCallRate = (breaker: Breaker): number =>
  breaker.refusedShare > 0 ? rejectedCallRate(breaker) / breaker.refusedShare : 0;
const describeClosedTime = ({ meanClosedMs }: Breaker): string =>
  meanClosedMs === null
    ? "The breaker flaps: it opens at full traffic and stays closed at less, so it has no single closed time."
    : `the breaker stays closed for ${formatDurationMs(meanClosedMs)} on average`;
const unlessNeverOpens =
  (describe: (breaker: Breaker) => string): ((breaker: Breaker) => string) =>
  (breaker) =>
    breaker.refusedShare === 0
      ? "The breaker never opens because the error rate stays below its threshold."
      : describe(breaker);

export const circuitBreakerMetrics = {
  refusedShare: {
    title: "circuit breaker rejection rate",
    shortTitle: "Rejected",
    unit: "share",
    read: ({ refusedShare }) => refusedShare,
    formula:
      "1 − (λC + k/s) / λ(C + (O + H)/s), where C, O, and H are the closed, open, and half-open times, and k/s probes run until a round succeeds",
    substituted: unlessNeverOpens(
      (breaker) =>
        `${formatPercent(breaker.refusedShare)} = ${formatRate(rejectedCallRate(breaker))} / ${formatRate(offeredCallRate(breaker))} of calls${breaker.meanClosedMs === null ? "." : ";"} ${describeClosedTime(breaker)}`,
    ),
  },
  rejectedPerSecond: {
    title: "attempts rejected by the circuit breaker",
    shortTitle: "Rejected attempts",
    unit: "rate",
    read: ({ rejectedPerSecond }) => rejectedPerSecond,
    formula: "calls · rejection rate · (r + 1), counting every attempt of a rejected call",
    substituted: unlessNeverOpens(
      (breaker) =>
        `${formatRate(breaker.rejectedPerSecond)} = ${formatRate(offeredCallRate(breaker))} × ${formatPercent(breaker.refusedShare)} × ${formatNumber(breaker.attempts)}`,
    ),
  },
  failureRatio: {
    title: "error rate of allowed calls",
    shortTitle: "Error rate",
    unit: "share",
    read: ({ failureRatio }) => failureRatio,
    formula: "f = P(the call fails, is rejected, or times out)",
    substituted: ({ failureRatio, callsPerSecond }) =>
      `${formatPercent(failureRatio)} of ${formatRate(callsPerSecond)}`,
    exactness: ({ failureRatio, exactness }) => (failureRatio === 0 ? trafficEquations : exactness),
  },
  meanClosedMs: {
    title: "mean time until the circuit breaker opens",
    shortTitle: "Time closed",
    unit: "time",
    read: ({ meanClosedMs }) => meanClosedMs,
    formula:
      "C = mean time from a counter reset until the breaker observes enough failures, consecutively or within the window",
    substituted: (breaker) =>
      breaker.meanClosedMs === null
        ? unlessNeverOpens(describeClosedTime)(breaker)
        : `${describeClosedTime(breaker)}, with f = ${formatPercent(breaker.failureRatio)}`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<Breaker>>>;

export function explainCircuitBreaker(
  context: ExplanationContext,
  id: string,
  name: keyof typeof circuitBreakerMetrics,
): Explanation | null {
  const connection = findReportedEdge(context, id);
  if (connection === null || connection.report.circuitBreaker === null) return null;
  const { edge, report } = connection;
  const attempts = (edgeSettingsOf(edge).retries ?? 0) + 1;
  const { callsPerSecond } = report;
  const breaker: Breaker = { ...connection.report.circuitBreaker, callsPerSecond, attempts };
  return buildExplanation<Breaker>(context, circuitBreakerMetrics[name], {
    row: breaker,
    name: connection.name,
    values: [
      { symbol: "λ′", meaning: "allowed attempts", value: formatRate(callsPerSecond) },
      { symbol: "r + 1", meaning: "attempts per rejected call", value: formatNumber(attempts) },
      { symbol: "f", meaning: "error rate of allowed attempts", value: formatPercent(breaker.failureRatio) },
      {
        symbol: "C",
        meaning: "mean time closed",
        value:
          breaker.meanClosedMs === null && breaker.refusedShare === 0
            ? "never opens"
            : formatDurationMs(breaker.meanClosedMs),
      },
    ],
    assume: () => [
      ...breakerAssumptions(edge, breakerOfSource(context, edge.source)),
      ...edgeAssumptions(edge, ["timeoutMs", "retries"]),
    ],
    exactness: breaker.exactness,
  });
}

/** Returns the circuit breaker that a node's type applies to all outgoing edges. */
function breakerOfSource({ design, catalog }: ExplanationContext, nodeId: string): BreakerSettings | undefined {
  const node = design.nodes.get(nodeId);
  return node === undefined ? undefined : catalog.get(node.kind)?.edges(node.settings ?? {}).outgoingBreaker;
}
