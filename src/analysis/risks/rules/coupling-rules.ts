import { applicationServers } from "#src/core/component-api/rules/application-servers.ts";
import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { upstreamNodes, writersOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { idsOf, maxBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { skipProxies } from "../evaluation/proxied-calls.ts";
import { hazardRule } from "../evaluation/structural-rule.ts";
import { requestPathOf } from "../evaluation/user-impact.ts";
import { isRequiredCall } from "./dependent-traffic.ts";
import { isWriteCall } from "./ownership-rules.ts";

const runsCode = ({ kind }: NodeFacts): boolean => applicationServers.has(kind) || kind === "serverless-function";
const namesOf = (calls: readonly CallFacts[]): string =>
  formatNameList(
    calls.map(({ to }) => to.name),
    4,
  );

/** Returns the required calls that most of one journey's requests make, which excludes alternatives. */
function commonCalls(node: NodeFacts, { journey, perSecond }: NodeFacts["visits"][number]): readonly CallFacts[] {
  const ids = new Set(idsOf(node.calleesFor(journey.id).filter(isRequiredCall)));
  const isCommon = ({ to, callsPerSecond }: CallFacts): boolean =>
    callsPerSecond > 0 && to.visits.some((visit) => visit.journey === journey && visit.perSecond > 0.9 * perSecond);
  return node.callees.filter((call) => ids.has(call.id) && isCommon(call));
}

/** A request doesn't wait for a message's consumer, but it fails if the broker doesn't accept the message. */
const isAwaitedPublish = ({ to, callerWaits, optional, condition }: CallFacts): boolean =>
  to.role === "broker" && callerWaits && !optional && condition !== "fallback";

/** With fewer services, one is usually only a lookup or a check. */
const minServices = 3;

const isCoordinated = (node: NodeFacts): boolean =>
  [...upstreamNodes(node)].some(({ kind }) => kind === "saga-orchestrator" || kind === "two-phase-commit");

/** Without a saga, one request charges a payment and writes elsewhere, or writes through three services. */
export const partialWrite = hazardRule({
  id: "structure.partial-write",
  category: "consistency",
  harm: "degradation",
  source: "Garcia-Molina and Salem 1987, Sagas (citation not verified).",
  check(node, context) {
    if (!runsCode(node) || node.callees.length < 2 || !requestPathOf(context.design).has(node)) return null;
    const isProvider = ({ to }: CallFacts): boolean => to.kind === "payment-provider";
    const isWrite = (call: CallFacts): boolean => isWriteCall(context, call);
    const writes = node.callees.filter((call) => isRequiredCall(call) && isWrite(call));
    const charge = writes.find(
      (call) => isProvider(call) || call.to.callees.some((next) => isProvider(next) && isRequiredCall(next)),
    );
    for (const visit of writes.length < 2 ? [] : node.visits.filter(({ writesPerSecond }) => writesPerSecond > 0)) {
      const steps = commonCalls(node, visit).filter((call) => call !== charge && writes.includes(call));
      // A service that also gets reads may only be looking something up.
      const services = steps.filter(({ to }) => runsCode(to) && (to.readsPerSecond === 0 || node.readsPerSecond === 0));
      const stores = steps.flatMap(skipProxies).filter((call) => call.to.role === "store" && isWrite(call));
      const isCharged = charge?.to.visits.some(({ journey }) => journey === visit.journey) === true;
      const others = isCharged && stores.length > 0 ? stores : [...services, ...stores];
      if ((isCharged ? others.length === 0 : services.length < minServices) || isCoordinated(node)) continue;
      const spanned = isCharged
        ? [charge, ...others, ...node.calleesFor(visit.journey.id).filter(isAwaitedPublish)]
        : others;
      return {
        budgetImpact: fails(hangMinutesPerYear, writersOf(node)),
        isConfigured: isCharged,
        title: `${node.name} can ${isCharged ? "charge a customer and then fail" : "fail halfway through a write"}`,
        evidence: { writesPerSecond: visit.writesPerSecond, steps: spanned.length },
        impact: `No transaction spans ${namesOf(spanned)}. The request waits for each one and fails if any fails, but nothing undoes the steps that succeeded.`,
        detection: "Reconciliation finds a record in one system that the others lack.",
        response: "Complete or reverse the unfinished requests.",
        prevention:
          "Record the intent first, then retry or compensate each step, as a saga does. Queue the steps that can wait.",
      };
    }
    return null;
  },
});

/** A read requires at least three services, and none of the caller's calls is optional. */
export const requiredFanOut = hazardRule({
  id: "structure.no-degradation",
  category: "coupling",
  harm: "degradation",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 22: graceful degradation.",
  check(node) {
    if (!runsCode(node) || node.callees.length < minServices || node.callees.some(({ optional }) => optional))
      return null;
    const visit = maxBy(
      node.visits.filter(({ journey }) => journey.operation === "read"),
      (each) => each.perSecond,
    );
    const calls =
      visit === undefined ? [] : commonCalls(node, visit).filter(({ to }) => runsCode(to) || to.role === "external");
    if (visit === undefined || calls.length < minServices) return null;
    return {
      title: `${node.name} fails if any of ${calls.length} services fails`,
      evidence: { services: calls.length, readsPerSecond: visit.perSecond },
      impact: `Each read requires ${namesOf(calls)}. A bad deployment of the least important one fails ${formatRateOf(visit.perSecond)}.`,
      detection: `Errors in ${node.name} follow those of one dependency.`,
      response: "Turn off the feature that uses the failed service.",
      prevention: "Make nonessential calls optional, with a short timeout and a default response.",
    };
  },
});

/** A request that also does other work requires a call to a notification provider. */
export const blockingNotification = hazardRule({
  id: "structure.blocking-notification",
  category: "failure",
  harm: "rare-outage",
  source: "Nygard 2018, Release It!, ch. 5: decoupling middleware.",
  check(node, { design }) {
    const call = node.callees.find((each) => each.to.kind === "notification-provider" && isRequiredCall(each));
    if (call === undefined || !runsCode(node) || !requestPathOf(design).has(node)) return null;
    const { to, callsPerSecond } = call;
    const hasOtherWork =
      node.callees.some((other) => other.to.kind !== to.kind) || node.callers.some(({ from }) => runsCode(from));
    if (!hasOtherWork || to.outageErrorRates.size === 0) return null;
    return {
      nodes: [to],
      cause: to,
      edges: [call],
      budgetImpact: fails(hangMinutesPerYear, to.outageErrorRates),
      title: `${node.name} calls ${to.name} in the request path`,
      evidence: { callsPerSecond },
      impact: `${formatRateOf(callsPerSecond)} wait for a notification to be sent. They fail if ${to.name} does, even if their other work succeeded.`,
      detection: `The latency of ${node.name} follows that of ${to.name}.`,
      response: "Skip the notifications, and send them later.",
      prevention: "Send notifications from a queue, and retry them there.",
    };
  },
});
