import { withEdgeHealthCheck } from "#src/core/component-api/health-checks.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatShortList } from "../format-what-if.ts";
import { callersOf, type OutageFacts, settingsOf } from "./outage-facts.ts";

export function describeDetection(facts: OutageFacts): string {
  return [
    describeDetector(facts),
    ...new Set(facts.risks.map(({ detection }) => detection)),
    describeAlert(facts),
  ].join(" ");
}

/** The mechanism that detects an outage, and its worst-case detection time. */
export interface FailureDetector {
  readonly by: "copies" | "health-checks";
  readonly names: readonly string[];
  readonly withinMs: number;
  /** False if the detection time is a default. */
  readonly isConfigured: boolean;
}

export function findDetector({ failover, calls, catalog, name, node }: OutageFacts): FailureDetector | null {
  if (failover !== null) {
    const isConfigured = node.settings?.["failureDetectionMs"] !== undefined;
    return { by: "copies", names: [name], withinMs: failover.detectionMs, isConfigured };
  }
  const times = new Map<string, number>();
  let isConfigured = true;
  for (const { from, edge } of calls) {
    const kind = catalog.get(from.kind);
    const ms = kind?.detectionMs(withEdgeHealthCheck(kind, settingsOf(from), edge)) ?? null;
    if (ms === null) continue;
    times.set(from.name ?? from.id, ms);
    const settings = { ...from.settings, ...edge.settings };
    isConfigured &&= (settings["healthCheckIntervalMs"] ?? settings["sessionTimeoutMs"]) !== undefined;
  }
  return times.size === 0
    ? null
    : { by: "health-checks", names: [...times.keys()], withinMs: Math.max(...times.values()), isConfigured };
}

function describeDetector(facts: OutageFacts): string {
  const detector = findDetector(facts);
  if (detector !== null) {
    const when = detector.withinMs === 0 ? "immediately" : `within ${formatDurationMs(detector.withinMs)}`;
    return detector.by === "copies"
      ? `The replicas of ${facts.name} detect the failure ${when}.`
      : `Health checks from ${formatShortList(detector.names)} detect the failure ${when}.`;
  }
  const brokers = callersOf(facts, "broker");
  const callers = callersOf(facts).filter((name) => !brokers.includes(name));
  const unchecked = "It has no health check";
  if (facts.consequence.verdict === "fine") return `${unchecked}.`;
  if (callers.length > 0)
    return `${unchecked}, so ${formatShortList(callers)} can detect the failure only through failed calls.`;
  return brokers.length > 0
    ? `${unchecked}, so the first symptom is a backlog in ${formatShortList(brokers)}.`
    : `${unchecked}.`;
}

/** Error rate increase for the suggested alert. If half of the outage's increase is lower, that's used instead. */
const defaultAlertRate = 0.01;
/** Error rates below this value are too small to measure. */
const minMeasurableRate = 1e-6;

function describeAlert({ consequence, design, report, name }: OutageFacts): string {
  const { journeys, interruption, backlogs, fallbacks, moreLoaded, saturated } = consequence;
  const worst = maxBy(
    [...journeys, ...(interruption?.journeys ?? [])].filter(({ failedPerSecond }) => failedPerSecond > 0),
    (item) => item.failedPerSecond / item.offeredPerSecond,
  );
  if (worst !== undefined) {
    const errorRate = itemById(report.journeys, worst.id)?.errorRate ?? 0;
    const baselineRate = errorRate < minMeasurableRate ? 0 : errorRate;
    const increase = worst.failedPerSecond / worst.offeredPerSecond;
    const threshold = baselineRate + Math.min(defaultAlertRate, increase / 2);
    return `Alert if the ${journeyName(design, worst.id)} error rate exceeds ${formatPercent(threshold, { digits: 2 })}. It's ${formatPercent(baselineRate)} normally and ${formatPercent(Math.min(1, baselineRate + increase))} during the outage.`;
  }
  const missed = journeys.flatMap(({ id, missedTargets }) => missedTargets.map((target) => ({ id, ...target })))[0];
  if (missed !== undefined)
    return `Alert if the p${missed.percentile} latency of ${journeyName(design, missed.id)} exceeds ${formatDurationMs(missed.ms)}.`;
  if (backlogs.length > 0) {
    const rates = backlogs.map(
      ({ node, growthPerSecond }) => `${formatRateOf(growthPerSecond, "messages")} for ${nodeName(design, node)}`,
    );
    return `Alert on backlog growth: ${joinWithAnd(rates)}.`;
  }
  if (fallbacks.length > 0) {
    const rates = fallbacks.map(
      ({ node, callsPerSecond }) => `${formatRateOf(callsPerSecond)} more to ${nodeName(design, node)}`,
    );
    return `Alert on fallback traffic: ${joinWithAnd(rates)}.`;
  }
  const skipped = [...consequence.goneWithout, ...consequence.dropped].map(({ node }) => nodeName(design, node));
  if (skipped.length > 0) return `No requests fail, so alert on failed calls to ${joinWithAnd(skipped)}.`;
  const [mostLoaded] = [...moreLoaded].filter(
    ({ node }) => !saturated.some((saturatedNode) => saturatedNode.node === node),
  );
  return mostLoaded === undefined
    ? `Users aren't affected, so only the health status of ${name} shows the outage.`
    : `Users aren't affected, but the utilization of ${nodeName(design, mostLoaded.node)} rises from ${formatUtilization(mostLoaded.utilizationBefore)} to ${formatUtilization(mostLoaded.utilizationAfter)}.`;
}
