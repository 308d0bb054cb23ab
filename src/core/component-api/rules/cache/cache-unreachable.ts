import { formatDurationMs } from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { degrades, fails, failureMinutesPerYear } from "../failure-impact.ts";
import type { FailureRule, Finding } from "../failure-rule.ts";
import { roundUpToNice } from "../fixes.ts";
import { findTightestSlo, isActiveSyncCall, isMet, latencySlosOf } from "../node-queries.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";
import { edgeFix, withVerb } from "../rule-helpers.ts";
import type { CacheReliabilitySettings } from "./cache-down.ts";

export const cacheUnreachableRule: FailureRule<CacheReliabilitySettings> = {
  id: "cache.partition",
  category: "hang",
  harm: "degradation",
  readsTotals: true,
  title: "Unreachable cache",
  firesWhen: "A cache call has no timeout, or waiting for the timeout would exceed a latency SLO.",
  source: "Nygard 2018, Release It!: integration points and timeouts.",
  check({ node, settings, design }) {
    // Skip clients, CDNs, and load balancers, because they have built-in timeouts. DNS makes no call.
    const calls = node.callers
      .filter(isActiveSyncCall)
      .filter(({ from }) => from.role !== "source" && !["cdn", "dns", "load-balancer"].includes(from.kind));
    // If the design sets no timeouts at all, a single design-wide finding covers every call.
    if (calls.some(({ timeoutMs }) => timeoutMs === null) && !design.isSetOnAnyEdge("timeoutMs")) return null;
    const minutesPerYear = failureMinutesPerYear(settings.mtbfHours, settings.mttrMinutes);
    return calls.flatMap((call) =>
      call.timeoutMs === null
        ? [noTimeoutFinding(node, call, minutesPerYear)]
        : (missedSloFinding(node, call, call.timeoutMs, minutesPerYear) ?? []),
    );
  },
};

const prevention = "Set a timeout slightly above the slowest normal response, and add a circuit breaker.";

/** The shortest timeout to suggest (an estimate). A shorter one would abort calls that must open a connection first. */
const minTimeoutMs = 50;

function noTimeoutFinding(node: NodeFacts, { id, from, networkMs }: CallFacts, minutesPerYear: number): Finding {
  const normalP99Ms = (node.metrics.residenceMs.p99 ?? 0) + networkMs;
  const timeoutMs = Math.max(minTimeoutMs, roundUpToNice(2 * normalP99Ms));
  return {
    topic: "timeouts",
    harm: "hygiene",
    title: `${from.name} has no timeout for ${node.name}`,
    nodes: [from],
    edges: [id],
    budgetImpact: fails(minutesPerYear),
    evidence: { timeoutMs: null, usualMsP99: normalP99Ms },
    impact: `If ${node.name} is unreachable, requests hang for minutes until the OS closes the connection. Its normal p99 latency is ${formatDurationMs(normalP99Ms)}.`,
    detection: `Calls to ${node.name} slower than ${formatDurationMs(timeoutMs)}.`,
    response: `Bypass ${node.name} in ${from.name}.`,
    prevention,
    fix: edgeFix(`Set a timeout of ${formatDurationMs(timeoutMs)}`, [id], { timeoutMs }),
  };
}

/** Returns a finding for the journey that the timeout pushes furthest past its latency SLO. */
function missedSloFinding(
  node: NodeFacts,
  { id, from, retries }: CallFacts,
  timeoutMs: number,
  minutesPerYear: number,
): Finding | null {
  const blockedMs = timeoutMs * (retries + 1);
  const worst = findTightestSlo(
    latencySlosOf(node.visits).filter(isMet),
    ({ actualMs }) => Number(actualMs) + blockedMs,
  );
  if (!worst?.isMissed) return null;
  const { journey, ms, percentile, afterMs: degradedMs } = worst;
  return {
    title: `${withVerb(journey, "misses its", "miss their")} latency SLO if calls from ${from.name} to ${node.name} time out`,
    nodes: [from],
    edges: [id],
    budgetImpact: degrades(minutesPerYear),
    evidence: { timeoutMs, attempts: retries + 1, latencyWithoutAnswerMs: degradedMs, targetMs: ms },
    impact: `If the cache doesn't respond, each request waits ${formatDurationMs(blockedMs)}. The p${percentile} latency of ${journey.name} rises to about ${formatLatency(degradedMs, [{ ms }])}, above the SLO of ${formatDurationMs(ms)}.`,
    detection: `Timeouts on calls to ${node.name}.`,
    response: `Bypass ${node.name} in ${from.name}.`,
    prevention,
  };
}
