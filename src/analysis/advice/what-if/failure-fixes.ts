import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { findReplicaFailover } from "#src/analysis/compile/results/availability/replica-failovers.ts";
import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { createDesignFacts } from "#src/analysis/risks/evaluation/design-facts.ts";
import { failureOf } from "#src/analysis/risks/risk-failure.ts";
import { insufficientRedundancyRuleId, zoneOutageRuleId } from "#src/analysis/risks/rule-ids.ts";
import type { TimedResult } from "#src/analysis/transient/timed-impact.ts";
import { waitsFor } from "#src/analysis/what-if/waits-for.ts";
import {
  redundancyAction,
  setInstancesFix,
  standbysForAllKeys,
  suggestedTimeoutMs,
} from "#src/core/component-api/rules/fixes.ts";
import type { CallFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { ScenarioEffect, Settings } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import { clusterSize, countAtTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { definedFields, maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { roundDown } from "#src/core/util/precision.ts";
import { type CandidateFix, settingsFix } from "./capacity-fixes.ts";

interface FailureFixes {
  /** Changes that replace what fails. */
  readonly redundancy: readonly CandidateFix[];
  /** Changes to the calls, which limit the damage. */
  readonly isolation: readonly CandidateFix[];
}

/** Lists the changes that might help with a failure, starting with the fixes of the risks that describe it. */
export function failureFixes(result: TimedResult, catalog: Catalog, effects: readonly ScenarioEffect[]): FailureFixes {
  const { normal, settled, undetected } = result;
  const targets = new Set(effects.flatMap(({ target }) => target ?? []));
  if (targets.size === 0) return { redundancy: [], isolation: [] };
  const { downZones, zoneLosses, down } = settled.compiled.state;
  const rule = downZones === undefined ? insufficientRedundancyRuleId : zoneOutageRuleId;
  const report = withCheckedRisks(normal.analysis, catalog, normal.report(), new Set([rule]));
  const { nodes } = createDesignFacts(normal.analysis, report);
  const failed = nodes.filter(({ id, callers }) => targets.has(id) || callers.some((call) => targets.has(call.id)));
  const ofRisks = report.risks.flatMap((risk): CandidateFix | [] => {
    const target = failureOf(risk)?.target ?? "";
    const isRelated = targets.has(target) || risk.rule === zoneOutageRuleId;
    if (risk.fix === null || !isRelated) return [];
    const tradeOff = risk.fix.edit.newNodes && "Adds a second integration to maintain.";
    return { ...risk.fix, node: normal.design.nodes.has(target) ? target : null, ...definedFields({ tradeOff }) };
  });
  const promotions = nodes.flatMap((node) => automaticFailoverFix(node, result) ?? []);
  // A spare barely changes the errors before a health check. If the survivors are overloaded, they get a capacity fix.
  const spares = failed
    .filter(({ id }) => !undetected.has(id) && !promotions.some(({ node }) => node === id))
    .flatMap((node) => {
      const outages = effects.filter(({ type, target }) => type === "down" && target === node.id);
      const lost =
        sumBy(outages, ({ amount = Number.POSITIVE_INFINITY }) => amount) + (zoneLosses?.get(node.id)?.failed ?? 0);
      return lost > 0 && Number.isFinite(lost) ? (addSpares(node, lost, down.has(node.id)) ?? []) : [];
    });
  // Losing messages is a last resort, for an outage that no redundancy covers.
  const publishes = failed
    .filter(({ id }) => effects.some(({ type, target, amount }) => type === "down" && target === id && !amount))
    .flatMap((node) => optionalPublishFix(node, normal) ?? []);
  const isolation = [...failed.flatMap((node) => isolate(node, ofRisks, normal)), ...publishes];
  return { redundancy: [...ofRisks, ...promotions, ...spares], isolation };
}

/** Returns a fix for a failed primary whose replica waits for an operator, even if the outage ends before that. */
function automaticFailoverFix(facts: NodeFacts, { normal, settled, failovers }: TimedResult): CandidateFix | null {
  const { id, name, settings } = facts;
  const { resolved } = normal.compiled;
  const { down, zoneLosses } = settled.compiled.state;
  const node = resolved.nodeById.get(id);
  if (!node || !settings["manualPromotionMinutes"] || !(down.has(id) || failovers.has(id))) return null;
  const failover = findReplicaFailover(resolved, node, down);
  if (failover === null || (failovers.get(id) ?? failover.afterMs) < failover.afterMs) return null;
  const standby = failover.replicas.find((replica) => replica.settings["failoverOnly"] === true);
  if (standby === undefined) return zoneLosses?.has(id) && settings["standbys"] === 0 ? standbysFix(facts, 1) : null;
  const title = `Make ${name} fail over to ${nodeName(normal.design, standby.node.id)} automatically`;
  return {
    ...settingsFix(id, title, { manualPromotionMinutes: 0 }),
    tradeOff: "Needs a failover manager, or Multi-AZ on Amazon RDS.",
  };
}

function optionalPublishFix(
  { id, name, role, callers, visits }: NodeFacts,
  { analysis }: TimedResult["normal"],
): CandidateFix | null {
  const journeys = visits.map(({ journey }) => journey.id);
  // A request that only publishes has nothing left to succeed at, and a consumer gets its message again.
  const calls = callers.filter(
    ({ from, optional, callsPerSecond }) =>
      from.role === "server" &&
      from.callees.length > 1 &&
      !optional &&
      callsPerSecond > 0 &&
      waitsFor(analysis, journeys, from.id),
  );
  if (role !== "broker" || calls.length === 0) return null;
  const lost = formatRateOf(
    sumBy(calls, ({ callsPerSecond }) => callsPerSecond),
    "messages",
  );
  return {
    node: id,
    title: `Make publishing to ${name} optional`,
    tradeOff: `The outage then loses ${lost}, unless producers save them in an outbox and send them later.`,
    edit: { edgeSettings: Object.fromEntries(calls.map((call) => [call.id, { optional: true }])) },
  };
}

function addSpares(node: NodeFacts, lost: number, isDown: boolean): CandidateFix | null {
  const { id, name, settings, metrics, primary } = node;
  const { standbys, members, replicationFactor } = settings;
  const instances = metrics.instances ?? 1;
  const majority = 2 * lost + 1;
  if (isDerivedId(id))
    return Number(primary.settings["replicasPerShard"]) > lost
      ? null
      : settingsFix(ownerId(id), `Give ${primary.name} ${lost + 1} replicas per shard`, { replicasPerShard: lost + 1 });
  if (typeof members === "number")
    return members < majority ? settingsFix(id, `Run ${majority} members of ${name}`, { members: majority }) : null;
  if (typeof standbys === "number" && standbys < lost && !(Number(replicationFactor) > 1))
    return standbysFix(node, Math.max(lost, standbysForAllKeys(node.kind, settings, metrics)));
  const needed = lost + (isDown ? countAtTarget(metrics.demandUtilization * instances) : instances);
  const { fix } = setInstancesFix(node, node.role === "broker" ? clusterSize(needed) : needed);
  return fix === undefined ? null : { ...fix, node: id };
}

function standbysFix({ id, name, kind, settings, definition, metrics }: NodeFacts, standbys: number): CandidateFix {
  const title =
    standbys === Number(settings["standbys"]) + standbysForAllKeys(kind, settings, metrics)
      ? `${redundancyAction("standby", kind, definition.settings, { standbys })} ${name}`
      : `Run ${name} with ${formatQuantity(standbys, "standby")}`;
  return settingsFix(id, title, { standbys });
}

function isolate(
  { id, name, role, callers, visits, writesPerSecond }: NodeFacts,
  ofRisks: readonly CandidateFix[],
  { analysis }: TimedResult["normal"],
): readonly CandidateFix[] {
  const calls = callers.filter(
    (call) =>
      call.mode === "synchronous" && call.from.role !== "source" && call.callsPerSecond > 0 && !isDerivedId(call.id),
  );
  // A request that gives up on every attempt should still have time for its usual work, such as a fallback call.
  const targets = visits.flatMap(({ journey }) => (waitsFor(analysis, [journey.id], id) ? journey.targets : []));
  const slackMs = Math.min(...targets.flatMap(({ met, ms, actualMs }) => (met ? ms - (actualMs ?? 0) : [])));
  const timeoutOf = (call: CallFacts): number => {
    const [usualMs, withinSloMs] = [suggestedTimeoutMs(call), roundDown(slackMs / (1 + call.retries), 2)];
    return withinSloMs < usualMs && call.fractionSlowerThan(withinSloMs) < minErrorRate ? withinSloMs : usualMs;
  };
  const timeoutMs = maxOf(calls, timeoutOf);
  if (!Number.isFinite(timeoutMs)) return [];
  const timeout = `a ${formatDurationMs(timeoutMs)} timeout`;
  const change = (title: string, tradeOff: string, settings: Settings): CandidateFix => {
    const edges = calls.map((call) => [
      call.id,
      { timeoutMs: Math.min(timeoutMs, call.timeoutMs ?? timeoutMs), ...settings },
    ]);
    return { node: id, title, tradeOff, edit: { edgeSettings: Object.fromEntries(edges) } };
  };
  const hasTimeouts = calls.every((call) => call.timeoutMs !== null && call.timeoutMs <= timeoutMs);
  const breaker = `a circuit breaker${hasTimeouts ? "" : ` and ${timeout}`}`;
  // A caller can't skip a write, its own data, or its only dependency.
  const canSkip =
    (role === "server" || role === "external") &&
    writesPerSecond === 0 &&
    calls.every(({ from }) => from.role === "server" && from.callees.length > 1);
  const breakerFix = change(`Add ${breaker} for ${name}`, "Calls fail fast while the breaker is open.", {
    circuitBreaker: true,
  });
  return [
    ...(hasTimeouts ? [] : [change(`Set ${timeout} on calls to ${name}`, "Slower calls fail.", {})]),
    breakerFix,
    // A fallback for a slow dependency is used only if the calls give up.
    ...ofRisks
      .filter(({ node, edit }) => node === id && edit.newNodes !== undefined)
      .map((fix) => ({ ...fix, title: `${fix.title}, with ${breaker}`, edit: { ...fix.edit, ...breakerFix.edit } })),
    ...(canSkip
      ? [
          change(`Make calls to ${name} optional, with ${breaker}`, `Responses must be useful without ${name}.`, {
            circuitBreaker: true,
            optional: true,
          }),
        ]
      : []),
  ];
}
