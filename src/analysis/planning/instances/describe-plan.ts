import { missedSlos } from "#src/analysis/metrics/text/format-verdict.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import {
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatNumber,
  formatPercent,
  minQueueDelayMs,
} from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import type { LatencyContributor } from "../scaling/latency-breakdown.ts";
import {
  changesToApply,
  type InstancePlan,
  type PlannedChange,
  type PlannedTarget,
  type PlanViolation,
} from "./instance-plan.ts";

/** Explains why the plan can't use one fewer instance. */
export function describeChangeReason(design: Design, change: PlannedChange, headroom: number): string {
  const { node, to, because, settings } = change;
  if (settings === null) return "Its count is automatic, so it follows the load.";
  if (because === null) return "The extra instances aren't needed for load or latency. Two remain for redundancy.";
  const minimum = "minInstances" in settings ? " The count stays automatic, with this minimum." : "";
  return `With only ${formatCount(to - 1)}, ${describeViolation(design, node, because, headroom)}.${minimum}`;
}

function describeViolation(design: Design, node: string, violation: PlanViolation, headroom: number): string {
  switch (violation.of) {
    case "headroom": {
      const subject = violation.node === node ? "it" : nodeName(design, violation.node);
      if (violation.utilization === null) return `${subject} would be saturated`;
      if (saturates(violation.utilization)) {
        return `${subject} would be overloaded at ${formatPercent(violation.utilization, { digits: 3 })} of its capacity`;
      }
      const [actual, target] = [formatPercent(violation.utilization, { digits: 2 }), formatPercent(1 - headroom)];
      return actual === target
        ? `${subject} would run just above the ${target} utilization target`
        : `${subject} would run at ${actual} utilization, above the ${target} target`;
    }
    case "latency": {
      const metric = `p${formatNumber(violation.percentile)} latency of ${journeyPhrase(design, violation.journey)}`;
      if (violation.actualMs === null) return `${metric} would miss its SLO because requests fail`;
      return `${metric} would be ${formatLatency(violation.actualMs, [violation])}, above the ${formatDurationMs(violation.ms)} SLO`;
    }
    case "limit":
      return violation.description;
    case "availability":
      if (violation.actual === 0) return `${journeyPhrase(design, violation.journey)} would be overloaded`;
      return `availability of ${journeyPhrase(design, violation.journey)} would be ${formatPercent(violation.actual, { digits: 4 })}, below the ${formatPercent(violation.target, { digits: 4 })} SLO`;
  }
}

/** Formats the name of a latency SLO, such as "p99 of Checkout". */
export function formatPlannedSlo(design: Design, { percentile, journey }: PlannedTarget): string {
  return `p${formatNumber(percentile)} of ${journeyPhrase(design, journey)}`;
}

/** Explains why adding instances can't meet a latency SLO. Returns null if the SLO is met. */
export function describeSloMiss(design: Design, target: PlannedTarget): string | null {
  const sloText = formatDurationMs(target.ms);
  const [first] = target.contributors;
  switch (target.outcome) {
    case "met":
      return null;
    case "impossible":
      return target.floorMs === null
        ? "No request succeeds, regardless of the instance count."
        : `Latency is ${formatLatency(target.floorMs, [target])} even with no queueing, so more instances can't meet the ${sloText} SLO.`;
    case "stuck":
      if (target.afterMs === null || first?.waitMs === null) {
        const name = first === undefined ? "A component on the path" : nodeName(design, first.node);
        return first === undefined || first.waitMs === null
          ? `${name} is saturated and can't scale out, so its queue grows without limit.`
          : `More than ${formatPercent(1 - target.percentile / 100)} of requests fail, and more instances don't prevent that.`;
      }
      return `Latency stays at ${formatLatency(target.afterMs, [target])}, above the ${sloText} SLO. It consists of fixed delays and queueing at components that can't scale out.`;
  }
}

/** Formats a component's latency breakdown, such as "Database: service 40 ms, queueing 1 ms". */
export function formatLatencyContributor(design: Design, contributor: LatencyContributor): string {
  const times = [
    contributor.serviceMs > 0 ? `service ${formatDurationMs(contributor.serviceMs)}` : "",
    contributor.waitMs === null
      ? "queueing unbounded"
      : contributor.waitMs >= minQueueDelayMs
        ? `queueing ${formatDurationMs(contributor.waitMs)}`
        : "",
    contributor.networkMs > 0 ? `network ${formatDurationMs(contributor.networkMs)}` : "",
  ].filter((text) => text !== "");
  return `${nodeName(design, contributor.node)}: ${times.join(", ")}`;
}

/** Returns the availability and budget SLOs that the planned design misses. `plan.targets` covers latency. */
export function findNonLatencyMisses({ after: { verdict } }: InstancePlan): readonly SloResult[] {
  return verdict.overloaded ? [] : missedSlos(verdict).filter(({ type }) => type !== "latency");
}

export function describePlan(plan: InstancePlan): string {
  const loadLabel = plan.load === 1 ? "peak load" : `${formatMultiple(plan.load)} peak load`;
  const isUnchanged = plan.changes.length + plan.unitChanges.length === 0;
  const isSaturated = plan.stuck.some(({ utilization }) => utilization === null || saturates(utilization));
  if (isSaturated) {
    const prefix = isUnchanged ? "Adding instances doesn't help" : `${describeNetChange(plan)} isn't enough`;
    return `${prefix}: a component that can't scale out is saturated at ${loadLabel}`;
  }
  const missed = plan.targets.filter(({ outcome }) => outcome !== "met").length;
  const caveat =
    missed > 0
      ? `, but more instances can't meet ${missed === 1 ? "one latency SLO" : `${missed} latency SLOs`}`
      : plan.stuck.length > 0
        ? ", but a component that can't scale out stays above the utilization target"
        : findNonLatencyMisses(plan).length > 0
          ? `, but the design misses ${findNonLatencyMisses(plan)[0]?.type === "budget" ? "the budget" : "an availability SLO"}`
          : "";
  if (isUnchanged) return `${caveat === "" ? "No changes needed" : "No instances to add"} for ${loadLabel}${caveat}`;
  if (changesToApply(plan).length === 0) return `Auto-sizing handles ${loadLabel}${caveat}`;
  const delta = plan.after.instances - plan.before.instances;
  const verb = delta < 0 ? "still handles" : "handles";
  return `${describeNetChange(plan)} ${verb} ${loadLabel}${caveat}`;
}

/** Describes the net change, such as "Adding 3 instances". */
function describeNetChange(plan: InstancePlan): string {
  if (plan.unitChanges.length === 0) return describeInstanceChange(plan);
  const services = formatUnits(new Set(plan.unitChanges.map(({ node }) => node)).size, "managed service");
  return plan.changes.length === 0 ? `Scaling ${services}` : `${describeInstanceChange(plan)} and scaling ${services}`;
}

function describeInstanceChange(plan: InstancePlan): string {
  const delta = plan.after.instances - plan.before.instances;
  if (delta === 0) return "Redistributing the instances";
  const noun = Math.abs(delta) === 1 ? "instance" : "instances";
  return delta > 0 ? `Adding ${formatCount(delta)} ${noun}` : `Removing ${formatCount(-delta)} ${noun}`;
}
