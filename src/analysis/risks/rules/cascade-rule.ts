import { hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { maxCallDurationMs, suggestedTimeoutMs } from "#src/core/component-api/rules/fixes.ts";
import {
  busyFractionOf,
  idleThreadsOf,
  isAlwaysCalled,
  isBlocking,
  totalConcurrencyOf,
} from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { ascending, maxOf } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatMultiple } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { callsMadeBy } from "../evaluation/proxied-calls.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/**
 * A callee can stay this many times slower for days. A hang only delays async work, so async callers are reported only
 * if a smaller slowdown blocks all their threads.
 */
const maxSustainedSlowdown = 10;

/** If the threads last longer than this, an alert fires before they run out (an estimate). */
const reactionMs = 120_000;

/** Blocking calls have no circuit breaker, and they exhaust the thread pool before the first hung call times out. */
export const cascadeRule = nodeRule({
  id: "gateway.cascade",
  category: "hang",
  harm: "degradation",
  reads: "spare-capacity",
  source: "Nygard 2018, Release It!, ch. 4: cascading failures, blocked threads; Little 1961.",
  appliesTo: isBlocking,
  check(node) {
    const hasSyncCallers = node.callers.some(({ mode }) => mode === "synchronous");
    const calls = callsMadeBy(node)
      .filter(
        (call) => canExhaustThreads(call) && (hasSyncCallers || slowdownToExhaustion(call) < maxSustainedSlowdown),
      )
      .sort(ascending(slowdownToExhaustion));
    const [call, ...others] = calls;
    if (call === undefined) return null;
    const { to, timeoutMs } = call;
    const [workers, slowdown, afterMs] = [
      totalConcurrencyOf(node),
      smallestSlowdown(call),
      // A request blocks on its first call, however many it would make.
      timeToExhaustionMs(call) * Math.max(1, call.callsPerSecond / node.metrics.demandPerSecond),
    ];
    const isFunction = node.kind === "serverless-function";
    const units = isFunction ? "concurrent executions" : "threads";
    // The hang ends first, or a function's own timeout does (assumed to be 30 s).
    if (afterMs > (isFunction ? 30_000 : hangMinutesPerYear * 60_000)) return null;
    // A timeout saves no requests if they all need the data store.
    const isInevitable = !!node.definition.guessed && to.role === "store" && isAlwaysCalled(call);
    const isUrgent = hasSyncCallers && !isInevitable && afterMs <= reactionMs;
    const isGeneric = !isUrgent && timeoutMs === null;
    const timeoutNote =
      timeoutMs === null ? "" : ` The ${formatDurationMs(timeoutMs)} timeout is too long to prevent this.`;
    return {
      nodes: [to],
      edges: [call],
      budgetImpact: { [hasSyncCallers ? "lost" : "degraded"]: 1, minutesPerYear: hangMinutesPerYear },
      ...(isGeneric && { topic: "timeouts", harm: "hygiene" }),
      title: `A slowdown in ${to.name} ${hasSyncCallers && !isGeneric ? "takes down" : "stalls"} ${node.name}`,
      evidence: {
        smallestSlowdown: slowdown,
        workers,
        busyWorkers: workers - idleThreadsOf(node),
        fullAfterMs: afterMs,
      },
      impact: `If ${to.name} hangs, all ${formatCount(workers)} ${units} of ${node.name} block within ${formatDurationMs(afterMs)}, and it stops serving requests.${slowdown < maxSustainedSlowdown ? ` A ${formatMultiple(slowdown)} slowdown is enough.` : ""}${timeoutNote}${others.length === 0 ? "" : ` ${formatNameList(others.map((other) => other.to.name))} can cause the same failure.`}`,
      detection: `More than 80% of the ${units} in ${node.name} are busy while its CPU is idle.`,
      response: `Stop calling ${to.name} until it recovers.`,
      prevention: "Set a timeout just above the slowest normal response, and add a circuit breaker.",
      ...timeoutAndBreakerFix(calls),
    };
  },
});

/** Returns the time until all threads are blocked, assuming that no call returns. */
function timeToExhaustionMs({ from, callsPerSecond }: CallFacts): number {
  return (idleThreadsOf(from) / callsPerSecond) * 1000;
}

/**
 * Returns the callee slowdown factor at which λ × blocking time equals the thread count (Little's law). Ignores
 * queueing, which only lowers the factor.
 */
function slowdownToExhaustion(call: CallFacts): number {
  return 1 + timeToExhaustionMs(call) / (call.to.metrics.residenceMs.mean ?? 0);
}

/**
 * Returns the smallest slowdown that exhausts the caller's threads or saturates the callee, which also blocks the
 * caller. It never exceeds the slowdown that `database.slow-query` reports.
 */
function smallestSlowdown(call: CallFacts): number {
  return clamp(1 / busyFractionOf(call.to), 1, slowdownToExhaustion(call));
}

function canExhaustThreads(call: CallFacts): boolean {
  const { mode, to, timeoutMs, hasCircuitBreaker } = call;
  if (mode !== "synchronous" || hasCircuitBreaker || to.kind === "circuit-breaker") return false;
  const normalMs = to.metrics.residenceMs.mean ?? 0;
  return (
    Number.isFinite(slowdownToExhaustion(call)) &&
    (timeoutMs === null || maxCallDurationMs(call) > normalMs + timeToExhaustionMs(call))
  );
}

/** Proposes timeouts that allow normal responses, plus circuit breakers if those timeouts are still too long. */
function timeoutAndBreakerFix(calls: readonly CallFacts[]): Pick<Finding, "fix"> {
  const changes = calls.map((call) => {
    const timeoutMs = Math.min(call.timeoutMs ?? Number.POSITIVE_INFINITY, suggestedTimeoutMs(call));
    return {
      call,
      settings: { timeoutMs, ...(canExhaustThreads({ ...call, timeoutMs }) && { circuitBreaker: true }) },
    };
  });
  const longest = maxOf(changes, ({ settings }) => settings.timeoutMs);
  if (!Number.isFinite(longest)) return {};
  const breakerTargets = changes.filter(({ settings }) => settings.circuitBreaker).map(({ call }) => call.to.name);
  return {
    fix: {
      title: `Set a ${formatDurationMs(longest)} timeout${breakerTargets.length === 0 ? "" : ` and add a circuit breaker for ${formatNameList(breakerTargets)}`}`,
      edit: { edgeSettings: Object.fromEntries(changes.map(({ call, settings }) => [call.id, settings])) },
    },
  };
}
