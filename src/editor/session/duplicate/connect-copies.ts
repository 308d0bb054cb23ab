import { catalog } from "#library/catalog.ts";
import { drawingOf, upstreamOf } from "#src/analysis/sets/drawing.ts";
import { findMisleadingArrows } from "#src/analysis/sets/misleading-arrows.ts";
import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import { applyEach, omit, withField } from "#src/core/design/commands/command-result.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import type { Design, DesignEdge, JsonValue, Problem } from "#src/core/design/document.ts";
import type { Guessable } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { filterKeys, nonEmpty, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { type Result, succeed } from "#src/core/util/result.ts";

export interface Duplication {
  readonly before: Design;
  /** The design with the copies. */
  readonly copied: Design;
  /** The ID of each copy, by the ID of its original node or edge. */
  readonly copyIds: ReadonlyMap<string, string>;
}

/** Gives the members' copies the connections between their originals and the components that weren't duplicated. */
export function connectCopies(duplication: Duplication, members: readonly string[]): Result<Duplication, Problem> {
  const { before, copied } = duplication;
  const copyIds = new Map(duplication.copyIds);
  const edges: DesignEdge[] = [];
  const crossing = findCrossingEdges(duplication, members);
  // The file order is the default call order, so the copies' connections follow that of their originals.
  for (const edge of before.edges.values()) {
    const innerCopy = copied.edges.get(copyIds.get(edge.id) ?? "");
    const copy = crossing.has(edge) ? copyEdge({ before, copied, copyIds }, edge) : innerCopy;
    if (copy === undefined) continue;
    copyIds.set(edge.id, copy.id);
    edges.push(copy);
  }
  const unconnected: Design = { ...copied, edges: before.edges };
  const connected = applyEach(unconnected, edges, (design, edge) => addEdge(design, { edge }));
  return connected.ok ? succeed({ before, copied: connected.value, copyIds }) : connected;
}

function findCrossingEdges({ before, copyIds }: Duplication, members: readonly string[]): ReadonlySet<DesignEdge> {
  const copiedCallees = (id: string): readonly string[] =>
    edgesFrom(before, id).flatMap(({ target }) => (copyIds.has(target) ? target : []));
  // Requests must not end at a copy that a member's copy calls.
  const callers = reachableFrom(members, copiedCallees);
  const { heartbeats } = findMisleadingArrows(before, catalog);
  const crossing = [...before.edges.values()].filter((edge) => {
    const { id, source, target } = edge;
    if (copyIds.has(id) || heartbeats.has(id)) return false;
    return (members.includes(target) || callers.has(source)) && !feedsOutsideReplica(before, copyIds, edge);
  });
  return new Set(crossing);
}

/** A replica or standby has one primary, so it stays with the original. */
function feedsOutsideReplica(design: Design, copyIds: Duplication["copyIds"], { id }: DesignEdge): boolean {
  const { arrows } = drawingOf(modeledDesign(design, catalog), catalog);
  const arrow = arrows.find(({ edge }) => edge.id === id);
  if (arrow === undefined || copyIds.has(arrow.target.node.id)) return false;
  const { edge, source, target } = arrow;
  const isStandby = source.kind === target.kind && edge.settings?.["mode"] === "replication";
  return isStandby || upstreamOf(target) === source;
}

function copyEdge({ before, copied, copyIds }: Duplication, edge: DesignEdge): DesignEdge {
  const copyOf = (id: string): string => copyIds.get(id) ?? id;
  const source = copyOf(edge.source);
  const target = copyOf(edge.target);
  const id = nextId(copied, `${source}-to-${target}`, new Set(copyIds.values()));
  const unrated = withoutSetting(omit(omit(edge, "route"), "rateScale"), "ratePerSecond");
  const moved = { ...unrated, id, source, target };
  const copy = withField<DesignEdge, "groupEnds">(moved, "groupEnds", edge.groupEnds?.map(copyOf));
  if (source === edge.source) return withoutShare(before, copy);
  const cacheId = copy.settings?.["of"];
  return typeof cacheId === "string" ? withSetting(copy, "of", copyOf(cacheId)) : copy;
}

/** Returns the setting in which the user gave a connection a percentage, or null. A weight from 1 up is relative. */
export function userShareKey({ settings = {}, guessed = {} }: Guessable): "calls" | "weight" | null {
  const isUserShare = (key: string): boolean => {
    const value = settings[key];
    const amounts = isPlainRecord(value) ? Object.values(value) : [value];
    const isSetByUser = (guessed[key] ?? "label") === "label";
    return isSetByUser && amounts.some((amount) => Number(amount) > 0 && Number(amount) < 1);
  };
  return (["calls", "weight"] as const).find(isUserShare) ?? null;
}

/** Leaves a caller's new connection what the user's percentages leave over. */
function withoutShare(before: Design, edge: DesignEdge): DesignEdge {
  // Calls with the same order would all run, in parallel.
  const unordered = withoutSetting(edge, "order");
  const key = userShareKey(edge);
  if (key === null) return unordered;
  const unlabeled = edge.guessed?.[key] === "label" ? omit(unordered, "name") : unordered;
  const open = withoutSetting({ guessed: {}, ...unlabeled }, key);
  // Inference finds no remainder for percentages by journey, or for weights that total 100%.
  const weighted = edgesFrom(before, edge.source).filter((other) => userShareKey(other) === "weight");
  const totalWeight = sumBy(weighted, ({ settings }) => Number(settings?.["weight"]));
  const hasRemainder = key === "weight" ? totalWeight < 0.999 : !isPlainRecord(edge.settings?.["calls"]);
  return hasRemainder ? open : withSetting(open, key, 0);
}

function withSetting(edge: DesignEdge, key: string, value: JsonValue): DesignEdge {
  return { ...edge, settings: { ...edge.settings, [key]: value } };
}

function withoutSetting(edge: DesignEdge, removed: string): DesignEdge {
  const isKept = (key: string): boolean => key !== removed;
  const unset = withField(edge, "settings", nonEmpty(filterKeys(edge.settings ?? {}, isKept)));
  const unranged = withField(unset, "ranges", nonEmpty(filterKeys(edge.ranges ?? {}, isKept)));
  return withField(unranged, "guessed", edge.guessed && filterKeys(edge.guessed, isKept));
}
