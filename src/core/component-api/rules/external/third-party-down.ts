import { listedCalls } from "#src/core/design/route.ts";
import { formatAvailability, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { expectedDowntimeMinutes, minutesPerAverageYear } from "../failure-impact.ts";
import type { FailureRule, Finding } from "../failure-rule.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";
import { callPathsTo } from "./call-path.ts";

export const thirdPartyDownRule: FailureRule<object> = {
  id: "external.down",
  title: "Third-party outage",
  waitsForReview: false,
  firesWhen: "A journey fails whenever the service is down, and the call has no circuit breaker.",
  source: "Nygard 2018, Release It!, ch. 4 and 5: integration points, circuit breaker.",
  supersedes: ["structure.single-point-of-failure"],
  check({ node, design }) {
    const unprotectedPaths = callPathsTo(node).filter(
      ({ calls }) => !calls.some(({ hasCircuitBreaker }) => hasCircuitBreaker),
    );
    const { outageErrorRates } = node;
    const errorRateOf = ({ id }: { readonly id: string }): number => outageErrorRates.get(id) ?? 0;
    const failedJourneys = design.journeys.filter((journey) => errorRateOf(journey) > 0);
    const [worst] = failedJourneys.toSorted(
      (first, second) => errorRateOf(second) - errorRateOf(first) || first.answeredRatio - second.answeredRatio,
    );
    const [first] = unprotectedPaths;
    const { availability } = node.metrics;
    if (first === undefined || worst === undefined || availability === 1) return null;
    // Divide out the requests that this service fails, to get the journey's availability if it never failed.
    const availabilityWithout = Math.min(1, worst.answeredRatio / (1 - errorRateOf(worst) * (1 - availability)));
    const minutesPerYear = (1 - availability) * minutesPerAverageYear;
    const [withIt, withoutIt] = [formatAvailability(worst.answeredRatio), formatAvailability(availabilityWithout)];
    const comparison =
      withIt === withoutIt
        ? ""
        : `${worst.name} has ${withIt} availability, and would have ${withoutIt} without this dependency's outages. `;
    return {
      title: `${failedJourneys.map(({ name }) => name).join(", ")} ${failedJourneys.length === 1 ? "fails" : "fail"} whenever ${node.name} is down`,
      nodes: unprotectedPaths.map(({ from }) => from.id),
      edges: unprotectedPaths.map(({ call }) => call.id),
      budgetImpact: {
        journeys: outageErrorRates,
        lost: 1,
        minutesPerYear: expectedDowntimeMinutes(node.metrics),
      },
      evidence: {
        availability: worst.answeredRatio,
        availabilityWithoutIt: availabilityWithout,
        availabilityOfService: availability,
      },
      impact: `${comparison}${node.name} can be down for ${formatDurationMs(minutesPerYear * 60_000, { digits: 2 })} per year, and only its provider can fix it.`,
      detection: `${node.name} error rate above ${formatPercent(0.05)} for one minute. Provider status pages update later.`,
      response: "Stop calling the service, serve a degraded response, and notify users.",
      prevention: `${node.readsPerSecond > 0 ? "Serve a fallback, such as the last cached response" : "Queue the calls until the service recovers"}, or add a second provider. A circuit breaker avoids wasted calls during the outage.`,
      ...fallbackProvider(node),
    };
  },
};

/** Truncates the ID so that it fits in 64 characters with the suffix. */
const fallbackId = (id: string): string => `${id.slice(-55)}-fallback`;

/**
 * Returns true if a fallback edge would cover only this call. On a router or in a parallel group, it would cover the
 * other calls too.
 */
function canHaveOwnFallback({ id, from }: CallFacts): boolean {
  return [from.callees, ...from.visits.map(({ journey }) => from.calleesFor(journey.id))].every((calls) => {
    const order = calls.find((call) => call.id === id)?.order;
    return calls.every((other) => other.id === id || (from.role === "server" && other.order !== order));
  });
}

/** Routes don't list fallbacks, so a fallback's connection needs each journey's call count. */
function routedCounts(from: NodeFacts, edgeId: string): { readonly calls?: Readonly<Record<string, number>> } {
  if (from.visits.every(({ journey }) => listedCalls(journey.definition, from.id) === null)) return {};
  const counts = from.visits.flatMap(({ journey }) => {
    const calls = from.calleesFor(journey.id).find(({ id }) => id === edgeId)?.calls;
    return calls === undefined
      ? []
      : [[journey.id, typeof calls === "number" ? calls : (calls[journey.id] ?? 0)] as const];
  });
  return { calls: Object.fromEntries(counts) };
}

/** A circuit breaker only makes the calls fail faster. To succeed during the outage, they need another provider. */
function fallbackProvider({ id, name, kind, definition, callers }: NodeFacts): Pick<Finding, "fix"> {
  const calls = callers.filter(({ mode, condition }) => mode === "synchronous" && condition !== "fallback");
  if (!calls.every(canHaveOwnFallback)) return {};
  const provider = { id: fallbackId(id), kind, name: `${name} fallback`, settings: definition.settings ?? {} };
  const newEdges = calls.map(({ id: edgeId, from, order, definition: { settings = {} } }) => {
    // Drop the `of` setting, because a fallback call doesn't depend on a cache hit or miss.
    const { of: _cache, ...copied } = settings;
    const fallback = { ...copied, ...routedCounts(from, edgeId), condition: "fallback", order };
    return { id: fallbackId(edgeId), source: from.id, target: provider.id, settings: fallback };
  });
  return {
    fix: { title: `Add a fallback provider for ${name}`, edit: { newNodes: [provider], newEdges } },
  };
}
