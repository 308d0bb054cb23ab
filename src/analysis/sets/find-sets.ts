import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";
import { rateKeys } from "#src/core/design/guesses.ts";
import { lookUpAll, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { type Division, divisionsAt } from "./divisions.ts";
import { type Arrow, type Box, type Drawing, drawingOf, isLeftOpen, nameTokensOf } from "./drawing.ts";
import { modeledDesign } from "./modeled-design.ts";
import type { NodeSet, NodeSets } from "./node-set.ts";
import { isNamedStandby } from "./peer-key.ts";
import { primariesOfReplicas } from "./primaries-of-replicas.ts";
import { findShardLabels } from "./shard-labels.ts";

/** Finds the boxes that are shards, caches, replicas, or copies of one thing. Nothing else decides this. */
export function findSets(design: Design, catalog: Catalog): NodeSets {
  return setsOfModeled(modeledDesign(design, catalog), catalog);
}

const setsOfModeled = memoize((design: Design, catalog: Catalog): NodeSets => {
  const drawing = drawingOf(design, catalog);
  const labels = findShardLabels(design, catalog);
  const callers = [...drawing.boxes.values()].filter(({ outgoing }) => outgoing.length > 1);
  const divisions = [
    ...callers.flatMap((caller) => divisionsAt(caller, labels.has(caller.node.id))),
    ...replicaDivisions(design, catalog, drawing),
  ];
  const sets = new Map<string, NodeSet>();
  for (const division of joinOverlapping(divisions)) {
    const set = toSet(drawing, division);
    for (const id of set.members) sets.set(id, set);
  }
  return sets;
});

/** A primary's replicas are always a set. */
function replicaDivisions(design: Design, catalog: Catalog, { boxes }: Drawing): readonly Division[] {
  const primaries = primariesOfReplicas(design, catalog);
  const groups = Map.groupBy(primaries.keys(), (id) => primaries.get(id));
  const isRead = ({ source }: Arrow): boolean => source.kind.role !== "store" && source.kind.role !== "replica";
  return [...groups.values()].flatMap((ids) => {
    const members = lookUpAll(boxes, ids);
    const arrows = members.flatMap(({ incoming }) => incoming.filter(isRead));
    return members.length > 1 ? { sort: "replicas", members, arrows } : [];
  });
}

/** Callers can each use a part of one set. If they disagree on its sort, there's no failover. */
function joinOverlapping(divisions: readonly Division[]): ReadonlySet<Division> {
  const joined = new Map<Box, Division>();
  for (const division of divisions) {
    const parts = unique([...lookUpAll(joined, division.members), division]);
    const whole: Division = {
      sort: (parts.find(({ sort }) => sort !== "copies") ?? division).sort,
      members: unique(parts.flatMap(({ members }) => members)),
      arrows: parts.flatMap(({ arrows }) => arrows),
    };
    for (const member of whole.members) joined.set(member, whole);
  }
  return new Set(joined.values());
}

function toSet({ boxes }: Drawing, { sort, members, arrows }: Division): NodeSet {
  const included = new Set(members);
  const inFileOrder = [...boxes.values()].filter((box) => included.has(box));
  const standbys = sort === "copies" ? inFileOrder.filter((member) => isStandby(member, arrows)) : [];
  return {
    sort,
    members: inFileOrder.map(({ node }) => node.id),
    standbys: standbys.length < members.length ? standbys.map(({ node }) => node.id) : [],
    edges: arrows.map(({ edge }) => edge.id),
  };
}

/** A share that the user set for any member overrides the names. */
function isStandby(member: Box, arrows: readonly Arrow[]): boolean {
  const own = arrows.filter(({ target }) => target === member);
  const hasNoWeight = ({ edge: { settings = {} }, isShare }: Arrow): boolean =>
    settings["weight"] === 0 && (!isShare || Boolean(settings["targetGroup"]));
  if (own.every(hasNoWeight)) return true;
  return isNamedStandby(nameTokensOf(member)) && arrows.every(({ edge }) => isLeftOpen(edge, rateKeys));
}
