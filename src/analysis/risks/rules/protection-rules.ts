import { assumedLimitOf } from "#src/analysis/metrics/assumed-limits.ts";
import {
  downtimeMinutes,
  fails,
  failsConstantly,
  failureMinutesPerYear,
  hangMinutesPerYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import { maxCallDurationMs, roundUpToNice } from "#src/core/component-api/rules/fixes.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { edgeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { circuitBreakerDefaults } from "#src/core/design/circuit-breaker.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxBy, maxOf } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { StructuralFinding, StructuralRule } from "../evaluation/structural-rule.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/** A circuit breaker's open duration exceeds the RTO. */
export const breakerStuck = nodeRule({
  id: "gateway.breaker-stuck",
  category: "recovery",
  harm: "missed-objective",
  source: "Nygard 2018, Release It!, ch. 5: circuit breaker, half open.",
  check(node, { design }) {
    const { recoveryTimeObjectiveMs: rtoMs } = design.requirements;
    if (rtoMs === undefined) return null;
    return node.callees.flatMap((call): readonly StructuralFinding[] => {
      const openMs = openMsOf(call);
      if (openMs === null || openMs <= rtoMs || call.callsPerSecond === 0) return [];
      const mtbfHours = numericSetting(call.to, "mtbfHours") ?? Number.POSITIVE_INFINITY;
      return [
        {
          nodes: [call.to],
          edges: [call],
          budgetImpact: fails(failureMinutesPerYear(mtbfHours, openMs / 60_000)),
          title: `${node.name} keeps rejecting calls to ${call.to.name} after it recovers`,
          evidence: { openMs, recoveryTimeObjectiveMs: rtoMs, callsPerSecond: call.callsPerSecond },
          impact: `The circuit breaker rejects ${formatRateOf(call.callsPerSecond, "calls")} for ${formatDurationMs(openMs)} before it retries. The RTO is ${formatDurationMs(rtoMs)}.`,
          detection: `Calls are rejected while ${call.to.name} passes health checks.`,
          response: "Close the circuit breaker manually.",
          prevention: "Let the breaker send a few trial calls after several seconds.",
        },
      ];
    });
  },
});

/** Returns the open duration of the call's circuit breaker, or null if it has none. */
function openMsOf(call: CallFacts): number | null {
  if (!call.hasCircuitBreaker) return null;
  const { circuitBreaker } = edgeSettingsOf(call.definition);
  if (typeof circuitBreaker === "object") return circuitBreaker.openMs ?? circuitBreakerDefaults.openMs;
  return numericSetting(call.from, "openMs") ?? circuitBreakerDefaults.openMs;
}

const unboundedCallsOf = ({ mode, timeoutMs, to }: CallFacts): readonly CallFacts[] =>
  mode === "synchronous" && timeoutMs === null ? to.callees : [];

/** A timeout is shorter than the callee's p99 latency, or than the callee's own calls with retries. */
export const aggressiveTimeout = nodeRule({
  id: "gateway.aggressive-timeout",
  category: "timeout",
  harm: "failing",
  source:
    "Nygard 2018, Release It!, ch. 5: timeouts; Beyer et al. 2016, Site Reliability Engineering, ch. 22: deadline propagation.",
  check: (node) =>
    node.callees.flatMap((call): readonly StructuralFinding[] => {
      const { to, timeoutMs, networkMs } = call;
      const p99Ms = (to.metrics.residenceMs.p99 ?? 0) + networkMs;
      const inner = timeoutMs === null ? [] : [...reachableFrom(to.callees, unboundedCallsOf)];
      const downstreamMs = maxOf(inner, maxCallDurationMs, 0);
      if (timeoutMs === null || call.callsPerSecond === 0 || Math.max(p99Ms, downstreamMs) <= timeoutMs) return [];
      // A short timeout on an optional call is intentional.
      if (call.optional) return [];
      // A gateway's response timeout has its own rule, and no connection setting can raise it.
      if (timeoutMs === node.settings["longestAnswerMs"]) return [];
      const attempts = (call.retries + 1) * (1 + maxOf(inner, ({ retries }) => retries, 0));
      const isBelowP99 = p99Ms > timeoutMs;
      // Queueing at an assumed limit is no more certain than the overload that follows it.
      const isAssumed =
        exceedsTarget(to.metrics.demandUtilization) && assumedLimitOf(to.definition, to.metrics) !== null;
      const suggestedMs = roundUpToNice(1.2 * Math.max(p99Ms, downstreamMs));
      return [
        {
          nodes: [to],
          edges: [call],
          budgetImpact: isBelowP99
            ? failsConstantly(0.01)
            : { [call.retries > 0 ? "lost" : "degraded"]: 1, minutesPerYear: hangMinutesPerYear },
          ...(isAssumed && { assumption: `the default capacity of ${to.name}` }),
          ...(!isBelowP99 && { harm: "degradation", isConfigured: true }),
          title: isBelowP99
            ? `${node.name} times out on calls to ${to.name} that would succeed`
            : `${node.name} times out while ${to.name} is still waiting`,
          evidence: { timeoutMs, usualMsP99: p99Ms, calleeMaySpendMs: downstreamMs },
          impact: isBelowP99
            ? `The timeout is ${formatDurationMs(timeoutMs)}, but p99 latency is ${formatDurationMs(p99Ms)}. More than 1% of calls time out, and their work is wasted.`
            : `It times out after ${formatDurationMs(timeoutMs)}, but ${to.name} can spend ${formatDurationMs(downstreamMs)} on a downstream call. That work is wasted${call.retries > 0 ? `, and ${attempts > call.retries + 1 ? "nested " : ""}retries start it up to ${attempts} times` : ""}.`,
          detection: `Calls time out at the caller but complete at ${to.name}.`,
          response: "Raise the timeout while the load is high.",
          prevention: "Set the timeout above the slowest normal response, and use shorter timeouts further downstream.",
          fix: edgeFix(`Raise the timeout to ${formatDurationMs(suggestedMs)}`, [call], { timeoutMs: suggestedMs }),
        },
      ];
    }),
});

/** If fewer than this fraction of requests call the authentication service, its responses are assumed to be cached. */
const minUncachedFraction = 0.5;

/** At least half of a component's requests call an authentication service synchronously. */
export const authenticationDown: StructuralRule = {
  id: "gateway.auth-down",
  category: "failure",
  harm: "degradation",
  waitsForReview: false,
  source: "Jones, Bradley, and Sakimura 2015, RFC 7519: locally verifiable tokens.",
  check: ({ design }) =>
    design.nodes
      .filter(({ kind }) => kind === "authentication-service")
      .flatMap((authentication) => {
        const calls = authentication.callers.filter(
          ({ from, mode, optional, callsPerSecond, isAdmissionCheck }) =>
            !optional &&
            (from.role === "server" || isAdmissionCheck) &&
            mode === "synchronous" &&
            callsPerSecond >= minUncachedFraction * from.metrics.completedPerSecond &&
            callsPerSecond > 0,
        );
        const busiest = maxBy(calls, (item) => item.callsPerSecond);
        if (busiest === undefined) return [];
        const { availability } = authentication.metrics;
        const fraction = Math.min(1, busiest.callsPerSecond / busiest.from.metrics.completedPerSecond);
        return [
          {
            nodes: [busiest.from, authentication],
            cause: authentication,
            edges: calls,
            budgetImpact: { lost: fraction, minutesPerYear: downtimeMinutes(authentication.metrics.availability) },
            title: `${busiest.from.name} fails if ${authentication.name} is down`,
            evidence: { shareThatAsks: fraction, callsPerSecond: busiest.callsPerSecond, availability },
            impact: `${formatPercent(fraction)} of its requests (${formatRateOf(busiest.callsPerSecond)}) call ${authentication.name}. They fail during its outages, even if everything else is healthy.`,
            detection: `${authentication.name} returns errors, and ${busiest.from.name} returns 401 or 503 responses.`,
            response: "Temporarily accept existing sessions without revalidating them.",
            prevention: `Verify signed tokens locally${busiest.isAdmissionCheck ? ` (set the authentication time of ${busiest.from.name})` : ""}, or cache authentication results for a few minutes.`,
          },
        ];
      }),
};
