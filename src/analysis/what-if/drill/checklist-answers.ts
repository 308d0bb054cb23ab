import { busyJourneyIds } from "#src/analysis/compile/journey-rates.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import type { Design } from "#src/core/design/document.ts";
import type { ChecklistQuestion } from "#src/core/design/failure-answers.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { isBacklogged, isDown } from "#src/core/engine/model/journey-outcome.ts";
import { isOverloadedOrBlocked, isThrottled } from "#src/core/results/loads-report.ts";
import { excluding, maxOf } from "#src/core/util/collections.ts";
import {
  capitalize,
  formatCount,
  formatDurationMs,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { describeOutageImpact } from "../describe-journey-impact.ts";
import { describeRecoveryDelay } from "../format-recovery.ts";
import { listNodes } from "../format-what-if.ts";
import type { Consequence } from "../outage-impact-types.ts";
import { addedFailuresPerSecond, isWorse } from "../outcome-change.ts";
import { findDetector } from "./describe-detection.ts";
import { describeBlockedTransactions, describeImpact } from "./describe-impact.ts";
import { describeLostData, noBackup } from "./describe-recovery.ts";
import { describeFailover } from "./describe-response.ts";
import { isFromBroker, listCallers, type OutageFacts } from "./outage-facts.ts";

export interface ChecklistAnswer {
  /** `known`: computed from the design. `assumed`: based on defaults. `open`: not specified. */
  readonly state: "known" | "assumed" | "open";
  readonly text: string;
}

const known = (text: string): ChecklistAnswer => ({ state: "known", text });
const open = (text: string): ChecklistAnswer => ({ state: "open", text });
const knownUnless = (assumed: string | null, clause: string, rest = ""): ChecklistAnswer =>
  assumed === null
    ? known(`${clause}.${rest}`)
    : { state: "assumed", text: `${clause}, assuming the default ${assumed}.${rest}` };

/** Each answer is about a component's total outage, or about its smallest possible failure. */
export const answerers: Readonly<
  Record<ChecklistQuestion, (whole: OutageFacts, smallest: OutageFacts) => ChecklistAnswer>
> = {
  failureSeen(_, smallest) {
    const detector = findDetector(smallest);
    return detector ? known(`${detector.subject} detect it.`) : open("Unknown. The design has no health check for it.");
  },

  slowOrDown(facts) {
    const syncCalls = facts.calls.filter(({ metrics }) => metrics.mode === "synchronous");
    if (syncCalls.every(isFromBroker)) {
      const brokers = listCallers(facts, isFromBroker);
      return brokers
        ? known(`If it's slow, the backlog in ${brokers} grows. If it's down, no messages are consumed.`)
        : open("Unknown. No latency threshold is set.");
    }
    const callers = listCallers(facts, (call) => syncCalls.includes(call) && call.timeoutMs === null);
    if (callers) return open(`Calls from ${callers} have no timeout, so a slowdown looks the same as an outage.`);
    const longestMs = maxOf(syncCalls, ({ timeoutMs }) => Number(timeoutMs));
    const p99 = facts.metrics?.residenceMs.p99;
    return known(
      `Calls time out after ${formatDurationMs(longestMs)}.${p99 == null ? "" : ` Its own p99 latency is ${formatDurationMs(p99)}.`}`,
    );
  },

  silentFailure({ kind: { role }, metrics }) {
    const stale = metrics?.cache?.staleReadShare;
    if (stale != null) return known(`${formatPercent(stale)} of reads are stale. Monitor the age of the cached data.`);
    const failure = isStoreRole(role) ? "data corruption" : role === "broker" ? "lost messages" : "incorrect responses";
    return open(`The design doesn't specify how to detect ${failure}.`);
  },

  whatBreaks: (whole) => known(describeImpact(whole)),

  degradedMode: (whole) => known(describeDegradedMode(whole)),

  usersSee({ consequence: { journeys, interruption, fallbacks, goneWithout }, design }) {
    const affected = journeys.length > 0 ? journeys : (interruption?.journeys ?? []);
    const failing = affected.filter((each) => isWorse(each) && addedFailuresPerSecond(each) > 0);
    const slow = affected.filter((each) => isBacklogged(each.after) || !failing.includes(each));
    const symptoms = Object.entries({
      "errors in": listJourneys(design, failing),
      "fallback responses from": listNodes(design, fallbacks),
      "responses without data from": listNodes(design, goneWithout),
      "slow responses in": listJourneys(design, slow),
    }).flatMap(([symptom, names]) => (names ? `${symptom} ${names}` : []));
    return known(`${capitalize(joinWithAnd(symptoms)) || "No visible impact"}.`);
  },

  timeToDetect(_, smallest) {
    const detector = findDetector(smallest);
    return detector
      ? knownUnless(detector.assumed, capitalize(detector.when))
      : open("Unknown. No health check or interval is set.");
  },

  timeToRecover(_, { consequence, design, node, failover }) {
    const { repairMs } = consequence.loss;
    if (repairMs === null) return open("Unknown. No repair time is set.");
    const first = failover ? `Failover takes ${formatDurationMs(failover.detectionMs + failover.promotionMs)}. ` : "";
    return knownUnless(
      node.settings?.["mttrMinutes"] === undefined ? "MTTR" : null,
      `${first}The repair takes ${formatDurationMs(repairMs)} on average`,
      ["", ...describeRecoveryDelay(design, consequence)].join(" "),
    );
  },

  automaticRecovery(_, smallest) {
    const [failover] = describeFailover(smallest);
    return failover ? known(failover) : open("The design doesn't specify how it's restarted.");
  },

  dataLost(facts) {
    const [lost, { role }] = [describeLostData(facts), facts.kind];
    if (lost.length > 0) return (lost.includes(noBackup) ? open : known)(lost.join(" "));
    if (describeBlockedTransactions(facts).length > 0)
      return open(
        "The design doesn't specify where its commit log is stored. Without the log, prepared transactions stay in doubt.",
      );
    if (role === "store" || role === "broker")
      return open("The design doesn't specify what data survives a disk failure.");
    if (role === "external") return open("The design doesn't specify the provider's durability.");
    return known(
      role === "cache" || role === "replica"
        ? "None. All of its data is also stored elsewhere."
        : "None. It's stateless.",
    );
  },

  redundancy({ reliability: { units, unitsActive = units }, failover, metrics }) {
    if (unitsActive < units) {
      const active = unitsActive === 1 ? "one active instance" : `${formatCount(unitsActive)} active instances`;
      return known(`Yes. It has ${formatCountOf(units - unitsActive, "standby")} for ${active}.`);
    }
    if (units > 1) return known(`Yes. It has ${formatCount(units)} instances.`);
    if (failover !== null) return known("Yes. It can fail over to a replica.");
    return known(
      metrics?.availabilityFrom === "service-level"
        ? "The design has one, and the provider manages its redundancy."
        : "No. It has only one instance.",
    );
  },

  isolation(facts) {
    const [locked] = describeBlockedTransactions(facts);
    if (locked) return known(`Yes. ${locked}`);
    const overloaded = listNodes(facts.design, facts.consequence.saturated);
    const spread = overloaded
      ? `Yes. Its outage overloads ${overloaded}.`
      : "Its outage doesn't overload other components.";
    const callers = listCallers(
      facts,
      ({ metrics, timeoutMs }) =>
        metrics.mode === "synchronous" && timeoutMs === null && metrics.circuitBreaker === null,
    );
    return known(
      callers ? `${spread} If it hangs, ${callers} can hang too, because the calls have no timeout.` : spread,
    );
  },

  limits({ metrics }) {
    if (metrics?.capacityPerSecond == null) return open("Unknown. Its capacity isn't set.");
    const { capacityPerSecond, rateLimit, headroom, demandUtilization } = metrics;
    const limit = rateLimit ? ` Its rate limit is ${formatRateOf(rateLimit.ratePerSecond)}.` : "";
    if (headroom === null || demandUtilization === 0)
      return known(`It can handle ${formatRateOf(capacityPerSecond)} and currently has no traffic.${limit}`);
    const opening =
      isOverloadedOrBlocked(metrics) || isThrottled(metrics)
        ? "Yes. With today's capacity, it's already"
        : `Yes, at ${formatLimit(headroom)} its current load. It now runs`;
    return known(`${opening} at ${formatUtilization(demandUtilization)} utilization.${limit}`);
  },

  /** The only evidence in a design is a scenario that simulates the outage. */
  tested({ design, downIds }) {
    const scenarios = [...design.scenarios.values()].filter(({ effects = [] }) =>
      effects.some(({ type, target = "" }) => type === "down" && downIds.has(target)),
    );
    const names = formatShortList(scenarios.map(({ id, name = id }) => name));
    return open(`The design doesn't record a test in the live system.${names && ` To simulate it, run ${names}.`}`);
  },

  runbook: () => open("Unknown. Add the location of the runbook."),

  lastFailover: (_, { failover, reliability }) =>
    failover === null && reliability.units === 1
      ? known("It has no failover to test.")
      : open("Unknown. Add the date of the last test."),
};

function listJourneys(design: Design, journeys: Consequence["journeys"]): string {
  return formatShortList(journeys.map(({ id }) => journeyPhrase(design, id)));
}

function describeDegradedMode({ consequence, design }: OutageFacts): string {
  const { journeys, interruption, fallbacks, goneWithout, dropped, backlogs, verdict } = consequence;
  if (verdict === "fine") return "Yes. Users aren't affected.";
  const lost = journeys.filter(({ after }) => isDown(after));
  if (lost.length === busyJourneyIds(design).length) return "No. All requests fail.";
  if (lost.length > 0) {
    const degraded = listJourneys(design, excluding(journeys, lost));
    return `Not for ${listJourneys(design, lost)}. ${degraded ? `Service is degraded for ${degraded}` : "The other journeys keep working"}.`;
  }
  if (journeys.some(isWorse)) return `Partially. ${capitalize(describeOutageImpact(design, consequence))}.`;
  if (interruption !== null) return `Yes, after a ${formatDurationMs(interruption.lastsMs)} failover.`;
  if (fallbacks.length > 0) return `Yes. Requests fall back to ${listNodes(design, fallbacks)}.`;
  if (goneWithout.length > 0) return `Yes. Requests succeed without data from ${listNodes(design, goneWithout)}.`;
  if (dropped.length > 0) return "Yes, but its async work is lost.";
  return backlogs.length > 0 ? "Yes. Its work is queued until it recovers." : "Yes, with higher latency.";
}
