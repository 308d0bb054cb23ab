import { catalog } from "#library/catalog.ts";
import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { hasDataOf } from "#src/analysis/compile/entities/has-data-of.ts";
import { groupByOrder } from "#src/analysis/compile/resolve/call-group.ts";
import { callerWaits } from "#src/analysis/compile/resolve/caller-waits.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { isNamedAsStandby } from "#src/analysis/inference/names/role-hints.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { mapListedCalls } from "#src/core/design/route.ts";
import { filterKeys, indexById, lookUpAll, unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { mapNodes } from "../../questions/map-design.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { withEntities } from "../entities/with-entities.ts";
import { isIn, namesOf } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import { withValues } from "../sketch/assume-settings.ts";
import { findCutOffClients } from "./client-access.ts";
import { isStateful, targetsOf } from "./find-targets.ts";

export interface RepairedDesign {
  readonly design: Design;
  readonly analysis: PreparedAnalysis;
  /** Sentences that say what the reading assumed, and which standbys it left out. */
  readonly notes: readonly string[];
  /** Set if a note says why a standby can't take over. */
  readonly hasUnfitStandby?: true;
}

/** A call to the failed component, and another connection from its caller. */
interface Sibling {
  readonly call: ResolvedEdge;
  readonly other: ResolvedEdge;
}

/** A timeout of this many times the normal p99 cuts off almost no healthy call. */
const timeoutFactor = 1.2;

/**
 * Adds the settings that a whiteboard leaves out around a failed component. An arrow from it to a second one of its
 * type is replication, and an arrow from its caller to one is a fallback. The what-if analysis decides if they help.
 * Once the failure `isOver`, every connection stays where it was drawn.
 */
export function readRepairs(
  analyzed: AnalyzedDesign,
  { curveball, effects }: TargetedCurveball,
  isOver = false,
): RepairedDesign {
  let repaired: RepairedDesign = { design: analyzed.design, analysis: analyzed.analysis, notes: [] };
  for (const effect of effects) {
    const next = readRepairsOfOne(analyzed, repaired, { curveball, effects: [effect] }, isOver);
    repaired = { ...repaired, ...next, notes: unique([...repaired.notes, ...next.notes]) };
  }
  return repaired;
}

function readRepairsOfOne(
  analyzed: AnalyzedDesign,
  { design, analysis }: RepairedDesign,
  { curveball, effects }: TargetedCurveball,
  isOver: boolean,
): RepairedDesign {
  const drawn = analyzed.sketch?.drawn ?? analyzed.design;
  const { nodeById, incoming, outgoing } = analysis.compiled.resolved;
  const [id = ""] = targetsOf(effects);
  const failed = nodeById.get(id);
  if (failed === undefined) return { design, analysis, notes: [] };
  const isNew = ({ target }: ResolvedEdge): boolean => curveball.among?.includes(target.node.id) === false;
  // Read replicas are named alike, but they already share the reads.
  const isStandby = ({ target }: ResolvedEdge): boolean =>
    failed.kind.role !== "replica" && isNamedAsStandby(design, target.node.id, id);
  const isTwin = (edge: ResolvedEdge): boolean =>
    edge.target.kind.role === failed.kind.role && (isNew(edge) || isStandby(edge));
  const isCopy = (edge: ResolvedEdge): boolean => isTwin(edge) || (failed.kind.role === "cache" && isStandby(edge));
  const isStaleCache = ({ other }: Sibling): boolean =>
    curveball.accepts === "stale" && isNew(other) && other.target.kind.role === "cache" && !isTwin(other);
  const isFallback = ({ call, other }: Sibling): boolean =>
    other.condition === "fallback" &&
    other.target.kind.id !== "dead-letter-queue" &&
    (isNew(other) || (other.target.kind.role !== "broker" && backs(other, call, outgoing[call.source.index] ?? [])));
  const takesMessages = ({ call, other }: Sibling): boolean =>
    call.source.kind.role === "broker" && isNew(other) && isStateful(design, other.target.node.id);

  const calls = incoming[failed.index] ?? [];
  const siblings = calls.flatMap((call) =>
    (outgoing[call.source.index] ?? []).flatMap((other) => (other.target === failed ? [] : { call, other })),
  );
  const replication = isStateful(design, id) ? (outgoing[failed.index] ?? []).filter(isCopy) : [];
  const base = siblings.filter(isStaleCache).reduce(withCacheInFront, replication.reduce(withReplica, design));
  const standbys = siblings.filter(
    (one) => !isStaleCache(one) && (isTwin(one.other) || isFallback(one) || takesMessages(one)),
  );
  const applies = ({ call }: Sibling): boolean => !isOver || callerWaits(call) || call.mode === "replication";
  const normalMs = effects[0]?.type === "slow" ? (itemById(analyzed.report.nodes, id)?.residenceMs.p99 ?? 0) : 0;

  function read(used: readonly Sibling[], from: Design): RepairedDesign {
    const needsGuard = (call: ResolvedEdge): boolean => {
      const own = used.filter((one) => one.call === call).map(({ other }) => other);
      // A fallback that's set explicitly has the timeout that's set with it.
      const isImplied = ({ edge }: ResolvedEdge): boolean => userSettings(edge)["condition"] !== "fallback";
      return own.some(isNew) || ((call.optional || own.some(isImplied)) && !call.edge.settings?.["timeoutMs"]);
    };
    const guarded = normalMs > 0 ? calls.filter(needsGuard) : [];
    const guard = { timeoutMs: Math.ceil(timeoutFactor * normalMs), circuitBreaker: true };
    const changed = withSettings(
      used.filter(applies).reduce((sofar, one) => withStandby(sofar, one, drawn), from),
      guarded,
      guard,
    );
    const variant = changed === design ? null : evaluateVariant({ design: changed, catalog });
    const assumed = `This assumes a timeout and a circuit breaker on calls to ${nodeName(design, id)}.`;
    if (variant === null) return { design, analysis, notes: [] };
    return { design: changed, analysis: variant.analysis, notes: guarded.length > 0 ? [assumed] : [] };
  }
  const proposed = read(standbys, base);
  const gapOf = ({ other }: Sibling): string | null => describeGap(design, proposed, other.target.node.id, id);
  const unfit = standbys.filter((one) => gapOf(one) !== null);
  if (unfit.length === 0) return proposed;
  const fit = standbys.filter((one) => !unfit.includes(one));
  if (isOver) return read(fit, base);
  const pruned = unfit.map(({ other }) => other).reduce(withoutEdge, base);
  // A sketch has entities only for its fallbacks, and they can change which stores a journey calls.
  const rest = read(fit, fit.length === 0 && analyzed.sketch !== null ? withEntities(pruned, []) : pruned);
  return {
    ...rest,
    hasUnfitStandby: true,
    notes: [...rest.notes, ...unique(unfit.flatMap((one) => gapOf(one) ?? []))],
  };
}

/** A router's fallback backs all of its targets. */
function backs(fallback: ResolvedEdge, call: ResolvedEdge, all: readonly ResolvedEdge[]): boolean {
  const group = groupByOrder(all, all).find(({ edges }) => edges.some(({ index }) => index === call.index));
  return call.source.kind.role === "router" || group?.fallbacks.includes(fallback) === true;
}

/** Says why a component can't do the failed one's job. Returns null if it can. */
function describeGap(
  drawn: Design,
  { analysis: { compiled } }: RepairedDesign,
  id: string,
  failed: string,
): string | null {
  const standby = compiled.resolved.nodeById.get(id);
  const original = compiled.resolved.nodeById.get(failed);
  if (standby === undefined || original === undefined) return null;
  const lead = `${nodeName(drawn, id)} can't take over, because it`;
  const cutOff = findCutOffClients(drawn, failed, id);
  if (cutOff.length > 0) return `${lead} has no route from ${namesOf(drawn, cutOff)}.`;
  // A queue only has to pass new messages on.
  const isQueue = isIn(drawn, id, "broker");
  if (!isQueue && (isStateful(drawn, failed) || isStateful(drawn, id))) {
    // One request can write a file and its record, but neither store has the other's data.
    const holdsFiles = ({ node }: ResolvedNode): boolean => fillsAny(drawn, node, ["blob-store"]);
    const isFit = holdsFiles(standby) === holdsFiles(original) && hasDataOf(compiled, standby, original);
    return isFit ? null : `${lead} doesn't get the data of ${nodeName(drawn, failed)}.`;
  }
  const needed = callsFrom(drawn, failed).flatMap(({ target }) => (target === id ? [] : target));
  if (callsFrom(drawn, id).length > 0 || (needed.length === 0 && !isQueue)) return null;
  return `${lead} isn't connected to ${isQueue ? "a consumer" : namesOf(drawn, needed)}.`;
}

/** The analysis promotes only a database's drawn replicas, so a cache's replica becomes one of its own copies. */
function withReplica(design: Design, edge: ResolvedEdge): Design {
  const { node, kind, serving } = edge.source;
  const copies = { instances: 2 * (serving?.instances ?? 1), copies: 2 };
  const copied = mapNodes(design, (one) => (one === node && kind.role === "cache" ? withValues(one, copies) : one));
  return withSettings(copied, [edge], { mode: "replication" });
}

function withCacheInFront(design: Design, { call, other }: Sibling): Design {
  const onMiss = { condition: "miss", of: other.target.node.id } as const;
  const listed = mapListedCalls(withoutEdge(design, other), ({ calls }) =>
    calls.flatMap((one) => (one.edge === call.edge.id ? [{ edge: other.edge.id }, { ...one, ...onMiss }] : one)),
  );
  const lookup = { ...omit(other.edge, "guessed"), settings: { calls: call.edge.settings?.["calls"] ?? 1 } };
  return withSettings(withEdges(listed, [lookup]), [call], onMiss);
}

/** A standby gets no normal traffic to be sized by, so it gets the failed component's size and connection settings. */
function withStandby(design: Design, { call, other }: Sibling, drawn: Design): Design {
  if (call.mode === "replication" && other.condition === "fallback") return design;
  // A primary waits for either of its synchronous replicas.
  if (call.mode === "replication") return withSettings(design, [call, other], { mode: "replication", quorum: 1 });
  const { node: original } = call.target;
  const target = other.target.node.id;
  const typed = userSettings(drawn.nodes.get(target) ?? {});
  const size = filterKeys(original.settings ?? {}, (key) => !Object.hasOwn(typed, key));
  const sized = mapNodes(withoutEdge(design, other), (node) =>
    node.id === target && node.kind === original.kind ? withValues(node, size) : node,
  );
  // Nothing falls back from an async call, so the standby takes over its messages.
  if (!callerWaits(call)) return withEdges(sized, [{ ...call.edge, target }]);
  const { order } = call;
  const settings = { ...omit(call.edge.settings ?? {}, "of"), condition: "fallback", order };
  // A later failure must still see that the candidate didn't set this.
  const guessed = userSettings(other.edge)["condition"] === "fallback" ? {} : { condition: "interview" };
  return withEdges(withSettings(sized, [call], { order }), [{ ...other.edge, settings, guessed }]);
}

/** Keeps the settings that the candidate typed. */
function withSettings(design: Design, calls: readonly ResolvedEdge[], settings: Settings): Design {
  const ids = calls.map(({ edge }) => edge.id);
  const set = (edge: DesignEdge): DesignEdge => ({
    ...edge,
    settings: { ...edge.settings, ...settings, ...userSettings(edge) },
  });
  return calls.length === 0 ? design : withEdges(design, lookUpAll(design.edges, ids).map(set));
}

function withEdges(design: Design, edges: readonly DesignEdge[]): Design {
  return { ...design, edges: indexById([...design.edges.values(), ...edges]) };
}

function withoutEdge(design: Design, { edge: { id } }: ResolvedEdge): Design {
  const unlisted = mapListedCalls(design, ({ calls }) => calls.filter(({ edge }) => edge !== id));
  return { ...unlisted, edges: indexById([...design.edges.values()].filter((edge) => edge.id !== id)) };
}
