import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { zoneAndRegion } from "#src/analysis/compile/resolve/network-distance.ts";
import { replicasPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { ResolvedDesign, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { spreadZones, type ZoneLoss, zoneLosses } from "#src/analysis/compile/resolve/zone-losses.ts";
import { failsAsWhole, runsInZones } from "#src/analysis/compile/resolve/zone-placement.ts";
import { effectScenarios, isTargetedBy } from "#src/analysis/compile/scenario.ts";
import { zoneOutages } from "#src/core/component-api/outage-settings.ts";
import type { Scenario, ScenarioEffect } from "#src/core/design/document.ts";
import { parseZoneId } from "#src/core/design/ids.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { minuteMs } from "#src/core/util/time-units.ts";

/** The extent of an outage: one instance, a whole component, a zone or region, a connection, or a scenario. */
export type OutageScope = "instance" | "part" | "zone" | "connection" | "scenario";

/** A single failure for the what-if analysis to evaluate. */
export interface Outage {
  readonly scope: OutageScope;
  /** The ID of the node, container, edge, or scenario. */
  readonly target: string;
  /** True if this is a zone outage, or a component's smallest possible failure (one instance, if it has several). */
  readonly isLeast: boolean;
  readonly effects: readonly ScenarioEffect[];
  /** Mean time to repair, or null if unknown. */
  readonly repairMs: number | null;
  /** For a zone that a zone count uses: the machines that fail in each component. */
  readonly zoneLosses?: readonly ZoneLoss[];
  /** For such a zone: the components whose zones are unknown. The result assumes that they stay up. */
  readonly withoutZones?: readonly string[];
}

/** Whether the outage targets a component, zone, or region. */
export function isNodeOutage({ scope }: Outage): boolean {
  return scope !== "connection" && scope !== "scenario";
}

/** Lists every single outage in design order: components, zones and regions, connections, and then scenarios. */
export function listOutages({ compiled }: PreparedAnalysis): readonly Outage[] {
  const { resolved, state } = compiled;
  // Clients and plain boxes serve no requests, and a label has no machines, so they can't fail.
  const components = resolved.nodes.filter(
    ({ serving, node, kind, isLabel }) => serving !== null && !isLabel && !kind.isContainer && !state.down.has(node.id),
  );
  const spread = spreadZoneOutages(resolved);
  const zones = resolved.nodes.flatMap(({ kind, node: { id }, rawSettings }) => {
    if (!kind.isContainer || spread.some(({ target }) => target === id)) return [];
    // A group without a repair time can't fail.
    const { mttrMinutes } = kind.reliability(rawSettings);
    const canFail = mttrMinutes > 0 && components.some(({ node }) => isTargetedBy(state.design, node, id));
    return canFail ? outageOf("zone", id, mttrMinutes) : [];
  });
  const connections = resolved.edges.filter(({ edge }) => !state.cutEdges.has(edge.id) && !isDerivedId(edge.id));
  return [
    ...components.flatMap(nodeOutages),
    ...spread,
    ...zones,
    ...connections.map(
      ({ edge }): Outage => ({
        scope: "connection",
        target: edge.id,
        isLeast: false,
        effects: [{ type: "partition", target: edge.id }],
        repairMs: null,
      }),
    ),
    ...effectScenarios(state.design).map(scenarioOutage),
  ];
}

function spreadZoneOutages(resolved: ResolvedDesign): readonly Outage[] {
  const { design, nodes, nodeById, placements } = resolved;
  return spreadZones(resolved).flatMap((target): readonly Outage[] => {
    const [losses, drawn] = [zoneLosses(resolved, [target]), nodeById.get(target)];
    const { mttrMinutes } = drawn?.kind.reliability(drawn.rawSettings) ?? zoneOutages;
    if (mttrMinutes === 0) return [];
    const ownRegion = drawn === undefined ? parseZoneId(target)?.region : zoneAndRegion(design, drawn.node).region;
    const unplaced = nodes.filter((each) => {
      const { zone, region } = zoneAndRegion(design, each.node);
      return placements?.has(each.index) !== true && zone === null && region === ownRegion && runsInZones(each);
    });
    const withoutZones = unplaced.map(({ node }) => node.id);
    return [{ ...outageOf("zone", target, mttrMinutes), zoneLosses: losses, withoutZones }];
  });
}

/** Returns the outage that a question's effects describe. If the outage table has it, only the duration can differ. */
export function outageOfEffects(analysis: PreparedAnalysis, effects: readonly ScenarioEffect[]): Outage {
  const custom = scenarioOutage({ id: "", effects });
  const [first] = effects;
  if (first === undefined || effects.length > 1) return custom;
  const listed = listOutages(analysis).find(({ scope, target, isLeast, effects: [effect] }) => {
    if (scope === "scenario" || target !== first.target || effect?.type !== first.type) return false;
    return effect.amount === first.amount || (scope === "part" && isLeast && first.amount === 1);
  });
  return listed === undefined ? custom : { ...listed, repairMs: custom.repairMs ?? listed.repairMs };
}

/** Applies all of a scenario's effects simultaneously, for the duration of the longest one. */
function scenarioOutage({ id, effects = [] }: Pick<Scenario, "id" | "effects">): Outage {
  const longestMs = maxOf(effects, ({ forMs = Number.POSITIVE_INFINITY }) => forMs);
  return {
    scope: "scenario",
    target: id,
    isLeast: false,
    effects,
    repairMs: finiteOrNull(longestMs) || null,
  };
}

function nodeOutages(node: ResolvedNode): readonly Outage[] {
  const { id } = node.node;
  const { units, mttrMinutes } = node.kind.reliability(node.rawSettings);
  const whole = outageOf("part", id, mttrMinutes);
  const hasOwnReplicas = !isDerivedId(id) && replicasPerShardOf(node.settings) > 0;
  const isOneUnit = (units === 1 && node.serving?.instances === 1) || failsAsWhole(node);
  if (isOneUnit && !hasOwnReplicas) return [whole];
  return [
    { ...whole, scope: "instance", effects: [{ type: "down", target: id, amount: 1 }] },
    { ...whole, isLeast: false },
  ];
}

function outageOf(scope: OutageScope, target: string, mttrMinutes: number): Outage {
  return {
    scope,
    target,
    isLeast: true,
    effects: [{ type: "down", target }],
    repairMs: mttrMinutes * minuteMs || null,
  };
}
