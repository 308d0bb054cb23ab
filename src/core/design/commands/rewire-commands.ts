import { definedFields, filterKeys, nonEmpty } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Design, DesignEdge, PinnedSegment, Settings } from "../document.ts";
import { edgeSettingFields } from "../edge-settings.ts";
import { checkId } from "../file/check-id.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { centerOf, offsetBetween, zeroPoint } from "../geometry/box.ts";
import { confirmGuesses, isGuessed } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { nodeSize } from "../node-sizes.ts";
import { absolutePosition, callsFrom, isCacheCondition } from "../queries.ts";
import { adjustEdgeRanges } from "../ranges.ts";
import { listedCalls, mapListedCalls, type RouteCall, withoutBrokenCalls } from "../route.ts";
import { exactStyleOf } from "../style/exact-style.ts";
import { asLive, isShape, touchesShape } from "../style/shapes.ts";
import { applyIfValid, omit, recordPath, reject, rejectUnknownId, without } from "./command-result.ts";
import { addEdge } from "./edge-commands.ts";
import { edgeCommand, withRecord } from "./edit-record.ts";

interface ReconnectEdgeArgs {
  readonly source?: string;
  readonly target?: string;
  readonly kinds: KindDirectory;
}

/**
 * Changes an edge's source, target, or both, and resets its route. The edge becomes `drawnOnly` if it can no longer be
 * a call.
 */
export const reconnectEdge = edgeCommand<ReconnectEdgeArgs>((design, edge, { source, target, kinds }) => {
  const changed = withEnds(edge, source ?? edge.source, target ?? edge.target);
  const errors = new ValidationErrorList();
  const path = recordPath(design, "edges", edge.id);
  checkId(changed.source, [...path, "source"], design.nodes, "node", errors);
  checkId(changed.target, [...path, "target"], design.nodes, "node", errors);
  return applyIfValid(errors, () => {
    if (changed.source === edge.source && changed.target === edge.target) return design;
    const released = touchesShape(design, edge) && !touchesShape(design, changed) ? asLive(changed) : changed;
    const moved = withRecord(design, "edges", markDrawnOnlyIfInvalid(design, released, kinds));
    return withoutBrokenCalls(
      handOverCalls(moved, edge, changed.source, (calls) =>
        calls.map(({ parallel: _, condition: __, of: ___, ...call }) => call),
      ),
    );
  });
});

/** Keeps the line's style, and the side of an end that stays. The rest of its geometry was for the old ends. */
function withEnds(edge: DesignEdge, source: string, target: string): DesignEdge {
  const { route: _route, bend: _bend, labelAt: _labelAt, course: _course, sourceSide, targetSide, ...rest } = edge;
  const sides = definedFields({
    sourceSide: source === edge.source ? sourceSide : undefined,
    targetSide: target === edge.target ? targetSide : undefined,
  });
  return { ...rest, ...sides, source, target };
}

/** In each route that uses an edge and lists `nextCaller`, appends that caller's part of the edge's calls. */
function handOverCalls(
  design: Design,
  { id, source }: DesignEdge,
  nextCaller: string,
  convert: (calls: readonly RouteCall[]) => readonly RouteCall[],
): Design {
  return mapListedCalls(design, ({ caller, calls }, journey) => {
    const used = listedCalls(journey, source)?.filter(({ edge }) => edge === id) ?? [];
    return caller === nextCaller && caller !== source && used.length > 0 ? [...calls, ...convert(used)] : calls;
  });
}

interface ReversedEdge {
  readonly edge: DesignEdge;
  /** Titles of the settings that were dropped because they don't apply in reverse, such as "Condition" and "Order". */
  readonly droppedSettings: readonly string[];
}

/**
 * Swaps an edge's source and target. Preserves its settings, except those that depend on the old source's other calls.
 */
export const reverseEdge = edgeCommand<{ readonly kinds: KindDirectory }>((design, edge, { kinds }) => {
  return succeed(withoutBrokenCalls(withRecord(design, "edges", buildReversedEdge(design, edge, kinds).edge)));
});

export function buildReversedEdge(design: Design, edge: DesignEdge, kinds: KindDirectory): ReversedEdge {
  const { source, target, settings = {}, route = [], bend, labelAt } = edge;
  // The line and its label stay where they are.
  const geometry = definedFields({
    sourceSide: edge.targetSide,
    targetSide: edge.sourceSide,
    bend: bend && -bend,
    labelAt: labelAt === undefined ? undefined : Number((1 - labelAt).toFixed(4)),
  });
  const swapped = { ...withEnds(omit(edge, "settings"), target, source), ...geometry };
  const droppedNames = findDroppedSettings(design, edge);
  const remaining: Settings = filterKeys(settings, (name) => !droppedNames.has(name));
  const changed: DesignEdge = {
    ...swapped,
    ...definedFields({ settings: nonEmpty(remaining) }),
    ...(route.length > 0 && { route: reverseRoute(design, edge, route) }),
  };
  const droppedSettings = edgeSettingFields.filter(({ name }) => droppedNames.has(name)).map(({ title }) => title);
  return { edge: adjustEdgeRanges(markDrawnOnlyIfInvalid(design, changed, kinds)), droppedSettings };
}

/** Returns the names of the edge's settings that don't apply in the reverse direction. */
function findDroppedSettings(design: Design, { id, target, settings = {} }: DesignEdge): ReadonlySet<string> {
  const siblings = callsFrom(design, target).filter((edge) => edge.id !== id);
  const { condition, of } = settings;
  const dependsOnCache = isCacheCondition(condition) || of !== undefined;
  const callsCache = siblings.some((edge) => edge.target === of);
  const names: string[] = [];
  if ("targetGroup" in settings) names.push("targetGroup");
  if (dependsOnCache && !callsCache) names.push("condition", "of");
  // A fallback requires another call that can fail first.
  if (condition === "fallback" && siblings.length === 0) names.push("condition");
  // Drop `order` and `quorum`, because they refer to the old source's other calls.
  names.push("order", "quorum");
  return new Set(names.filter((name) => settings[name] !== undefined));
}

/** Reverses the pinned segments and makes them relative to the center of the new source. */
function reverseRoute(design: Design, { source, target }: DesignEdge, route: readonly PinnedSegment[]) {
  const centerOfNode = (id: string) =>
    centerOf({ ...(absolutePosition(design, id) ?? zeroPoint), ...(design.nodes.get(id)?.size ?? nodeSize) });
  const offset = offsetBetween(centerOfNode(target), centerOfNode(source));
  return route
    .toReversed()
    .map((segment) => ("x" in segment ? { x: segment.x + offset.x } : { y: segment.y + offset.y }));
}

export interface InsertInEdgeArgs {
  readonly id: string;
  /** ID of the node to insert between the edge's source and target. */
  readonly node: string;
  /** ID for the new edge from the inserted node to the original target. */
  readonly secondId: string;
  readonly kinds: KindDirectory;
}

/**
 * Splits an edge at a node. The first edge keeps the name and settings, and the second gets defaults. Both keep the
 * line's style, and are routed automatically.
 */
export const insertInEdge = edgeCommand<InsertInEdgeArgs>((design, edge, { node, secondId, kinds }) => {
  if (!design.nodes.has(node)) return rejectUnknownId("nodes", node);
  const { color, line, dash, weight, heads, textSize, targetSide } = edge;
  // A half that no longer touches a shape carries traffic.
  const whole = touchesShape(design, edge) ? asLive(edge) : edge;
  const first = withEnds(whole, edge.source, node);
  const split = withRecord(design, "edges", first);
  const isDrawnOnly = whole.drawnOnly === true && !isGuessed(edge, "drawnOnly");
  const second: DesignEdge = {
    id: secondId,
    source: node,
    target: edge.target,
    ...definedFields({ color, line, dash, weight, heads, textSize, targetSide }),
    ...exactStyleOf(edge),
    ...(whole.guessed !== undefined && { guessed: {} }),
    ...(isDrawnOnly && { drawnOnly: true }),
  };
  const added = addEdge(split, { edge: markDrawnOnlyIfInvalid(split, second, kinds) });
  return added.ok
    ? succeed(withoutBrokenCalls(handOverCalls(added.value, edge, node, () => [{ edge: secondId }])))
    : added;
});

interface SetDrawnOnlyArgs {
  readonly drawnOnly: boolean;
  readonly kinds: KindDirectory;
}

/** Excludes an edge from the analysis, or includes it again if it's a valid call. The edge's settings are preserved. */
export const setDrawnOnly = edgeCommand<SetDrawnOnlyArgs>((design, edge, { drawnOnly, kinds }) => {
  const message = drawnOnly ? null : invalidCallReason(design, edge, kinds);
  if (message !== null && edge.drawnOnly === true) {
    const path = [...recordPath(design, "edges", edge.id), "drawnOnly"];
    return reject({ code: "not-allowed", path, message, expected: "a connection that is excluded from the analysis" });
  }
  // An explicit `false` prevents inference from overriding the user's choice.
  const isStored = drawnOnly || edge.guessed !== undefined;
  const changed = isStored ? { ...confirmGuesses(edge, ["drawnOnly"]), drawnOnly } : omit(edge, "drawnOnly");
  return succeed(withoutBrokenCalls(withRecord(design, "edges", changed)));
});

/**
 * Returns the reason that an edge can't be a call, or null if it can. If inference is enabled for the edge, it may form
 * a cycle, because inference breaks cycles.
 */
export function invalidCallReason(
  design: Design,
  { source, target, guessed }: Pick<DesignEdge, "source" | "target" | "guessed">,
  kinds: KindDirectory,
): string | null {
  const [from, to] = [design.nodes.get(source), design.nodes.get(target)];
  const nameOf = (node: typeof from) => node?.name ?? node?.id ?? "";
  if (isShape(from) || isShape(to)) return "A shape carries no traffic until it has a type.";
  if (kinds.isSource(to?.kind ?? "")) return "A client can't receive calls.";
  const container = [from, to].find((node) => kinds.isContainer(node?.kind ?? ""));
  if (container !== undefined) return `${nameOf(container)} is a group, so it can't make or receive calls.`;
  if (source === target) return `${nameOf(from)} would call itself in an infinite call loop.`;
  if (guessed === undefined && isReachable(design, target, source))
    return `This would create an infinite call loop between ${nameOf(from)} and ${nameOf(to)}.`;
  return null;
}

/**
 * Marks a reconnected edge as display-only if it can't be a call. If inference is enabled for the edge, inference
 * decides instead.
 */
function markDrawnOnlyIfInvalid(design: Design, edge: DesignEdge, kinds: KindDirectory): DesignEdge {
  if (edge.guessed !== undefined) return edge.drawnOnly === false ? omit(edge, "drawnOnly") : edge;
  const others = { ...design, edges: without(design.edges, new Set([edge.id])) };
  return invalidCallReason(others, edge, kinds) === null ? edge : { ...edge, drawnOnly: true };
}

/** Tests reachability over unconditional calls only. A cycle with a conditional call eventually terminates. */
function isReachable({ edges }: Design, from: string, to: string): boolean {
  const bySource = Map.groupBy([...edges.values()].filter(isUnconditionalCall), ({ source }) => source);
  return reachableFrom([from], (id) => bySource.get(id)?.map(({ target }) => target)).has(to);
}

function isUnconditionalCall({ drawnOnly, settings = {} }: DesignEdge): boolean {
  const { calls = 1, condition = "always", mode, endsLoop } = settings;
  const limitsLoop = (typeof calls === "number" && calls < 1) || endsLoop === true;
  return drawnOnly !== true && !limitsLoop && condition === "always" && mode !== "replication";
}
