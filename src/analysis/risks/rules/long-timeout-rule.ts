import { degrades, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { maxCallDurationMs, suggestedTimeoutMs, timeoutFix } from "#src/core/component-api/rules/fixes.ts";
import { isBlocking, latencySloMsOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";
import { requestPathOf } from "../evaluation/user-impact.ts";

/** Users abandon a request after this long. */
const userPatienceMs = 10_000;
/** By convention, a timeout is excessive at this multiple of what normal responses need. */
const excessiveTimeoutFactor = 10;

/**
 * A user-facing call has no circuit breaker, and its timeout is at least 10 s and 10× what normal responses need.
 * Retries or a third party's timeout also count from twice the latency SLO.
 */
export const longTimeoutRule = nodeRule({
  id: "structure.long-timeout",
  category: "timeout",
  harm: "degradation",
  source:
    "Nygard 2018, Release It!, ch. 5: timeouts; Nielsen 1993, Usability Engineering: response time limits (citation not verified).",
  // Other rules cover services with blocking I/O.
  appliesTo: (node) => node.role === "server" && !isBlocking(node),
  check(node, { design }) {
    const calls = node.callees
      .filter((each) => (node.kind !== "task-scheduler" && isTooLong(each)) || exceededSloMs(each) !== null)
      .sort(descending(openCallsOf));
    const [call] = calls;
    if (call === undefined || !requestPathOf(design).has(node)) return null;
    const { to, timeoutMs } = call;
    const [suggestedMs, sloMs] = [suggestedTimeoutMs(call), exceededSloMs(call)];
    return {
      nodes: [to],
      edges: calls,
      at: [node],
      budgetImpact: degrades(hangMinutesPerYear),
      title: `${node.name} waits up to ${formatDurationMs(maxCallDurationMs(call))} for ${to.name}, ${sloMs === null ? "longer than users will" : `but the latency SLO is ${formatDurationMs(sloMs)}`}`,
      isConfigured: true,
      // Users expect analytics to be slow.
      ...(sloMs === null && to.kind === "data-warehouse" && { harm: "hygiene" }),
      evidence: { timeoutMs, fittingTimeoutMs: suggestedMs, callsWaiting: openCallsOf(call) },
      impact: `If ${to.name} hangs, ${formatCount(Math.ceil(openCallsOf(call)))} calls stay open, each using memory and a connection. ${call.retries > 0 ? `Each makes ${call.retries + 1} attempts. ` : ""}Its normal p99 latency is ${formatDurationMs(to.metrics.residenceMs.p99)}${to.callees.length > 0 && !isBlocking(to) ? ", without its own calls" : ""}.`,
      detection: `Calls to ${to.name} take longer than ${formatDurationMs(suggestedMs ?? timeoutMs)}.`,
      response: `Stop calling ${to.name} until it recovers.`,
      prevention: "Fit all attempts within one deadline and add a circuit breaker, or make the call async.",
      ...timeoutFix(calls.filter(isTooLong)),
    };
  },
});

/** Returns the number of open calls while the callee hangs (Little's law). */
const openCallsOf = (call: CallFacts): number =>
  (Math.min(call.callsPerSecond, call.from.metrics.demandPerSecond) * maxCallDurationMs(call)) / 1000;

function exceededSloMs(call: CallFacts): number | null {
  const { to, retries, hasCircuitBreaker, callsPerSecond } = call;
  if (hasCircuitBreaker || callsPerSecond === 0 || (retries === 0 && to.role !== "external" && !isTooLong(call)))
    return null;
  const sloMs = latencySloMsOf(call);
  return sloMs > 0 && maxCallDurationMs(call) >= 2 * sloMs ? sloMs : null;
}

function isTooLong(call: CallFacts): boolean {
  const { mode, timeoutMs, hasCircuitBreaker, callsPerSecond, to } = call;
  if (timeoutMs === null || timeoutMs < userPatienceMs || mode !== "synchronous" || callsPerSecond === 0) return false;
  return (
    !hasCircuitBreaker &&
    to.kind !== "circuit-breaker" &&
    timeoutMs >= excessiveTimeoutFactor * suggestedTimeoutMs(call)
  );
}
