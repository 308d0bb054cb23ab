import type { Design } from "#src/core/design/document.ts";
import type { EdgeSettings } from "#src/core/design/edge-settings.ts";
import { ascending } from "#src/core/util/collections.ts";
import { meanCalls } from "./call-plan.ts";
import { readersAt, receivesOnlyWrites } from "./read-write-operations.ts";
import type { CallCondition, JourneyCall, ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

/** An outgoing call before its condition, such as "on cache miss", is inferred. */
export interface UnresolvedCall {
  readonly target: ResolvedNode;
  readonly cache: ResolvedNode | null;
  readonly settings: EdgeSettings;
  readonly mode: ResolvedEdge["mode"];
}

type InferredCondition = Pick<ResolvedEdge, "condition" | "of" | "conditionInferred" | "exceptions">;
export type TargetsOf = (node: ResolvedNode) => readonly ResolvedNode[];

export const always: CallCondition = { condition: "always", of: null };
const noExceptions: ReadonlyMap<string, CallCondition> = new Map();

/**
 * Returns the condition of each outgoing call, by its index in file order. An explicit condition applies to all
 * journeys. Otherwise, a journey that checks a cache first calls the data store only on a miss, and other journeys
 * always call it.
 */
export function inferCallConditions(
  design: Design,
  source: ResolvedNode,
  calls: readonly UnresolvedCall[],
  targetsOf: TargetsOf,
): (callIndex: number) => InferredCondition {
  const lookups = new CacheAsideLookups(calls, targetsOf, () => readersAt(design, source.node.id));
  // If only write journeys reach this node, its cache applies only to calls that are explicitly reads.
  const readsWhileWriting =
    calls.some(({ settings }) => settings.operation === "read") && receivesOnlyWrites(design, source.node.id);
  const isWritten = ({ operation }: EdgeSettings): boolean =>
    operation === undefined ? readsWhileWriting : operation === "write";
  return (callIndex) => {
    const call = calls[callIndex];
    if (call === undefined) throw new Error(`${source.node.id} has no call at index ${callIndex}`);
    const { settings, target, mode } = call;
    if (settings.condition !== undefined) {
      const dependsOnCache = settings.condition === "hit" || settings.condition === "miss";
      const nearestCacheId = source.kind.role === "cache" ? source.node.id : lookups.nearest(callIndex);
      const of = settings.of ?? (dependsOnCache ? nearestCacheId : null);
      return { condition: settings.condition, of, conditionInferred: false, exceptions: noExceptions };
    }
    const expected = target.expectations.incomingCondition;
    if (expected !== undefined)
      return { condition: expected, of: null, conditionInferred: true, exceptions: noExceptions };
    if (mode === "synchronous" && source.kind.role === "cache")
      return { condition: "miss", of: source.node.id, conditionInferred: true, exceptions: noExceptions };
    if (mode !== "synchronous" || isWritten(settings) || source.kind.role === "router" || !lookups.canGuard(callIndex))
      return { conditionInferred: false, exceptions: noExceptions, ...always };
    const { defaultCondition, exceptions } = lookups.missesBefore(callIndex);
    return { ...defaultCondition, conditionInferred: defaultCondition.of !== null || exceptions.size > 0, exceptions };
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
  const { weight, hasShare, isAdmissionCheck, copyGroup, callIndex, path } = call;
  return {
    calls,
    operation,
    condition,
    of,
    conditionInferred,
    order,
    hasExplicitOrder,
    weight,
    hasShare,
    isAdmissionCheck,
    copyGroup,
    callIndex,
    path,
  };
}

/** Whether routes define all of the edge's calls, so that its own count, order, and condition are unused. */
export function followsRoutes({ journeyCalls }: ResolvedEdge): boolean {
  if (journeyCalls === undefined) return false;
  const calls = [...journeyCalls].flatMap(([id, each]) => each.filter((call) => meanCalls(call, id) > 0));
  return calls.length > 0 && calls.every(({ callIndex }) => callIndex !== undefined);
}

export function isCacheCondition({ condition }: CallCondition): boolean {
  return condition === "hit" || condition === "miss";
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
  private storesRead: ReadonlySet<ResolvedNode> | null = null;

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

  /**
   * Whether a cache hit can skip this call. The target must be a data store, but not a secondary store with different
   * data from another that the caller reads.
   */
  canGuard(callIndex: number): boolean {
    const call = this.calls[callIndex];
    if (call === undefined || (this.cacheIndices.length === 0 && call.settings.of === undefined)) return false;
    const stores = storesBehind(call.target, this.targetsOf);
    if (stores === null) return false;
    const isSideStore = stores.every(({ expectations }) => expectations.hasDistinctData === true);
    return !isSideStore || !this.readsOtherStoreKind(stores);
  }

  /**
   * Returns the "on cache miss" condition of a call, plus overrides for journeys that check a different cache or none.
   */
  missesBefore(callIndex: number): {
    readonly defaultCondition: CallCondition;
    readonly exceptions: InferredCondition["exceptions"];
  } {
    const call = this.calls[callIndex];
    const nearest = this.cacheCheckedBefore(callIndex, null);
    if (this.allReadersCheckAllCaches && call?.settings.of === undefined)
      return { defaultCondition: missOf(nearest), exceptions: noExceptions };
    const checked = this.readers.flatMap((id) =>
      this.isRead(call, id) ? [[id, this.cacheCheckedBefore(callIndex, id)] as const] : [],
    );
    const [first] = checked;
    const defaultCondition = first === undefined || checked.some(([, cache]) => cache === nearest) ? nearest : first[1];
    const others = checked
      .filter(([, cache]) => cache !== defaultCondition)
      .map(([id, cache]) => [id, missOf(cache)] as const);
    return {
      defaultCondition: missOf(defaultCondition),
      exceptions: others.length === 0 ? noExceptions : new Map(others),
    };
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

  /** Whether reads also query a data store of another type that isn't a replica of these stores. */
  private readsOtherStoreKind(stores: readonly ResolvedNode[]): boolean {
    const kinds = new Set(stores.map(({ kind }) => kind));
    const replicas = new Set(stores.flatMap(this.targetsOf));
    this.storesRead ??= new Set(
      this.calls
        .filter((call) => call.mode === "synchronous" && this.readers.some((id) => this.isRead(call, id)))
        .flatMap(({ target }) => storesBehind(target, this.targetsOf) ?? []),
    );
    return [...this.storesRead].some((store) => !kinds.has(store.kind) && !replicas.has(store));
  }

  /** Whether a read makes this call directly, rather than as a fallback. */
  private isRead(call: UnresolvedCall | undefined, journeyId: string | null): boolean {
    if (call === undefined) return false;
    const { condition, operation = condition, calls = 1 } = call.settings;
    if (operation === "write" || condition === "fallback") return false;
    return journeyId === null || meanCalls({ calls }, journeyId) > 0;
  }
}

/** A cache is cache-aside if its component type requires that, or if it has no origin to serve its misses. */
function isCacheAside(cache: ResolvedNode, targetsOf: TargetsOf): boolean {
  return cache.expectations.cacheAside === true || targetsOf(cache).length === 0;
}

/**
 * Returns the data stores and replicas that a call reaches through routers. Null if it can reach any other node type.
 */
export function storesBehind(target: ResolvedNode, targetsOf: TargetsOf): readonly ResolvedNode[] | null {
  const stores: ResolvedNode[] = [];
  const reached = new Set([target]);
  // Set iteration also visits the nodes that are added during the loop.
  for (const node of reached) {
    const { role, category } = node.kind;
    const targets = role === "router" ? targetsOf(node) : [];
    if (role === "store" || role === "replica" || (role === "router" && targets.length === 0 && category === "data"))
      stores.push(node);
    else if (targets.length === 0) return null;
    for (const next of targets) reached.add(next);
  }
  return stores.length === 0 ? null : stores;
}
