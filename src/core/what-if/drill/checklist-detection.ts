import { unique } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { formatShortList } from "../format-what-if.ts";
import type { Answers, ChecklistAnswer, NodeOutages } from "./checklist-answer.ts";
import { findDetector } from "./describe-detection.ts";
import { callersOf, type OutageFacts } from "./outage-facts.ts";

export function detectionAnswers({
  whole,
  smallest,
}: NodeOutages): Answers<"failureSeen" | "slowOrDown" | "silentFailure" | "timeToDetect"> {
  return {
    failureSeen: failureSeen(smallest),
    slowOrDown: slowOrDown(whole),
    silentFailure: silentFailure(whole),
    timeToDetect: timeToDetect(smallest),
  };
}

function failureSeen(facts: OutageFacts): ChecklistAnswer {
  const detection = findDetector(facts);
  if (detection === null) return { state: "open", text: "Unknown. The design has no health check for it." };
  const text =
    detection.by === "copies"
      ? "Its replicas detect missed heartbeats."
      : `Health checks from ${formatShortList(detection.names)} detect it.`;
  return { state: "known", text };
}

function timeToDetect(facts: OutageFacts): ChecklistAnswer {
  const detection = findDetector(facts);
  if (detection === null) return { state: "open", text: "Unknown. No health check or interval is set." };
  const within = detection.withinMs === 0 ? "Immediately" : `Within ${formatDurationMs(detection.withinMs)}`;
  if (detection.isConfigured) return { state: "known", text: `${within}.` };
  const missing = detection.by === "copies" ? "failure detection time" : "health check interval";
  return { state: "assumed", text: `${within}, assuming the default ${missing}.` };
}

function slowOrDown(facts: OutageFacts): ChecklistAnswer {
  const syncCalls = facts.calls.filter(({ metrics }) => metrics.mode === "synchronous");
  const brokers = callersOf(facts, "broker");
  if (syncCalls.every(({ from }) => facts.catalog.get(from.kind)?.role === "broker")) {
    return brokers.length === 0
      ? { state: "open", text: "Unknown. No latency threshold is set." }
      : {
          state: "known",
          text: `If it's slow, the backlog in ${formatShortList(brokers)} grows. If it's down, no messages are consumed.`,
        };
  }
  const withoutTimeout = syncCalls.filter(({ edge }) => edge.settings?.["timeoutMs"] === undefined);
  if (withoutTimeout.length > 0) {
    const callers = formatShortList(unique(withoutTimeout.map(({ from }) => from.name ?? from.id)));
    return {
      state: "open",
      text: `Calls from ${callers} have no timeout, so a slowdown looks the same as an outage.`,
    };
  }
  const longest = Math.max(...syncCalls.map(({ edge }) => Number(edge.settings?.["timeoutMs"])));
  const p99 = facts.metrics?.residenceMs.p99 ?? null;
  const latencyNote = p99 === null ? "" : ` Its own p99 latency is ${formatDurationMs(p99)}.`;
  return { state: "known", text: `Calls time out after ${formatDurationMs(longest)}.${latencyNote}` };
}

function silentFailure({ kind, metrics }: OutageFacts): ChecklistAnswer {
  const stale = metrics?.cache?.staleReadShare ?? null;
  if (stale !== null)
    return { state: "known", text: `${formatPercent(stale)} of reads are stale. Monitor the age of the cached data.` };
  const failure =
    kind.role === "store" || kind.role === "replica"
      ? "data corruption"
      : kind.role === "broker"
        ? "lost messages"
        : "incorrect responses";
  return { state: "open", text: `The design doesn't specify how to detect ${failure}.` };
}
