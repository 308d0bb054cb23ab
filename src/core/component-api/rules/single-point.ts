import { descending } from "#src/core/util/collections.ts";
import { formatAvailability, formatCount, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { downtimeMinutes, expectedDowntimeMinutes, fails } from "./failure-impact.ts";
import type { FailureRule, Finding } from "./failure-rule.ts";
import { isManaged } from "./node-queries.ts";
import type { DesignFacts, NodeFacts } from "./rule-facts.ts";
import { formatDowntime, formatNameList } from "./rule-helpers.ts";

/** Fractions above this round to 100%. */
export const nearlyAll = 0.995;

export function formatAffectedJourney(name: string, fraction: number): string {
  return fraction > nearlyAll ? name : `${formatPercent(fraction, { digits: 2 })} of ${name}`;
}

/** Describes the outage of a component that journeys can't do without. For a zone or region, omit `node`. */
export function describeSinglePoint(
  design: DesignFacts,
  name: string,
  availability: number,
  errorRates: NodeFacts["outageErrorRates"],
  node?: NodeFacts,
) {
  const journeys = [...errorRates]
    .map(([id, errorRate]) => ({ id, errorRate }))
    .sort(descending(({ errorRate }) => errorRate));
  const affected = formatNameList(
    journeys.map(({ id, errorRate }) => formatAffectedJourney(itemById(design.journeys, id)?.name ?? id, errorRate)),
  );
  const [down, uptime] = [formatDowntime(downtimeMinutes(availability)), formatAvailability(availability)];
  const sla = `${uptime} (up to ${down} of downtime per year), and it has no fallback.`;
  let impact = `If it goes down, requests fail for ${affected}. Expect ${down} of downtime per year (${uptime} availability), plus any maintenance.`;
  if (node && isManaged(node))
    impact = node.isSet("promisedAvailability")
      ? `Its SLA is ${sla}`
      : `It's assumed to be a managed service with an SLA of ${sla} If you host it yourself, set its MTBF and MTTR.`;
  else if (node && node.metrics.partitions > 1)
    impact = `Its ${formatCount(node.metrics.partitions)} shards have no replicas, so a shard outage fails requests for ${affected}. A shard is down for ${down} per year.`;
  return {
    journeys,
    evidence: { availability, journeysLost: journeys.length },
    impact,
    detection: `Monitor the health of ${name} and the error rate of ${affected}.`,
  };
}

/** A component type's own rule ID and text for `structure.single-point-of-failure`. The two merge into one risk. */
interface SinglePointRow extends Omit<FailureRule<object>, "check"> {
  /** Returns null to leave the component to the general rule. */
  readonly advise: (node: NodeFacts) => (Partial<Finding> & Pick<Finding, "prevention">) | null;
}

export function singlePointRule({ advise, ...rule }: SinglePointRow): FailureRule<object> {
  const check: FailureRule<object>["check"] = ({ node, design }) => {
    const { name, metrics, outageErrorRates } = node;
    const advice = outageErrorRates.size === 0 ? null : advise(node);
    return (
      advice && {
        ...describeSinglePoint(design, name, metrics.availability, outageErrorRates, node),
        title: rule.title,
        budgetImpact: fails(expectedDowntimeMinutes(metrics), outageErrorRates),
        ...advice,
      }
    );
  };
  return { ...rule, waitsForReview: false, check };
}
