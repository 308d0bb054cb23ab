import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { listOutages } from "#src/analysis/what-if/outage.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, ScenarioEffect } from "#src/core/design/document.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { excluding, idsOf, unique } from "#src/core/util/collections.ts";
import type { Curveball } from "../../questions/question.ts";
import { type AnalyzedDesign, resolveEffect } from "../analyzed-design.ts";
import { matchNodes } from "../match-nodes.ts";
import { isIn } from "../node-queries.ts";
import { fillsAny, isDistributedDatabase } from "../roles/shared-roles.ts";
import { hasAssumedStandby, hasSetting } from "../sketch/assume-settings.ts";
import { tracePaths } from "../sketch/trace-paths.ts";
import type { JourneyPath } from "../sketch-reading.ts";

export const pathsOf = ({ design, sketch, requiredJourneys }: AnalyzedDesign): readonly JourneyPath[] =>
  sketch?.reading.paths ?? tracePaths(design, requiredJourneys, undefined) ?? [];

export const nodesOn = ({ nodes, laterNodes }: JourneyPath): readonly string[] => [...nodes, ...laterNodes];

export const targetsOf = (effects: readonly ScenarioEffect[]): string[] =>
  effects.flatMap(({ target }) => (target === undefined ? [] : ownerId(target)));

/** Returns the IDs of the components that what-if effects leave without any of their data. */
export const emptiedBy = (effects: readonly ScenarioEffect[]): readonly string[] =>
  targetsOf(effects.filter(({ type, amount }) => type === "cold" || (type === "down" && amount === undefined)));

/** Returns the IDs of the components that were drawn after the curveball was prepared. */
export const addedSince = (design: Design, { among }: Curveball): readonly string[] =>
  among === undefined ? [] : excluding([...design.nodes.keys()], among);

/** Returns true if each effect hits one component or drawn set: the first in use that its earliest pattern matches. */
export const hitsOne = ({ expects, effects = [] }: Curveball): boolean =>
  expects.length === 0 && effects.every(({ parts, take }) => parts && !take);

/**
 * Applies a curveball's effects to this design's components. `earlier` effects stay while their targets are in use, so
 * a failure moves to a redrawn component, but not to a standby or to one that was already there.
 */
export function findTargets(
  analyzed: AnalyzedDesign,
  curveball: Curveball,
  earlier: readonly ScenarioEffect[] = [],
): readonly ScenarioEffect[] {
  const { journey, outcome = "nothing", effects = [], among } = curveball;
  const paths = pathsOf(analyzed);
  const own = paths.filter((path) => path.journey === journey);
  // If the journey shouldn't notice the failure, it doesn't have to use the component.
  const used = [...own, ...(outcome === "nothing" ? paths : [])].flatMap(nodesOn);
  const isOne = hitsOne(curveball);
  const remains = (id: string): boolean => (isOne ? used.includes(id) : analyzed.design.nodes.has(id));
  if (earlier.length > 0 && targetsOf(earlier).every(remains)) return earlier;
  return effects.flatMap((selector): readonly ScenarioEffect[] => {
    const { parts, take: _take, ...effect } = selector;
    if (parts === undefined) return [effect];
    if (!isOne) return resolveEffect(analyzed, selector);
    const targets = parts.flatMap((pattern) => {
      const matches = idsOf(matchNodes(analyzed, [pattern]));
      return used.filter((id) => matches.includes(id) && !among?.includes(id));
    });
    const hit = targets.slice(0, 1).flatMap((target) => membersHit(analyzed, { ...effect, target }));
    return hit.filter((id) => used.includes(id)).map((target) => ({ ...effect, target }));
  });
}

/** An effect that hits every instance of one box also hits every box of a drawn set, except its standbys. */
function membersHit(analyzed: AnalyzedDesign, { type, target = "", amount }: ScenarioEffect): readonly string[] {
  // A repair question's author wrote its failures for the boxes of its design.
  if (analyzed.sketch === null) return [target];
  const design = analyzed.sketch.drawn;
  const set = findSets(design, catalog).get(target);
  // Two providers are two companies.
  if (set === undefined || isIn(design, target, "external")) return [target];
  const areCopies = set.sort === "copies" || set.sort === "replicas";
  const copiesData = areCopies && (isStateful(design, target) || isIn(design, target, "broker"));
  const isReplicated = copiesData || hasStandby(analyzed, target) || findReplication(design, target) !== undefined;
  const hitsInstance = (type === "down" || type === "cold") && (amount !== undefined || isReplicated);
  return hitsInstance ? [target] : unique([target, ...excluding(set.members, set.standbys)]);
}

/** Returns the connection from a component to its first drawn replica. */
export function findReplication(design: Design, id: string): DesignEdge | undefined {
  return edgesFrom(design, id).find(
    ({ settings, target }) => settings?.["mode"] === "replication" || isIn(design, target, "replica"),
  );
}

export function isStateful(design: Design, id: string): boolean {
  const node = design.nodes.get(id);
  if (node === undefined || node.kind === "cdn") return false;
  return isIn(design, id, "store", "replica", "cache") || fillsAny(design, node, ["coordinator"]);
}

/** Returns true if the diagram replicates the component, or if its card shows an assumed standby. */
export function hasStandby({ design, sketch }: AnalyzedDesign, id: string): boolean {
  const node = (sketch?.drawn ?? design).nodes.get(id);
  if (node === undefined || !(isStateful(design, id) || isIn(design, id, "broker"))) return false;
  const { standbys, replicasPerShard, copies, instances } = node.settings ?? {};
  // A cache's instances divide its keys, so only copies protect them.
  const count = Number(isIn(design, id, "cache") ? copies : instances);
  return (
    Boolean(standbys || replicasPerShard) ||
    hasAssumedStandby(design.nodes.get(id)) ||
    count > 1 ||
    hasSetting(node, "members") ||
    isDistributedDatabase(node, design)
  );
}

/**
 * Returns what an event means for this design. In a question, `errors` takes down all of a component, but `down` and
 * `cold` hit one instance of a replicated one. That has no effect on a managed service, which fails only as a whole.
 */
export function toWhatIfEffects(
  analyzed: AnalyzedDesign,
  repaired: Design,
  effect: ScenarioEffect,
): readonly ScenarioEffect[] {
  const { type, target = "", amount } = effect;
  if (type === "errors" && (amount ?? 1) === 1) return [{ ...omit(effect, "amount"), type: "down" }];
  if ((type !== "down" && type !== "cold") || amount !== undefined) return [effect];
  const hasReplica = findReplication(repaired, target) !== undefined;
  const oneInstance = { type: "down", target, amount: 1 } as const;
  // `readRepairs` makes a cache's replica one of its own copies.
  if (hasReplica && isIn(repaired, target, "cache")) return [oneInstance];
  if (!hasStandby(analyzed, target)) return [hasReplica ? { type: "down", target } : effect];
  const hasInstances = listOutages(analyzed.analysis).some((one) => one.scope === "instance" && one.target === target);
  return hasInstances ? [oneInstance] : [];
}
