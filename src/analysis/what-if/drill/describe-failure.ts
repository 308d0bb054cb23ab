import { kindOfNode } from "#src/core/design/queries.ts";
import { rateNounOf } from "#src/core/results/loads-report.ts";
import { formatCount, formatDurationMs, formatNumber, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { hourMs, hoursPerYear } from "#src/core/util/time-units.ts";
import type { OutageFacts } from "./outage-facts.ts";

/** Request rates below this value, such as on an idle fallback, count as no traffic. */
const minRate = 1e-6;

/** Describes what fails, how often, and how much traffic it currently receives. */
export function describeFailure(facts: OutageFacts): string {
  const { metrics, kind, extent, node, reliability } = facts;
  const { units, unitsActive = units, partitions = 1 } = reliability;
  const sentences = [describeExtent(facts)];
  // Several instances fail at once only from a common cause, which has no known frequency.
  if (extent === "instance" || units * partitions <= 1) {
    const frequency = formatFailureFrequency(facts);
    const note = node.settings?.["mtbfHours"] === undefined ? " (default for this component type)" : "";
    sentences.push(
      metrics?.slaAvailability === undefined ? `Expect this ${frequency}${note}.` : `Expect ${frequency}.`,
    );
  }
  if (!kind.isContainer && metrics !== null && metrics.demandPerSecond >= minRate) {
    const subject =
      extent === "instance" && unitsActive * partitions > 1 ? "Together, the instances receive" : "It receives";
    sentences.push(`${subject} ${formatRateOf(metrics.demandPerSecond, rateNounOf(metrics))}.`);
  }
  return sentences.join(" ");
}

function describeExtent({
  name,
  kind,
  extent,
  reliability,
  downIds,
  design,
  catalog,
  consequence,
  isManaged,
}: OutageFacts): string {
  if (consequence.loss.zoneLosses !== undefined) return `${name} goes down with every machine in it.`;
  if (kind.isContainer) {
    const { length } = [...downIds].filter((id) => kindOfNode(design, catalog, id)?.isContainer === false);
    return `${name} goes down with ${length === 1 ? "its only component" : `all ${formatCount(length)} of its components`}.`;
  }
  const { units, unitsActive = units, partitions = 1 } = reliability;
  const noun = partitions > 1 && unitsActive === 1 ? "shards" : "instances";
  if (extent === "whole") {
    const count = partitions > 1 ? partitions * unitsActive : units;
    if (count === 1) return `${name} fails${isManaged ? "" : " and has no redundancy"}.`;
    const failure = "fail from a common cause, such as a deployment, configuration change, or certificate";
    const standbys = partitions === 1 && reliability.unitsNeeded <= unitsActive ? units - unitsActive : 0;
    if (standbys > 0) return `${name} and its ${standbys === 1 ? "standby" : "standbys"} ${failure}.`;
    const all = count === 2 ? "Both" : `All ${formatCount(count)}`;
    return `${all} ${noun} of ${name} ${failure}.`;
  }
  if (partitions * unitsActive > 1)
    return `One of the ${formatCount(partitions * unitsActive)} ${noun} of ${name} fails.`;
  if (units === 1) return `The primary of ${name} fails.`;
  return `The active instance of ${name} fails, and ${units === 2 ? "a standby is" : `${formatCount(units - 1)} standbys are`} ready.`;
}

/**
 * Formats the failure frequency, such as "3 times a year." For a managed service, returns its uptime and SLA instead.
 */
export function formatFailureFrequency({ reliability, extent, metrics }: OutageFacts): string {
  const { mtbfHours, mttrMinutes, units, unitsActive = units } = reliability;
  const cycleHours = mtbfHours + mttrMinutes / 60;
  if (metrics?.slaAvailability !== undefined)
    return `${formatPercent(metrics.availability)} uptime (SLA ${formatPercent(metrics.slaAvailability)})`;
  const perYear =
    ((extent === "instance" ? unitsActive * (reliability.partitions ?? 1) : 1) * hoursPerYear) / cycleHours;
  const times = formatNumber(perYear, { digits: 2 });
  return perYear >= 1.5
    ? `${times === "2" ? "twice" : `${times} times`} a year`
    : `once every ${formatDurationMs((hoursPerYear * hourMs) / perYear, { digits: 2 })}`;
}
