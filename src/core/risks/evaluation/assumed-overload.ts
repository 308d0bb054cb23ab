import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { scenarioRule } from "#src/core/design/guesses.ts";
import { describePeakBacklog } from "#src/core/metrics/text/utilization-text.ts";
import { isHeldBack } from "#src/core/results/loads-report.ts";
import { formatCount, formatNumber, formatPercent, formatRoughDuration } from "#src/core/util/format.ts";
import type { Assumption } from "./severity.ts";

type RiskText = Pick<Finding, "title" | "impact" | "prevention">;

const formatRequests = (perSecond: number): string => `${formatNumber(perSecond)} req/s`;

/** Rewords an overload finding so that it names the assumption that it depends on. */
export function describeAssumedOverload(finding: RiskText, assumption: Assumption): RiskText {
  const { component } = assumption;
  const { name, metrics } = component;
  const offered = formatRequests(metrics.demandPerSecond);
  const instances = metrics.instances ?? 1;
  const capacity = metrics.capacityPerSecond ?? 0;
  const confirm = (settingName: string): string =>
    `Set or confirm its ${settingName}. If the value is correct: ${finding.prevention}`;
  switch (assumption.type) {
    case "capacity":
      return {
        title: `${name} may be overloaded`,
        impact: `Can ${instances === 1 ? "one" : `${formatCount(instances)} instances of`} ${name} handle ${offered}? ${formatAssumedCapacity(component, capacity / instances)} ${formatExcess(component)}`,
        prevention: confirm("capacity"),
      };
    case "cannot-scale":
      return {
        title: `${name} gets ${offered}; ${instances === 1 ? "a typical instance handles" : `${formatCount(instances)} typical instances handle`} ${formatNumber(capacity)}`,
        impact: `Set its capacity${component.role === "store" ? ", or add replicas or shards" : ""}. ${formatExcess(component)}`,
        prevention: confirm("capacity"),
      };
    case "quota":
      return {
        title: `${name} gets ${offered}; the default ${component.role === "external" ? "quota" : "limit"} is ${formatNumber(capacity)}`,
        impact: `If that applies to you, ${metrics.rejectedPerSecond > 0.001 * capacity && !isHeldBack(metrics) ? `it rejects ${formatRequests(metrics.rejectedPerSecond)}` : "the excess is delayed or rejected"}.`,
        prevention: confirm("limit"),
      };
    case "partitions":
      return {
        title: `${name} needs more than the ${formatCount(instances)} partitions of ${assumption.stream.name}`,
        impact: `It gets ${offered}, and each partition has one consumer. ${formatAssumedCapacity(component, capacity / instances)}`,
        prevention: `Set the capacity of ${name}, or add partitions to ${assumption.stream.name}.`,
      };
    case "traffic":
      return {
        title: `${name} is overloaded if ${formatGuess(assumption.call)}`,
        impact: finding.impact,
        prevention: `Confirm or change that assumption. If it's correct: ${finding.prevention}`,
      };
  }
}

function formatAssumedCapacity({ settings, callees, definition, metrics }: NodeFacts, perInstance: number): string {
  const rate = `${formatRequests(perInstance)} per instance`;
  if (definition.guessed?.["capacityPerSecond"] === scenarioRule) return `In this scenario, it handles ${rate}.`;
  if ((metrics.imbalance?.busiestOverMean ?? 1) > 1.02) return `With uneven load, the default allows ${rate}.`;
  const blocks = settings["holdsWorkerWhileWaiting"] === true && callees.some(({ mode }) => mode === "synchronous");
  return blocks ? `It handles ${rate}, including the time that it waits for its calls.` : `The default is ${rate}.`;
}

function formatExcess({ metrics }: NodeFacts): string {
  const peak = describePeakBacklog(metrics);
  if (peak !== null) return peak;
  const { backlog, backlogGrowthPerSecond, rejectedPerSecond } = metrics;
  if (backlog !== null && backlog.growthPerSecond > 0)
    return `At that capacity, its backlog grows by ${formatCount(Math.round(backlog.growthPerSecond * 3600))} messages/hour.${backlog.losesAfterMs === null ? "" : ` It exceeds the broker's retention or size limit in ${formatRoughDuration(backlog.losesAfterMs / 1000)}.`}`;
  const excess = metrics.demandPerSecond - (metrics.capacityPerSecond ?? Number.POSITIVE_INFINITY);
  if (isHeldBack(metrics) && excess > 0)
    return `Demand exceeds that capacity by ${formatRequests(excess)}. Only ${formatRequests(metrics.arrivalsPerSecond)} reach it, because the rest fail or wait upstream.`;
  return rejectedPerSecond > backlogGrowthPerSecond
    ? `At that capacity, it rejects ${formatRequests(rejectedPerSecond)}.`
    : "At that capacity, requests queue without bound.";
}

function formatGuess({ from, to, condition, definition }: CallFacts): string {
  const { calls, batch } = definition.settings ?? {};
  if (typeof batch === "number") return `${from.name} sends batches of ${formatCount(batch)} to ${to.name}`;
  const request =
    condition === "miss" ? "cache miss" : condition === "read" || condition === "write" ? condition : "request";
  if (typeof calls === "number" && calls > 1) return `every ${request} calls ${to.name} ${formatNumber(calls)} times`;
  if (typeof calls === "number" && calls < 1)
    return `${from.name} calls ${to.name} for ${formatPercent(calls)} of its traffic`;
  if (typeof calls === "object") return `only some journeys call ${to.name}`;
  return `every ${request} at ${from.name} calls ${to.name}`;
}
