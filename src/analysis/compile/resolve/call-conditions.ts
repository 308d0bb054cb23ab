import { isBehindCache, isCacheAside, isProxy } from "#src/core/component-api/cache-aside.ts";
import type { Design } from "#src/core/design/document.ts";
import type { EdgeSettings } from "#src/core/design/edge-settings.ts";
import { cacheMissRule } from "#src/core/design/guesses.ts";
import { isCacheCondition } from "#src/core/design/queries.ts";
import { ascending } from "#src/core/util/collections.ts";
import { meanCalls } from "./call-plan.ts";
import { readersAt, receivesOnlyWrites } from "./read-write-operations.ts";
import type { CallCondition, JourneyCall, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

/** An outgoing call before its condition, such as "on cache miss", is resolved. */
export interface UnresolvedCall {
  readonly target: ResolvedNode;
  readonly cache: ResolvedNode | null;
  readonly settings: EdgeSettings;
  readonly mode: ResolvedEdge["mode"];
}

type ResolvedCondition = Pick<ResolvedEdge, "condition" | "of" | "conditionInferred" | "exceptions">;
export type TargetsOf = (node: ResolvedNode) => readonly ResolvedNode[];

export const always: CallCondition = { condition: "always", of: null };
const noExceptions: ReadonlyMap<string, CallCondition> = new Map();

/**
 * Returns a function that resolves each outgoing call's condition. A call on a miss also runs for a journey that skips
 * the cache. Inference stores that condition. In a file that omits it, it's the default for a store behind a cache.
 */
export function resolveConditions(
  design: Design,
  source: ResolvedNode,
  calls: readonly UnresolvedCall[],
  targetsOf: TargetsOf,
): (call: UnresolvedCall & Pick<ResolvedEdge, "edge">, callIndex: number) => ResolvedCondition {
  const lookups = new CacheAsideLookups(calls, targetsOf, () => readersAt(design, source.node.id));
  // If only write journeys reach this node, its cache applies only to calls that are explicitly reads.
  const readsWhileWriting =
    calls.some(({ settings }) => settings.operation === "read") && receivesOnlyWrites(design, source.node.id);
  const isWritten = ({ operation }: EdgeSettings): boolean =>
    operation === undefined ? readsWhileWriting : operation === "write";
  const isCache = source.kind.role === "cache";
  return ({ edge, settings, target, cache, mode }, callIndex) => {
    const isGuessedMiss = edge.guessed?.["condition"] === cacheMissRule;
    const { condition } = settings;
    if (condition !== undefined && !isGuessedMiss) {
      const dependsOnCache = isCacheCondition(condition);
      const of = settings.of ?? (dependsOnCache ? (isCache ? source.node.id : lookups.nearest(callIndex)) : null);
      // Without a cache, every request is a miss. A traffic check warns about it.
      if (condition === "miss" && of === null) return { ...always, conditionInferred: false, exceptions: noExceptions };
      const { exceptions = noExceptions } =
        condition === "miss" && !isCache && !settings.of ? lookups.missesBefore(callIndex, of) : {};
      return { condition, of, conditionInferred: false, exceptions };
    }
    const expected = target.expectations.incomingCondition;
    if (expected !== undefined)
      return { condition: expected, of: null, conditionInferred: true, exceptions: noExceptions };
    // A proxy passes on every lookup, also one that the cache behind it answers with a hit.
    const relaysLookup = isProxy(source) && cache?.expectations.cacheAside === true;
    if (mode === "synchronous" && isCache && !relaysLookup)
      return { condition: "miss", of: source.node.id, conditionInferred: true, exceptions: noExceptions };
    const canMiss = mode === "synchronous" && !isWritten(settings) && source.kind.role !== "router";
    if (!canMiss || !(isGuessedMiss || lookups.canGuard(callIndex)))
      return { conditionInferred: false, exceptions: noExceptions, ...always };
    const misses = lookups.missesBefore(callIndex);
    return { ...misses, conditionInferred: misses.of !== null || misses.exceptions.size > 0 };
  };
}

/**
 * Returns a journey's calls over one caller's edges, whether a route or the connections' settings define them. An edge
 * appears once per listed call. Without a route, an edge that the journey skips has 0 `meanCalls`.
 */
export function edgesForJourney(edges: readonly ResolvedEdge[], journeyId: string): readonly ResolvedEdge[] {
  if (edges[0]?.journeyCalls !== undefined) {
    const calls = edges.flatMap((edge) =>
      (edge.journeyCalls?.get(journeyId) ?? []).map((call) => ({
        ...edge,
        ...call,
        exceptions: noExceptions,
        journeyCalls: undefined,
      })),
    );
    return calls.some(({ callIndex }) => callIndex !== undefined) ? calls.sort(ascending(({ order }) => order)) : calls;
  }
  if (edges.every(({ exceptions }) => exceptions.size === 0)) return edges;
  return edges.map((edge) => ({ ...edge, ...conditionFor(edge, journeyId), exceptions: noExceptions }));
}

export function journeyCallOf(call: ResolvedEdge): JourneyCall {
  const { calls, operation, condition, of, conditionInferred, order, hasExplicitOrder } = call;
  const { countsPerLookup, weight, hasShare, isAdmissionCheck, copyGroup, callIndex, path, isScatter } = call;
  return {
    calls,
    operation,
    condition,
    of,
    conditionInferred,
    countsPerLookup,
    order,
    hasExplicitOrder,
    weight,
    hasShare,
    isAdmissionCheck,
    copyGroup,
    callIndex,
    path,
    isScatter,
  };
}

/** Whether routes define all of the edge's calls, so that its own count, order, and condition are unused. */
export function followsRoutes({ journeyCalls }: ResolvedEdge): boolean {
  if (journeyCalls === undefined) return false;
  const calls = [...journeyCalls].flatMap(([id, each]) => each.filter((call) => meanCalls(call, id) > 0));
  return calls.length > 0 && calls.every(({ callIndex }) => callIndex !== undefined);
}

export function conditionFor(edge: ResolvedEdge, journeyId: string): CallCondition {
  return edge.exceptions.get(journeyId) ?? edge;
}

/** Whether any journey makes this call on a hit or miss of the cache. */
export function dependsOnCacheOutcome(edge: ResolvedEdge, cacheId: string): boolean {
  return edge.of === cacheId || [...edge.exceptions.values()].some(({ of }) => of === cacheId);
}

function missOf(cacheId: string | null): CallCondition {
  return cacheId === null ? always : { condition: "miss", of: cacheId };
}

/** Matches a node's cache-aside lookups to the data store calls that run only if a lookup misses. */
export class CacheAsideLookups {
  private readonly calls: readonly UnresolvedCall[];
  private readonly targetsOf: TargetsOf;
  /** Indices of the cache lookups in `calls`. */
  readonly cacheIndices: readonly number[];
  /** IDs of the journeys that read at this node. */
  private readonly readers: readonly string[];
  private readonly allReadersCheckAllCaches: boolean;

  constructor(calls: readonly UnresolvedCall[], targetsOf: TargetsOf, findReaders: () => readonly string[]) {
    this.calls = calls;
    this.targetsOf = targetsOf;
    this.cacheIndices = calls.flatMap(({ cache, mode }, callIndex) =>
      cache !== null && mode === "synchronous" && isCacheAside(cache, targetsOf) ? [callIndex] : [],
    );
    const hasCache = this.cacheIndices.length > 0 || calls.some(({ settings }) => settings.of !== undefined);
    this.readers = hasCache ? findReaders() : [];
    // If call counts aren't set per journey, all reading journeys behave the same, so check only the first.
    const readersOf = (call?: UnresolvedCall) =>
      typeof call?.settings.calls === "object" ? this.readers : this.readers.slice(0, 1);
    this.allReadersCheckAllCaches = this.cacheIndices.every((callIndex) =>
      readersOf(calls[callIndex]).every((id) => this.isRead(calls[callIndex], id)),
    );
  }

  /** Returns the ID of the last cache before a call, or else the first cache after it. Null if there is no cache. */
  nearest(callIndex: number, cacheIndices = this.cacheIndices): string | null {
    const found =
      cacheIndices.findLast((cache) => cache < callIndex) ?? cacheIndices.find((cache) => cache > callIndex);
    return found === undefined ? null : (this.calls[found]?.cache?.node.id ?? null);
  }

  /** Whether a call without a condition runs only on a miss. */
  canGuard(callIndex: number): boolean {
    const call = this.calls[callIndex];
    if (call === undefined || (this.cacheIndices.length === 0 && call.settings.of === undefined)) return false;
    return isBehindCache(call.target, this.targetsOf, () =>
      this.calls
        .filter((other) => other.mode === "synchronous" && this.readers.some((id) => this.isRead(other, id)))
        .map(({ target }) => target),
    );
  }

  /**
   * Returns the "on cache miss" condition of a call, plus overrides for journeys that check a different cache or none.
   * @param explicit The cache of a condition that the user set.
   */
  missesBefore(callIndex: number, explicit: string | null = null): Omit<ResolvedCondition, "conditionInferred"> {
    const call = this.calls[callIndex];
    const nearest = explicit ?? this.cacheCheckedBefore(callIndex, null);
    if (this.allReadersCheckAllCaches && call?.settings.of === undefined)
      return { ...missOf(nearest), exceptions: noExceptions };
    const checked = this.readers.flatMap((id) =>
      this.isRead(call, id) ? [[id, this.cacheCheckedBefore(callIndex, id)] as const] : [],
    );
    const [first] = checked;
    const usual =
      explicit ?? (first === undefined || checked.some(([, cache]) => cache === nearest) ? nearest : first[1]);
    const others = checked.filter(([, cache]) => cache !== usual).map(([id, cache]) => [id, missOf(cache)] as const);
    return { ...missOf(usual), exceptions: others.length === 0 ? noExceptions : new Map(others) };
  }

  /**
   * Returns the cache that a journey checks before a call, or null if there is none. A null `journeyId` means any
   * journey.
   */
  private cacheCheckedBefore(callIndex: number, journeyId: string | null): string | null {
    const { of, order } = this.calls[callIndex]?.settings ?? {};
    const cacheIndices =
      of === undefined
        ? this.cacheIndices
        : this.calls.flatMap(({ cache, target }, other) => ((cache ?? target).node.id === of ? [other] : []));
    const checked = cacheIndices.filter(
      (cache) =>
        this.isRead(this.calls[cache], journeyId) &&
        // A call with no explicit order runs after the cache lookup, regardless of file order.
        (order === undefined || (this.calls[cache]?.settings.order ?? cache) < order),
    );
    return this.nearest(callIndex, checked);
  }

  /** Whether a read makes this call directly, rather than as a fallback. */
  private isRead(call: UnresolvedCall | undefined, journeyId: string | null): boolean {
    if (call === undefined) return false;
    const { condition, operation = condition, calls = 1 } = call.settings;
    if (operation === "write" || condition === "fallback") return false;
    return journeyId === null || meanCalls({ calls }, journeyId) > 0;
  }
}
