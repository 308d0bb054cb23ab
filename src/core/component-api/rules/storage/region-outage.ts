import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { formatDowntimeAgainst } from "#src/core/util/precision.ts";
import { downtimeMinutes, fails } from "../failure-impact.ts";
import type { FailureRule } from "../failure-rule.ts";
import { groupOf } from "../node-queries.ts";
import { withVerb } from "../rule-helpers.ts";

export const regionOutageRule: FailureRule<object> = {
  id: "storage.region-outage",
  category: "objective",
  harm: "missed-objective",
  readsTotals: true,
  explainsOutage: true,
  title: "Storage region outage",
  waitsForReview: false,
  firesWhen: "A journey misses an availability SLO that single-region storage can't meet.",
  source: "Barroso, Hölzle, and Ranganathan 2018, The Datacenter as a Computer, ch. 7: failure domains.",
  check({ node, design }) {
    const region = groupOf(node, "region");
    const isReplicated = node.callees.some(
      ({ mode, to }) => mode === "replication" && groupOf(to, "region")?.id !== region?.id,
    );
    const availability = node.metrics.availability * (region?.availability ?? 1);
    const targets = node.visits.flatMap(({ journey }) => {
      const target = availabilityTargetOf(design, journey.definition) ?? 0;
      const errorRate = node.outageErrorRates.get(journey.id) ?? 0;
      const isMissed = journey.availability < target && 1 - errorRate * (1 - availability) < target;
      return isMissed ? [{ journey, target, errorRate }] : [];
    });
    const highest = maxBy(targets, (item) => item.target);
    if (isReplicated || highest === undefined) return null;
    const minutesPerYear = downtimeMinutes(availability);
    const regionName = region?.name ?? "one region";
    return {
      title: `${withVerb(highest.journey, "can't meet its", "can't meet their")} availability SLO with ${node.name} only in ${regionName}`,
      nodes: region === undefined ? [] : [region.id],
      budgetImpact: fails(minutesPerYear, new Map(targets.map(({ journey, errorRate }) => [journey.id, errorRate]))),
      evidence: { availabilityReached: availability, availabilityTarget: highest.target, minutesPerYear },
      impact: `Single-region storage has ${formatPercent(availability)} availability, but the SLO is ${formatPercent(highest.target)}. For ${highest.journey.name}, that's ${formatDowntimeAgainst(highest.errorRate * minutesPerYear, downtimeMinutes(highest.target))} of downtime per year against an error budget of ${formatDurationMs(downtimeMinutes(highest.target) * 60_000)}.`,
      detection: `${node.name} error rate above 1% for one minute.`,
      response: "Read from a replica in another region if there is one, and buffer writes until the region recovers.",
      prevention: "Add a replica in a second region for read failover, or a cache that can serve without the storage.",
    };
  },
};
