import { catalog } from "#library/catalog.ts";
import { groupKeyOf, routedCalls, takeGroupName } from "#src/analysis/inference/rules/target-groups.ts";
import type { SketchEdge } from "#src/analysis/inference/sketch.ts";
import { isLeftOpen } from "#src/analysis/sets/drawing.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { NodeSet } from "#src/analysis/sets/node-set.ts";
import { findShardLabels } from "#src/analysis/sets/shard-labels.ts";
import type { Design, DesignEdge, DesignNode, Settings } from "#src/core/design/document.ts";
import { isGuessed, rateKeys, userSettings } from "#src/core/design/guesses.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { idsOf, keyBy, lookUpAll, mapValues, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { callsAt, sketchCaller } from "./component-connections.ts";
import { describeSet, nameSet } from "./describe-set.ts";
import type { Alternative, Guess } from "./guess.ts";
import { setShareKeys } from "./modeled-edge.ts";

interface TargetGroups {
  readonly label: "copies" | "different services" | "some copies";
  readonly effect: string;
  /** "Copies" and "different services". The values are target groups by edge ID. */
  readonly choices: readonly Alternative[];
}

function routedCallsAt(design: Design, id: string): readonly SketchEdge[] {
  const router = sketchCaller(design, id);
  return router === undefined ? [] : routedCalls(router);
}

/** Returns the connections to a router's targets from every member of its set. */
function edgesToSameTargets(design: Design, id: string): readonly DesignEdge[] {
  const edgesAt = (router: string): readonly DesignEdge[] => routedCallsAt(design, router).map(({ record }) => record);
  const targets = new Set(edgesAt(id).map(({ target }) => target));
  const routers = findSets(design, catalog).get(id)?.members ?? [id];
  const edgesByRouter = routers.map((router) => edgesAt(router).filter(({ target }) => targets.has(target)));
  // A member that reaches only one of the targets has no choice among them.
  return edgesByRouter.filter(({ length }) => length > 1).flat();
}

/** Describes which of a router's targets are copies. Returns null if it has no choice of target. */
export function describeTargetGroups(design: Design, node: DesignNode): TargetGroups | null {
  const calls = routedCallsAt(design, node.id);
  if (new Set(calls.map(({ target }) => target)).size < 2) return null;
  const groups = new Map<string, Set<string>>();
  for (const call of calls) {
    const key = groupKeyOf(call, call.record.settings?.["targetGroup"]?.toString());
    groups.set(key, (groups.get(key) ?? new Set<string>()).add(call.record.target));
  }
  const copies = [...groups.values()].filter(({ size }) => size > 1);
  const lists = copies.map((ids) => nodeNames(design, [...ids]).join(" and "));
  const choices = groupChoices(design, idsOf(edgesToSameTargets(design, node.id)));
  const sets = unique(calls.map(({ record }) => findSets(design, catalog).get(record.target)));
  const withStandby = sets.length === 1 ? sets.find((set) => set?.standbys.length) : undefined;
  const failover = withStandby && describeSet(design, withStandby).effect;
  return {
    label: groups.size === 1 ? "copies" : copies.length === 0 ? "different services" : "some copies",
    effect:
      groups.size === 1
        ? (failover ?? "If a target is down, the others get its traffic")
        : copies.length === 0
          ? "If a target is down, no other target gets its traffic"
          : `Traffic fails over only between ${lists.join(", and between ")}`,
    choices: [choices.copies, { ...choices.separate, label: "different services" }],
  };
}

/** Returns one target group for all of the connections, or one for each target. Their callers use neither yet. */
export function groupChoices(design: Design, edgeIds: readonly string[]): Record<"copies" | "separate", Alternative> {
  const edges = lookUpAll(design.edges, edgeIds);
  const callers = unique(edges.map(({ source }) => source));
  const others = callers.flatMap((id) => callsAt(design, "source", id)).filter(({ id }) => !edgeIds.includes(id));
  const taken = new Set(others.map(({ settings }) => `${settings?.["targetGroup"] ?? ""}`.trim().toLowerCase()));
  const shared = takeGroupName("copies", taken);
  const byTarget = keyBy(edges, ({ target }) => target);
  const own = mapValues(byTarget, ({ target }) => takeGroupName(target, taken));
  const assign = (nameOf: (target: string) => string): Settings =>
    Object.fromEntries(edges.map(({ id, target }) => [id, nameOf(target)]));
  return {
    copies: { label: "copies", values: assign(() => shared) },
    separate: { label: "separate", values: assign((target) => own.get(target) ?? target) },
  };
}

export function withoutGroups(edgeIds: readonly string[]): Settings {
  return Object.fromEntries(edgeIds.map((id) => [id, null]));
}

export function hasUserGroup(edge: DesignEdge): boolean {
  return userSettings(edge)["targetGroup"] !== undefined;
}

const reasons: Readonly<Record<TargetGroups["label"], string>> = {
  copies: "have matching names and no separate databases",
  "different services": "have different names, types, or databases",
  "some copies": "match only in part by name and database",
};

/** Lists the guesses about routers' targets, without those that another member's guess covers. */
export function targetGuesses(design: Design): readonly Guess[] {
  const covered = new Set<string>();
  return [...design.nodes.values()].flatMap((node) => {
    const guess = targetGuess(design, node);
    const edgeIds = Object.keys(guess?.values ?? {});
    if (guess === null || edgeIds.every((id) => covered.has(id))) return [];
    for (const id of edgeIds) covered.add(id);
    return guess;
  });
}

/** Returns one guess for the target groups of a router's connections, and of its set's to the same targets. */
export function targetGuess(design: Design, node: DesignNode): Guess | null {
  const hasGuessedGroup = (edge: DesignEdge): boolean => isGuessed(edge, "targetGroup");
  const own = callsAt(design, "source", node.id).filter(hasGuessedGroup);
  const groups = own.length === 0 ? null : describeTargetGroups(design, node);
  if (groups === null) return null;
  const { label, effect, choices } = groups;
  const others = edgesToSameTargets(design, node.id).filter(({ source }) => source !== node.id);
  const guessed = [...own, ...others.filter(hasGuessedGroup)];
  const name = nameSet(design, unique(guessed.map(({ source }) => source)));
  return {
    type: "targets",
    record: node.id,
    subject: `Targets of ${name}`,
    question: `Can the targets of ${name} serve each other's requests?`,
    label,
    values: Object.fromEntries(guessed.map(({ id, settings }) => [id, settings?.["targetGroup"] ?? ""])),
    rules: ["targets"],
    reason: `Guessed because the targets of ${name} ${reasons[label]}.`,
    effect,
    alternatives: choices.filter((choice) => choice.label !== label),
  };
}

/** Whether the user neither named a set's target group, nor set or confirmed all of its shares. */
export function isSetGuessed(design: Design, set: NodeSet): boolean {
  const edges = lookUpAll(design.edges, set.edges);
  if (set.sort === "replicas") return edges.some((edge) => setShareKeys(design, edge).length > 0);
  const isOpen = (edge: DesignEdge): boolean => isGuessed(edge, "targetGroup") || isLeftOpen(edge, rateKeys);
  return !edges.some(hasUserGroup) && edges.some(isOpen);
}

/** Returns one guess for a set, in place of its members' shares. */
export function setGuess(design: Design, set: NodeSet): Guess | null {
  const edges = lookUpAll(design.edges, set.edges);
  // A router's guess about its targets covers the same decision.
  if (!isSetGuessed(design, set) || edges.some((edge) => isGuessed(edge, "targetGroup"))) return null;
  const { label, effect } = describeSet(design, set);
  const { copies, separate } = groupChoices(design, set.edges);
  const subject = nameSet(design, set.members);
  return {
    type: "set",
    record: set.members[0] ?? "",
    subject,
    question: `Can ${subject} serve each other's requests?`,
    label,
    values: set.sort === "copies" ? copies.values : withoutGroups(set.edges),
    rules: ["split"],
    reason: `Guessed because ${setReason(design, set, unique(edges.map(({ source }) => source)))}.`,
    effect,
    alternatives: set.sort === "replicas" ? [] : [copies, separate].filter((choice) => choice.label !== label),
  };
}

function setReason(design: Design, { sort, standbys }: NodeSet, callers: readonly string[]): string {
  const names = joinWithAnd(nodeNames(design, callers));
  const hasLabel = callers.some((id) => findShardLabels(design, catalog).has(id));
  if (hasLabel) return `${names} points only at shards`;
  if (standbys.length > 0) return "their names or weights mark a standby";
  if (sort === "replicas") return `a read from ${names} needs only one replica`;
  const evidence = sort === "copies" ? "they have no separate data" : "nothing says that they're copies";
  return `each request from ${names} goes to one of them, and ${evidence}`;
}
