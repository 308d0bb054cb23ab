import type { SinglePoint } from "#src/core/compile/results/availability/single-points-of-failure.ts";
import {
  expectedDowntimeMinutes,
  failureMinutesPerYear,
  minutesPerAverageYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { redundancyFix, replicatedCacheSettings, setInstancesFix } from "#src/core/component-api/rules/fixes.ts";
import { mayOverload, upstreamNodes } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { peakRateOf } from "#src/core/metrics/headline-metrics.ts";
import type { OutageImpact } from "#src/core/results/finding.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatAvailability, formatCount, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import {
  describeBacklogs,
  describeLoadImpact,
  describeUserImpact,
  failsRequests,
} from "#src/core/what-if/format-what-if.ts";
import { listOutages, type Outage } from "#src/core/what-if/outage.ts";
import type { Consequence } from "#src/core/what-if/outage-impact-types.ts";
import { isProviderRun, lacksSpare, stallsWork } from "#src/core/what-if/single-points.ts";
import { insufficientRedundancyRuleId } from "../classify-risk.ts";
import { isSetToOne, mayBeBuffered } from "../evaluation/severity.ts";
import { solveOutages } from "../evaluation/solve-outages.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { isMarginalRate } from "../evaluation/user-impact.ts";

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

/** Finds the components that a journey can't do without, from the design's structure alone. */
const noRedundancy: StructuralRule = {
  id: "structure.single-point-of-failure",
  title: "Single point of failure",
  waitsForReview: false,
  firesWhen: "A journey depends on a component that has no redundancy.",
  source: "Barlow and Proschan 1975, Statistical Theory of Reliability: minimal cut sets.",
  check: (context) =>
    context.analysis.loadIndependent.outages.details().singlePoints.map((point) => describeDependency(context, point)),
};

function missingRedundancyOf(
  { analysis, design, report }: StructureContext,
  id: string,
  journeys: OutageImpact["journeys"],
): OutageImpact {
  const component = itemById(design.nodes, id);
  const { partitions = 1, units = 1, availabilityFrom } = component?.metrics ?? {};
  const hasSla = availabilityFrom === "service-level";
  const downtimeMinutesPerYear = (1 - (itemById(report.nodes, id)?.availability ?? 1)) * minutesPerAverageYear;
  return {
    unit: hasSla ? "component" : partitions > 1 ? "shard" : units > 1 ? "instance" : "component",
    journeys,
    overloaded: [],
    downtimeMinutesPerYear,
    ...(isProviderRun(analysis.compiled.resolved, id) && { isManaged: true }),
    summary: `${describeMissingRedundancy(component)}, down ${hasSla ? "up to" : "about"} ${formatDowntime(downtimeMinutesPerYear)} a year`,
  };
}

const formatDowntime = (minutes: number): string => formatDurationMs(minutes * 60_000, { digits: 2 });

function describeDependency(context: StructureContext, { node: id, errorRates }: SinglePoint): StructuralFinding {
  const { design, report, nameOf } = context;
  const availability = itemById(report.nodes, id)?.availability ?? 1;
  const component = itemById(design.nodes, id);
  const { partitions = 1, availabilityFrom } = component?.metrics ?? {};
  const journeys = [...errorRates]
    .map(([journey, errorRate]) => ({ id: journey, errorRate }))
    .sort((first, second) => second.errorRate - first.errorRate);
  const affected = formatNameList(
    journeys.map((journey) =>
      formatAffectedJourney(itemById(design.journeys, journey.id)?.name ?? journey.id, journey.errorRate),
    ),
  );
  const outage = missingRedundancyOf(context, id, journeys);
  const minutesPerYear = outage.downtimeMinutesPerYear;
  const down = formatDowntime(minutesPerYear);
  return {
    nodes: [id],
    budgetImpact: {
      journeys: errorRates,
      lost: 1,
      minutesPerYear: component === undefined ? minutesPerYear : expectedDowntimeMinutes(component.metrics),
    },
    title: formatTitle(context, id, outage),
    singlePointOfFailure: outage,
    evidence: {
      availability,
      journeysLost: journeys.length,
      ...(component && isSetToOne(component) && { instances: 1 }),
    },
    impact:
      component !== undefined && availabilityFrom === "service-level"
        ? `${component.isSet("promisedAvailability") ? "Its SLA is" : "It's assumed to be a managed service with an SLA of"} ${formatAvailability(availability)} (up to ${down} of downtime per year), and it has no fallback.${component.isSet("promisedAvailability") ? "" : " If you host it yourself, set its MTBF and MTTR."}`
        : partitions > 1
          ? `Its ${formatCount(partitions)} shards have no replicas, so a shard outage fails requests for ${affected}. A shard is down for ${down} per year.`
          : `If it goes down, requests fail for ${affected}. Expect ${down} of downtime per year (${formatAvailability(availability)} availability), plus any maintenance.`,
    detection: `Monitor the health of ${nameOf(id)} and the error rate of ${affected}.`,
    ...adviceFor(component),
    ...(component === undefined ? {} : redundancyFix(component)),
  };
}

function describeMissingRedundancy(component: NodeFacts | undefined): string {
  if (component === undefined) return "No second location";
  const { availabilityFrom, units, partitions } = component.metrics;
  if (availabilityFrom === "service-level") return "Managed, no fallback";
  if (units > 1) return "Needs every instance";
  return component.store === null && partitions === 1 ? "No spare instance" : "No failover replica";
}

function adviceFor(component: NodeFacts | undefined): Pick<Finding, "response" | "prevention"> {
  if (component === undefined) return locationAdvice;
  if (mayBeBuffered(component))
    return { ...providerAdvice, prevention: "Have producers buffer messages on disk or in an outbox." };
  if (component.metrics.availabilityFrom === "service-level") return providerAdvice;
  if (component.metrics.partitions > 1)
    return { ...instanceAdvice, prevention: "Replicate each shard, or give its callers a fallback." };
  return component.store?.oneLost.remedy === "failover" ? replicaAdvice : instanceAdvice;
}

/** Fractions above this round to 100%. */
const nearlyAll = 0.995;

function formatAffectedJourney(name: string, fraction: number): string {
  return fraction > nearlyAll ? name : `${formatPercent(fraction, { digits: 2 })} of ${name}`;
}

const minTitleFraction = 0.1;

const formatSubject = (name: string, { unit }: OutageImpact): string =>
  `${name}${unit === "component" ? "" : ` ${unit}`} outage`;

/** Every outage that fails requests has this title, whichever rule explains it. */
function formatTitle({ design, nameOf }: StructureContext, id: string, outage: OutageImpact): string {
  const subject = formatSubject(nameOf(id), outage);
  const [overloaded] = outage.overloaded;
  if (overloaded !== undefined)
    return `${subject} overloads ${overloaded.id === id ? "the rest" : nameOf(overloaded.id)}`;
  const offered = sumBy(design.journeys, ({ offeredPerSecond }) => offeredPerSecond);
  const rateOf = (journey: { readonly id: string }): number =>
    itemById(design.journeys, journey.id)?.offeredPerSecond ?? 0;
  const fraction = offered === 0 ? 1 : sumBy(outage.journeys, (each) => each.errorRate * rateOf(each)) / offered;
  // A nightly job is named only if nothing busier fails.
  const busy = outage.journeys.filter((journey) => !isMarginalRate(rateOf(journey), offered));
  const journeys = busy.length > 0 ? busy : outage.journeys;
  const [worst] = journeys;
  const journeyName = (journey: { readonly id: string }): string =>
    itemById(design.journeys, journey.id)?.name ?? journey.id;
  const overall = `fails ${fraction > nearlyAll ? "all" : `${formatPercent(fraction, { digits: 2 })} of`} requests`;
  if (worst === undefined || design.journeys.length === 1) return `${subject} ${overall}`;
  // A percentage of all requests would understate the outage of a whole journey.
  const down = journeys.filter(({ errorRate }) => errorRate > nearlyAll).map(journeyName);
  if (down.length > 0 && down.length < design.journeys.length) {
    const listed = down.length > 2 ? `${down.length} of ${design.journeys.length} journeys` : down.join(" and ");
    const failsOthers = journeys.length > down.length && fraction >= minTitleFraction;
    return `${subject} takes down ${listed}${failsOthers ? `, and ${overall}` : ""}`;
  }
  return journeys.length === 1 || fraction < minTitleFraction
    ? `${subject} fails ${formatAffectedJourney(journeyName(worst), worst.errorRate)}`
    : `${subject} ${overall}`;
}

/**
 * Finds the failures that the design's structure tolerates but its capacity or routing doesn't.
 */
const insufficientRedundancy: StructuralRule = {
  id: insufficientRedundancyRuleId,
  title: "Redundancy doesn't cover one failure",
  waitsForReview: false,
  firesWhen: "Requests fail after one failure, because what remains is overloaded or doesn't receive them.",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 22: cascading failures.",
  check: (context) => {
    const { analysis, design } = context;
    const known = new Set(analysis.loadIndependent.outages.details().singlePoints.map(({ node }) => node));
    const outages = listOutages(analysis).filter(
      ({ isLeast, scope, target, zoneLosses }) =>
        isLeast &&
        zoneLosses === undefined &&
        !known.has(target) &&
        (scope === "zone" || mayFailRequests(itemById(design.nodes, target), scope)),
    );
    return solveOutages(context, outages, (consequence) =>
      // The retry storm rules report a failover that never recovers.
      consequence.journeys.length > 0 && failsRequests(consequence)
        ? describeFailingOutage(context, consequence)
        : null,
    );
  },
};

/** Finds the single points of failure that no request waits for. Only the outage table has their backlogs. */
function stalledWorkCheck(isSubject: (node: NodeFacts) => boolean): StructuralRule["check"] {
  return (context) => {
    const { analysis, design } = context;
    const outages = listOutages(analysis).filter(({ isLeast, target }) => {
      const node = itemById(design.nodes, target);
      if (!isLeast || node === undefined || !isSubject(node) || node.outageErrorRates.size > 0) return false;
      // A primary and the replicas that only it calls cover for each other.
      if (node.store?.oneLost.remedy === "failover" || node.callers.every(({ mode }) => mode === "replication"))
        return false;
      const isBackground = [...upstreamNodes(node)].some(({ metrics }) => metrics.backlog !== null);
      return isBackground && lacksSpare(analysis.compiled.resolved, target);
    });
    return solveOutages(context, outages, (consequence) =>
      stallsWork({ ...context, load: design.load }, consequence) ? describeStall(context, consequence) : null,
    );
  };
}

const singleConsumer: StructuralRule = {
  id: "structure.single-consumer",
  title: "Consumer with one instance",
  waitsForReview: false,
  firesWhen: "A broker's consumer, or a service that only background work requires, has one instance.",
  source: "Hohpe and Woolf 2003, Enterprise Integration Patterns: competing consumers (citation not verified).",
  check: stalledWorkCheck(({ role }) => role === "server"),
};

function describeStall(context: StructureContext, consequence: Consequence): StructuralFinding {
  const { analysis, design, report, nameOf } = context;
  const { loss, backlogs } = consequence;
  const component = itemById(design.nodes, loss.target);
  if (component === undefined) throw new Error(`Unknown component "${loss.target}"`);
  const { id, name, metrics, visits } = component;
  const growthPerSecond = sumBy(backlogs, (backlog) => backlog.growthPerSecond);
  const stalled = backlogs.flatMap(({ node }) => (node === id ? [] : nameOf(node)));
  // One consumer suggests that its work can wait. A pool of them that depends on one instance doesn't.
  const isMainWork = stalled.length > 0 || 2 * growthPerSecond >= report.load * peakRateOf(report);
  const outage = missingRedundancyOf(context, id, []);
  return {
    nodes: [id],
    budgetImpact: {
      journeys: new Map(visits.map(({ journey, share }) => [journey.id, share])),
      degraded: 1,
      minutesPerYear: expectedDowntimeMinutes(metrics),
    },
    ...(isMainWork && isSetToOne(component) && { minSeverity: "medium" }),
    maxSeverity: "medium",
    title: `${formatSubject(name, outage)} ${stalled.length > 0 ? `stalls ${formatNameList(stalled)}` : "stops all processing"}`,
    singlePointOfFailure: outage,
    evidence: { backlogPerHour: Math.round(3600 * growthPerSecond) },
    impact: [
      ...(backlogs.some(({ runsOutOfAttempts }) => runsOutOfAttempts) ? [] : ["Messages wait until it's back."]),
      ...describeBacklogs(analysis.compiled.resolved.design, consequence),
    ].join(" "),
    detection: "The age of the oldest message.",
    ...adviceFor(component),
    ...redundancyFix(component),
  };
}

/** Queues grow long before saturation, so timeouts can start below 100% utilization. */
const riskyUtilization = 0.9;

/** A cheap filter for the outages that are worth solving. */
function mayFailRequests(node: NodeFacts | undefined, scope: Outage["scope"]): boolean {
  if (node === undefined || !node.visits.some(({ perSecond }) => perSecond > 0)) return false;
  const { cache, instances, offeredUtilization, rateLimit, failsOver, saturated } = node.metrics;
  const lostFraction = scope === "instance" ? 1 / (instances ?? 1) : 1;
  if (cache !== undefined && mayOverload(node, 1 + (lostFraction * cache.hitRatio) / (1 - cache.hitRatio))) return true;
  // A consumer's outage only delays messages, unless a full queue blocks their producers.
  if (!node.callers.some(({ mode, from }) => mode === "synchronous" || hasBoundedBacklog(from))) return false;
  if (scope !== "instance") return cache === undefined || node.callees.length > 0;
  if (failsOver || saturated) return false;
  const busiest = Math.max(
    offeredUtilization,
    rateLimit?.utilization ?? 0,
    ...node.callees.map(({ connections }) => connections?.utilization ?? 0),
  );
  return busiest >= riskyUtilization * (1 - lostFraction);
}

function hasBoundedBacklog({ role, settings }: NodeFacts): boolean {
  return role === "broker" && typeof settings["maxMessages"] === "number";
}

function describeFailingOutage(context: StructureContext, consequence: Consequence): StructuralFinding {
  const { analysis, design, report, nameOf } = context;
  const { loss, saturated, moreLoaded, failedPerSecond } = consequence;
  const { target, scope, repairMs } = loss;
  const component = itemById(design.nodes, target);
  const journeys = consequence.journeys
    .map(({ id, failedPerSecond: failed, offeredPerSecond }) => ({ id, errorRate: failed / offeredPerSecond }))
    .filter(({ errorRate }) => errorRate > minErrorRate);
  const overloaded = saturated.map(({ node, utilization }) => ({
    id: node,
    utilization,
    arrivalsPerSecond:
      moreLoaded.find((loaded) => loaded.node === node)?.arrivalsAfter ??
      itemById(report.nodes, node)?.arrivalsPerSecond ??
      0,
  }));
  const mtbfHours = component === undefined ? null : numericSetting(component, "mtbfHours");
  const minutesPerYear =
    scope === "instance" && mtbfHours !== null
      ? failureMinutesPerYear(mtbfHours / (component?.metrics.instances ?? 1), (repairMs ?? 0) / 60_000)
      : (1 - (itemById(report.nodes, target)?.availability ?? 1)) * minutesPerAverageYear;
  const [worst] = overloaded;
  const outage: OutageImpact = {
    unit: scope === "instance" ? "instance" : "component",
    journeys,
    overloaded,
    downtimeMinutesPerYear: minutesPerYear,
    summary: `${worst === undefined ? "Traffic isn't rerouted, down" : `At ${formatPercent(worst.utilization)} of capacity for`} about ${formatDowntime(minutesPerYear)} a year`,
  };
  const { design: document } = analysis.compiled.resolved;
  return {
    nodes: [target, ...overloaded.map(({ id }) => id)],
    at: [target],
    budgetImpact: { lost: 1, journeys: new Map(journeys.map(({ id, errorRate }) => [id, errorRate])), minutesPerYear },
    title: formatTitle(context, target, outage),
    outageUnderLoad: outage,
    evidence: { failedPerSecond, ...(worst !== undefined && { utilizationAfter: worst.utilization }) },
    impact: [
      ...describeLoadImpact(document, consequence).slice(0, 1),
      ...describeUserImpact(document, consequence),
    ].join(" "),
    detection: `Failed health checks on ${nameOf(target)}, followed by a rising error rate.`,
    response: `Shed load until ${nameOf(target)} is back.`,
    prevention:
      worst === undefined
        ? `Add redundancy to ${nameOf(target)}, or give its callers a fallback.`
        : `Add enough capacity to ${nameOf(worst.id)} to absorb the failure.`,
    ...(component === undefined ? {} : fixFor(component, scope)),
  };
}

function fixFor(node: NodeFacts, scope: Outage["scope"]): Pick<Finding, "fix"> {
  const { id, name, role, settings, metrics } = node;
  const instances = metrics.instances ?? 1;
  if (role === "cache" && settings["copies"] === 1)
    return {
      fix: { title: `Replicate ${name}`, edit: { nodeSettings: { [id]: replicatedCacheSettings(instances) } } },
    };
  if (scope !== "instance") return redundancyFix(node);
  // Timeouts or a full queue can fail requests at a count that meets the sizing policy.
  return setInstancesFix(node, metrics.instancesRecommended ?? instances + 1);
}

export const singlePointRules: readonly StructuralRule[] = [
  noRedundancy,
  // A separate check, so that the first one reports without waiting for a solution.
  { ...noRedundancy, check: stalledWorkCheck(({ role }) => role !== "server") },
  singleConsumer,
  insufficientRedundancy,
];
