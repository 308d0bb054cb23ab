import type { Problem, Scenario, ScenarioEffect } from "#src/core/design/document.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { ascending } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";
import { spreadZones, zoneLosses, zonesDownIn } from "../resolve/zone-losses.ts";
import { deploymentBatchSize, replacementMs, scheduledInstances } from "../rolling-deployment.ts";
import { defaultEffectAmounts, isTargetedBy, missingTargetError } from "../scenario.ts";

/**
 * Returns a scenario's effects in time order. By default, an effect starts with the run (`atMs`) and never ends
 * (`forMs`). An effect on a container applies to its nodes, and a network partition applies to the edges that cross it.
 * Amounts and their defaults match `applyScenario`.
 */
export function timelineOf(
  resolved: ResolvedDesign,
  scenario: Scenario,
): Result<readonly TimedEffect[], readonly Problem[]> {
  const timeline: TimedEffect[] = [];
  const problems: Problem[] = [];
  const scenarioIndex = [...resolved.design.scenarios.keys()].indexOf(scenario.id);
  for (const [index, effect] of (scenario.effects ?? []).entries()) {
    const expanded = timedEffectsOf(resolved, effect, `$.scenarios[${scenarioIndex}].effects[${index}]`);
    if (expanded.ok) timeline.push(...expanded.value);
    else problems.push(expanded.problem);
  }
  if (problems.length > 0) return fail(problems);
  timeline.push(...zoneOutageEffects(resolved, scenario.effects ?? []));
  return succeed(timeline.map(afterHealthyStart).sort(ascending(({ startMs }) => startMs)));
}

/**
 * The simulator takes a fault at time 0 as the initial state, which health checks have already detected. A fault that
 * ends is an incident instead, so it must hit a healthy system.
 */
function afterHealthyStart(effect: TimedEffect): TimedEffect {
  const isFault = !["traffic", "scale", "cold"].includes(effect.type);
  return isFault && effect.startMs === 0 && (effect.endMs ?? 0) > 1 ? { ...effect, startMs: 1 } : effect;
}

/** Fails the machines that zone counts put in each zone. Whether a node can fail over depends on all zones that are down. */
function zoneOutageEffects(resolved: ResolvedDesign, effects: readonly ScenarioEffect[]): readonly TimedEffect[] {
  return effects.flatMap((effect) => {
    const { atMs: startMs = 0, forMs } = effect;
    const zones = zonesDownIn(resolved.design, [effect]);
    if (zones.length === 0) return [];
    const active = effects.filter(
      ({ atMs = 0, forMs = Number.POSITIVE_INFINITY }) => atMs <= startMs && startMs < atMs + forMs,
    );
    const ownLosses = zoneLosses(resolved, zones);
    return zoneLosses(resolved, zonesDownIn(resolved.design, active)).flatMap((total): readonly TimedEffect[] => {
      const [node, own] = [resolved.nodeById.get(total.node), ownLosses.find((loss) => loss.node === total.node)];
      const isDown = total.failed === total.instances;
      if (node === undefined || (own === undefined && !(isDown && total.isStopped))) return [];
      const zoneOutage = {
        zones: resolved.placements?.get(node.index)?.zones.length ?? 1,
        replicasLost: own?.replicasLost ?? 0,
        canFailOver: total.failoverMs !== null,
      };
      const time = { startMs, endMs: forMs === undefined ? null : startMs + forMs };
      return [{ ...time, type: "down", node: node.index, instances: isDown ? null : (own?.failed ?? 0), zoneOutage }];
    });
  });
}

/**
 * Adds what-if effects to a scenario. They last for the whole run, because the analysis ignores their times. An effect
 * in both lists applies once, because users can save a what-if as a scenario or preview a scenario as a what-if.
 */
export function withWhatIf(scenario: Scenario | null, whatIf: readonly ScenarioEffect[] = []): Scenario {
  const permanent = whatIf.map(({ atMs: _atMs, forMs: _forMs, ...effect }) => effect);
  const timed = (scenario?.effects ?? []).filter(
    (effect) =>
      !whatIf.some((other) =>
        (["type", "target", "journey", "amount"] as const).every((key) => other[key] === effect[key]),
      ),
  );
  return { id: scenario?.id ?? "", effects: [...timed, ...permanent] };
}

/** Expands one effect into a timed effect for each affected node. `path` is the effect's JSON path, for errors. */
function timedEffectsOf(
  resolved: ResolvedDesign,
  effect: ScenarioEffect,
  path: string,
): Result<readonly TimedEffect[], Problem> {
  const startMs = effect.atMs ?? 0;
  const time = { startMs, endMs: effect.forMs === undefined ? null : startMs + effect.forMs };
  if (effect.type === "traffic") {
    const journey = effect.journey === undefined ? null : [...resolved.design.journeys.keys()].indexOf(effect.journey);
    if (journey === -1) return fail(missingTargetError(effect, path));
    return succeed([{ ...time, type: "traffic", journey, factor: effect.amount ?? defaultEffectAmounts.traffic }]);
  }
  const edge = resolved.edges.find((other) => other.edge.id === effect.target);
  if (effect.type === "partition" && edge !== undefined) {
    return succeed([{ ...time, type: "partition", edges: [edge.index] }]);
  }
  const targets = resolved.nodes.filter(({ node }) => isTargetedBy(resolved.design, node, effect.target));
  if (targets.length === 0 && !(effect.type === "down" && spreadZones(resolved).includes(effect.target ?? "")))
    return fail(missingTargetError(effect, path));
  if (effect.type === "partition") {
    const inside = new Set(targets.map(({ index }) => index));
    const edges = resolved.edges.filter(({ source, target }) => inside.has(source.index) !== inside.has(target.index));
    return succeed([{ ...time, type: "partition", edges: edges.map((crossing) => crossing.index) }]);
  }
  // An effect with an instance count applies only to a database's primaries, unless it targets the replicas directly.
  const countsInstances = effect.type === "release" || (effect.type === "down" && effect.amount !== undefined);
  const nodes = targets.filter(
    ({ kind, node }) => !kind.isContainer && !(countsInstances && isDerivedId(node.id) && node.id !== effect.target),
  );
  return succeed(nodes.flatMap((node) => effectsAtNode(node, effect, time)));
}

function effectsAtNode(
  { index: node, serving, hitRatio, kind, rawSettings }: ResolvedNode,
  { type, amount }: ScenarioEffect,
  time: { readonly startMs: number; readonly endMs: number | null },
): readonly TimedEffect[] {
  switch (type) {
    case "down": {
      const failedCount = amount === undefined ? Number.POSITIVE_INFINITY : Math.round(amount);
      if (failedCount === 0) return [];
      const replacedMs = replacementMs(serving, amount);
      if (replacedMs !== null) {
        const endMs = Math.min(time.endMs ?? Number.POSITIVE_INFINITY, time.startMs + replacedMs);
        return [{ ...time, endMs, type, node, instances: failedCount }];
      }
      return [{ ...time, type, node, instances: failedCount >= (serving?.instances ?? 1) ? null : failedCount }];
    }
    case "slow":
      return serving === null
        ? []
        : [{ ...time, type, node, factor: Math.max(amount ?? defaultEffectAmounts.slow, 1e-12) }];
    case "errors":
      return [{ ...time, type, node, ratio: Math.min(1, amount ?? defaultEffectAmounts.errors) }];
    case "cold":
      return hitRatio === null ? [] : [{ ...time, type, node }];
    case "release": {
      if (serving === null) return [];
      const instances = deploymentBatchSize(serving, amount);
      const affectsAllInstances = serving.autoscaling === undefined && instances >= serving.instances;
      // Treat a deployment to a partitioned node as a failure, because no other instance can serve a restarting
      // instance's keys.
      if (!affectsAllInstances && kind.partitioning(rawSettings) !== null)
        return [{ ...time, type: "down", node, instances }];
      return [
        affectsAllInstances ? { ...time, type: "down", node, instances: null } : { ...time, type, node, instances },
      ];
    }
    case "scale": {
      const scaling = serving?.autoscaling;
      return scaling === undefined ? [] : [{ ...time, type, node, instances: scheduledInstances(scaling, amount) }];
    }
    default:
      return [];
  }
}
