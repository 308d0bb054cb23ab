import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { maxBy, maxOf } from "#src/core/util/collections.ts";
import { formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { describeUtilizationRise, listNodes, mostLoadedOf } from "../format-what-if.ts";
import { isWorse } from "../outcome-change.ts";
import { isFromBroker, listCallers, type OutageFacts } from "./outage-facts.ts";

export function describeDetection(facts: OutageFacts): string {
  return [
    describeDetector(facts),
    ...new Set(facts.risks.map(({ detection }) => detection)),
    describeAlert(facts),
  ].join(" ");
}

interface FailureDetector {
  /** The subject of a sentence, such as "Health checks from Gateway." */
  readonly subject: string;
  /** The worst-case detection time, such as "within 10 s." */
  readonly when: string;
  /** The setting whose default gives that time. Null if the user set it. */
  readonly assumed: string | null;
}

export function findDetector(facts: OutageFacts): FailureDetector | null {
  const { failover, calls, name, node } = facts;
  const formatWhen = (ms: number): string => (ms === 0 ? "immediately" : `within ${formatDurationMs(ms)}`);
  if (failover !== null) {
    const assumed = node.settings?.["failureDetectionMs"] === undefined ? "failure detection time" : null;
    return { subject: `The replicas of ${name}`, when: formatWhen(failover.detectionMs), assumed };
  }
  const checks = calls.filter(({ detectionMs }) => detectionMs !== null);
  if (checks.length === 0) return null;
  return {
    subject: `Health checks from ${listCallers(facts, (call) => checks.includes(call))}`,
    when: formatWhen(maxOf(checks, ({ detectionMs }) => Number(detectionMs))),
    assumed: checks.every(({ isDetectionSet }) => isDetectionSet) ? null : "health check interval",
  };
}

function describeDetector(facts: OutageFacts): string {
  const detector = findDetector(facts);
  if (detector !== null) return `${detector.subject} detect the failure ${detector.when}.`;
  if (facts.consequence.verdict === "fine" || facts.calls.length === 0) return "It has no health check.";
  return facts.calls.every(isFromBroker)
    ? `It has no health check, so the first symptom is a backlog in ${listCallers(facts, isFromBroker)}.`
    : `It has no health check, so ${listCallers(facts, (call) => !isFromBroker(call))} can detect the failure only through failed calls.`;
}

/** Error rate increase for the suggested alert. If half of the outage's increase is lower, that's used instead. */
const defaultAlertRate = 0.01;
/** Error rates below this value are too small to measure. */
const minMeasurableRate = 1e-5;

function describeAlert({ consequence, design, name }: OutageFacts): string {
  const { journeys, interruption, backlogs, fallbacks, goneWithout, dropped } = consequence;
  const affected = [...journeys, ...(interruption?.journeys ?? [])].filter(isWorse);
  const worst = maxBy(affected, ({ before, after }) => sharesOf(after).failed - sharesOf(before).failed);
  if (worst !== undefined) {
    const journey = journeyPhrase(design, worst.id);
    const usual = sharesOf(worst.before).failed;
    const during = sharesOf(worst.after).failed;
    if (during - usual < minMeasurableRate) return `Alert on the latency of ${journey}, which keeps growing.`;
    const threshold = formatShare(usual + Math.min(defaultAlertRate, (during - usual) / 2));
    const normally = formatShare(usual < minMeasurableRate ? 0 : usual);
    return `Alert if the error rate of ${journey} exceeds ${threshold}. It's ${normally} normally and ${formatShare(during)} during the outage.`;
  }
  for (const { id, missedTargets } of journeys)
    for (const { percentile, ms } of missedTargets)
      return `Alert if the p${percentile} latency of ${journeyPhrase(design, id)} exceeds ${formatDurationMs(ms)}.`;
  const growth = backlogs.map(
    ({ node, growthPerSecond }) => `${formatRateOf(growthPerSecond, "messages")} for ${nodeName(design, node)}`,
  );
  if (growth.length > 0) return `Alert on backlog growth: ${joinWithAnd(growth)}.`;
  // The Respond step gives the rates.
  if (fallbacks.length > 0) return `Alert on fallback traffic to ${listNodes(design, fallbacks)}.`;
  const skipped = listNodes(design, [...goneWithout, ...dropped]);
  if (skipped) return `No requests fail, so alert on failed calls to ${skipped}.`;
  const mostLoaded = mostLoadedOf(consequence);
  return mostLoaded === undefined
    ? `Users aren't affected, so only the health status of ${name} shows the outage.`
    : `Users aren't affected, but the ${describeUtilizationRise(design, mostLoaded)}.`;
}
