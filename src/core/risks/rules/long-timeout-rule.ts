import { hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { maxCallDurationMs, suggestedTimeoutMs, timeoutFix } from "#src/core/component-api/rules/fixes.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import type { StructuralFinding, StructuralRule } from "../evaluation/structural-rule.ts";

/** Users abandon a request after this long. */
const userPatienceMs = 10_000;
/** By convention, a timeout is excessive at this multiple of what normal responses need. */
const excessiveTimeoutFactor = 10;

export const longTimeoutRule: StructuralRule = {
  id: "structure.long-timeout",
  title: "Excessive timeout",
  waitsForReview: true,
  firesWhen:
    "A user-facing call has no circuit breaker, and its timeout is at least 10 s and 10× what normal responses need.",
  source:
    "Nygard 2018, Release It!, ch. 5: timeouts; Nielsen 1993, Usability Engineering: response time limits (citation not verified).",
  check: ({ design }) =>
    design.nodes
      // Other rules cover services with blocking I/O.
      .filter(({ role, settings }) => role === "server" && settings["holdsWorkerWhileWaiting"] !== true)
      .flatMap((node): readonly StructuralFinding[] => {
        const calls = node.callees.filter(isTooLong).sort(descending(openCallsOf));
        const [call] = calls;
        if (call === undefined || !node.callers.some(({ mode }) => mode === "synchronous")) return [];
        const { to, timeoutMs } = call;
        const suggestedMs = suggestedTimeoutMs(call);
        return [
          {
            nodes: [node.id, to.id],
            edges: calls.map(({ id }) => id),
            at: [node.id],
            budgetImpact: { degraded: 1, minutesPerYear: hangMinutesPerYear },
            title: `${node.name} waits up to ${formatDurationMs(maxCallDurationMs(call))} for ${to.name}, longer than users will`,
            evidence: { timeoutMs, fittingTimeoutMs: suggestedMs, callsWaiting: openCallsOf(call) },
            impact: `If ${to.name} hangs, ${formatCount(Math.ceil(openCallsOf(call)))} calls stay open, each using memory and a connection. A ${formatDurationMs(suggestedMs)} timeout covers its normal responses.`,
            detection: `Calls to ${to.name} take longer than ${formatDurationMs(suggestedMs)}.`,
            response: `Stop calling ${to.name} until it recovers.`,
            prevention: "Set a timeout just above the slowest normal response, and add a circuit breaker.",
            ...timeoutFix(calls),
          },
        ];
      }),
};

/** Returns the number of open calls while the callee hangs (Little's law). */
const openCallsOf = (call: CallFacts): number => (call.callsPerSecond * maxCallDurationMs(call)) / 1000;

function isTooLong(call: CallFacts): boolean {
  const { mode, timeoutMs, hasCircuitBreaker, callsPerSecond, to } = call;
  if (timeoutMs === null || timeoutMs < userPatienceMs || mode !== "synchronous" || callsPerSecond === 0) return false;
  return (
    !hasCircuitBreaker &&
    to.kind !== "circuit-breaker" &&
    timeoutMs >= excessiveTimeoutFactor * suggestedTimeoutMs(call)
  );
}
