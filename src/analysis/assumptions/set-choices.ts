import { catalog } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { NodeSet, NodeSets } from "#src/analysis/sets/node-set.ts";
import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { callsAt } from "./component-connections.ts";
import { describeSet, nameSet } from "./describe-set.ts";
import type { Alternative } from "./guess.ts";
import { groupChoices, hasUserGroup, withoutGroups } from "./target-guess.ts";

type Members = Pick<NodeSet, "members" | "edges">;

export interface SetChoices {
  readonly names: string;
  /** The label of the choice that applies. */
  readonly label: string;
  readonly statement: string;
  readonly effect: string;
  /** Empty for replicas. The values are target groups by edge ID. */
  readonly choices: readonly Alternative[];
}

/** Describes a component's set, or the one that the user separated, and what it can be instead. Null if there's none. */
export function setChoicesOf(design: Design, id: string): SetChoices | null {
  const set = findSets(design, catalog).get(id);
  const original = set?.sort === "replicas" ? undefined : originalSet(design, id, set);
  const group = set ?? original ?? separatedPeers(design, id);
  if (group === undefined) return null;
  const names = nameSet(design, group.members);
  const text = set === undefined ? describeSeparate(names) : describeSet(design, set);
  if ((set ?? original)?.sort === "replicas") return { ...text, names, choices: [] };
  const { copies, separate } = groupChoices(design, group.edges);
  // No target group means shards, so only removing the groups brings them back.
  const restore =
    original === undefined || original.sort === "copies"
      ? []
      : [{ label: describeSet(design, original).label, values: withoutGroups(group.edges) }];
  return { ...text, names, choices: [...restore, copies, separate] };
}

function describeSeparate(names: string): Pick<SetChoices, "label" | "statement" | "effect"> {
  return {
    label: "separate",
    statement: `${names} are separate components`,
    effect: "If one is down, no other gets its traffic",
  };
}

/** Returns the set that a component would be in if the user had set no target group. */
function originalSet(design: Design, id: string, set: NodeSet | undefined): NodeSet | undefined {
  const calls = callsAt(design, "target", id);
  // A set's connections can end at a pooler or proxy in front of each member.
  const routers = calls.filter(({ source }) => kindOfNode(design, catalog, source)?.role === "router");
  const toRouters = set === undefined ? routers.flatMap(({ source }) => callsAt(design, "target", source)) : [];
  return [...calls, ...toRouters].some(hasUserGroup) ? setsWithoutUserGroups(design).get(id) : set;
}

const setsWithoutUserGroups = memoize((design: Design): NodeSets => {
  const edges = mapRecords(design.edges, (edge) =>
    hasUserGroup(edge) ? { ...edge, settings: omit(edge.settings ?? {}, "targetGroup") } : edge,
  );
  return findSets(inferTraffic({ ...design, edges }), catalog);
});

/** Finds components of one type that only a target group could make a set, and that each have their own. */
function separatedPeers(design: Design, id: string): Members | undefined {
  const sets = findSets(design, catalog);
  const kind = design.nodes.get(id)?.kind;
  const callers = unique(callsAt(design, "target", id).flatMap((edge) => (hasUserGroup(edge) ? edge.source : [])));
  const edges = callers
    .flatMap((caller) => callsAt(design, "source", caller))
    .filter((edge) => hasUserGroup(edge) && design.nodes.get(edge.target)?.kind === kind && !sets.has(edge.target));
  const members = unique(edges.map(({ target }) => target));
  return members.length > 1 ? { members, edges: idsOf(edges) } : undefined;
}
