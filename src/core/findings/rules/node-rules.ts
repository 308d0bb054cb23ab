import type { ResolvedEdge } from "#src/core/compile/resolved-design.ts";
import {
  expectedDowntimeMinutes,
  minutesAboveLoad,
  minutesPerAverageYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import { redundancyFix } from "#src/core/component-api/rules/fixes.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { optimalConcurrency, relativeCapacity } from "#src/core/engine/queueing/universal-scalability.ts";
import { formatCount, formatDurationMs, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { formatCompactAvailability } from "#src/core/util/format-compact.ts";
import { itemById } from "../evaluation/item-by-id.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";
import { formatNameList } from "./rule-helpers.ts";

const instanceAdvice = {
  response: "Restart or replace it.",
  prevention: "Add a second instance for failover, or give its callers a fallback.",
};

const replicaAdvice = {
  response: "Promote its replica.",
  prevention:
    "Only a standby counts as automatic failover. If the replica is promoted automatically, set it as a standby.",
};

const providerAdvice = {
  response: "Serve requests without it if possible. Only the provider can fix the outage.",
  prevention: "Give its callers a fallback, such as cached responses or a deployment in another region.",
};

const locationAdvice = {
  response: "Fail over to another location, or wait for recovery.",
  prevention: "Deploy the components that these journeys need to a second location, and replicate their data.",
};

const singlePointOfFailure: StructuralRule = {
  id: "structure.single-point-of-failure",
  title: "Single point of failure",
  waitsForReview: false,
  firesWhen: "A journey depends on a component that has no redundancy.",
  source: "Barlow and Proschan 1975, Statistical Theory of Reliability: minimal cut sets.",
  check: ({ analysis, report, design, nameOf }) => {
    const names = new Map(design.journeys.map(({ id, name }) => [id, name]));
    const availabilities = new Map(report.nodes.map(({ id, availability }) => [id, availability]));
    return analysis.loadIndependent.outages.details().singlePoints.flatMap(({ node, journeys }) => {
      const availability = availabilities.get(node) ?? 1;
      // Skip groups that never fail, such as networks and boundaries.
      if (availability === 1) return [];
      const component = itemById(design.nodes, node);
      const isManaged = component?.metrics.availabilityFrom === "service-level";
      // An outage affects only the requests that reach the component, such as cache misses.
      const fractions = new Map(component?.visits.map(({ journey, share: fraction }) => [journey.id, fraction]));
      const partitions = component?.metrics.partitions ?? 1;
      const affected = formatNameList(
        journeys
          .map((id) => ({ name: names.get(id) ?? id, fraction: fractions.get(id) ?? 1 }))
          .sort((first, second) => second.fraction - first.fraction)
          .map(formatAffectedJourney),
      );
      const minutesPerYear = (1 - availability) * minutesPerAverageYear;
      const down = formatDurationMs(minutesPerYear * 60_000);
      return [
        {
          nodes: [node],
          budgetImpact: {
            journeys: new Map(journeys.map((journey) => [journey, fractions.get(journey) ?? 1])),
            lost: 1,
            minutesPerYear: component === undefined ? minutesPerYear : expectedDowntimeMinutes(component.metrics),
          },
          title: isManaged
            ? `A provider outage of ${nameOf(node)} takes down ${affected}`
            : `${nameOf(node)} is a single point of failure`,
          evidence: { availability, journeysLost: journeys.length },
          impact: isManaged
            ? `${component.isSet("promisedAvailability") ? "Its SLA is" : "It's assumed to be a managed service with an SLA of"} ${formatCompactAvailability(availability)} (up to ${down} of downtime per year), and it has no fallback.${component.isSet("promisedAvailability") ? "" : " If you host it yourself, set its MTBF and MTTR."}`
            : partitions > 1
              ? `Its ${formatCount(partitions)} shards have no replicas, so each shard outage fails ${formatPercent(1 / partitions)} of its requests. A shard is down for ${down} per year.`
              : `If it goes down, requests fail for ${affected}. Expect ${down} of downtime per year (${formatCompactAvailability(availability)} availability).`,
          detection: `Monitor the health of ${nameOf(node)} and the error rate of ${affected}.`,
          ...(component === undefined
            ? locationAdvice
            : isManaged
              ? providerAdvice
              : component.store?.oneLost.remedy === "failover"
                ? replicaAdvice
                : instanceAdvice),
          ...(component === undefined ? {} : redundancyFix(component)),
        },
      ];
    });
  },
};

function formatAffectedJourney({ name, fraction }: { readonly name: string; readonly fraction: number }): string {
  return fraction > 0.995 ? name : `${formatPercent(fraction, { digits: 2 })} of ${name}`;
}

/** Lower concurrency is recommended only if it raises capacity by at least this factor. */
const minCapacityGain = 1.01;

/**
 * Reports components whose concurrency is so high that it reduces throughput. Once saturated, they stay saturated even
 * at a load that they handled before.
 */
const retrograde: StructuralRule = {
  id: "node.retrograde",
  title: "Excess concurrency reduces throughput",
  waitsForReview: true,
  firesWhen: "An instance's concurrency is higher than the value that maximizes its throughput.",
  source: "Gunther 1993: universal scalability law.",
  check: ({ analysis: { compiled }, report, nameOf }) =>
    compiled.model.stations.flatMap((station) => {
      const id = compiled.model.nodeIds[station.node];
      const { scalability, servers } = station;
      if (id === undefined || scalability === null || station.edge !== null) return [];
      const peakConcurrency = optimalConcurrency(scalability);
      if (servers <= peakConcurrency) return [];
      const candidates = [Math.max(1, Math.floor(peakConcurrency)), Math.ceil(peakConcurrency)];
      const best = candidates.reduce((found, next) =>
        relativeCapacity(scalability, next) > relativeCapacity(scalability, found) ? next : found,
      );
      const gain = relativeCapacity(scalability, best) / relativeCapacity(scalability, servers);
      if (gain < minCapacityGain) return [];
      const name = nameOf(id);
      return [
        {
          nodes: [id],
          budgetImpact: {
            lost: 1,
            minutesPerYear: minutesAboveLoad(report.nodes[station.node]?.headroom ?? Number.POSITIVE_INFINITY),
          },
          title: `${name} would have higher throughput with a concurrency of ${formatCount(best)}`,
          evidence: { concurrency: servers, bestConcurrency: best, capacityGain: gain },
          impact: `Because of contention, a concurrency of ${formatCount(best)} per instance gives ${formatMultiple(gain)} the throughput of ${formatCount(servers)}. Once saturated, it stays saturated at loads that it handled before.`,
          detection: `The throughput of ${name} falls as its utilization approaches ${formatPercent(1)}.`,
          response: "Throttle requests until fewer threads are busy.",
          prevention: `Limit concurrency to ${formatCount(best)} per instance, and add instances instead.`,
          fix: {
            title: `Set concurrency to ${formatCount(best)}`,
            edit: { nodeSettings: { [id]: { concurrency: best } } },
          },
        },
      ];
    }),
};

/**
 * Reports components that no journey visits, since they only add cost and clutter. Skips designs that have no traffic
 * yet.
 */
const unusedNode: StructuralRule = {
  id: "structure.unneeded-part",
  title: "Unused component",
  waitsForReview: true,
  firesWhen: "No journey with traffic reaches the component at any load.",
  source: "Definition.",
  check: ({ analysis: { compiled, loadIndependent }, nameOf }) => {
    const { resolved, model } = compiled;
    if (!model.journeys.some(({ ratePerSecond, closed }) => ratePerSecond > 0 || closed !== null)) return [];
    const visited = new Set(loadIndependent.nodesOfJourney.flatMap((nodes) => [...nodes]));
    for (const index of visited)
      for (const edge of resolved.outgoing[index] ?? []) if (isIdleOnPurpose(edge)) visited.add(edge.target.index);
    return resolved.nodes
      .filter(({ index, kind }) => !(kind.isContainer || kind.role === "source" || visited.has(index)))
      .filter(({ node }) => !compiled.state.down.has(node.id))
      .map(({ node }) => ({
        nodes: [node.id],
        budgetImpact: { minutesPerYear: 0 },
        title: `${nameOf(node.id)} receives no requests`,
        evidence: { arrivalsPerSecond: 0, journeys: model.journeys.length },
        impact: "Removing it wouldn't change how the design performs or fails.",
        detection: "Its request rate is zero.",
        response: "No immediate action is needed.",
        prevention: "Connect it, add a journey that uses it, or remove it.",
      }));
  },
};

/**
 * Whether a connection without traffic is expected. Replication always is. On a connection with inferred settings, so
 * is a fallback, or a guessed condition or call count that may be wrong.
 */
function isIdleOnPurpose({ edge, mode, condition, conditionInferred }: ResolvedEdge): boolean {
  if (mode === "replication") return true;
  if (edge.guessed === undefined) return false;
  return condition === "fallback" || conditionInferred || isGuessed(edge, "condition") || isGuessed(edge, "calls");
}

export const nodeRules: readonly StructuralRule[] = [singlePointOfFailure, retrograde, unusedNode];
