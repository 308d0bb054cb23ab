import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { callerWaits } from "#src/analysis/compile/resolve/caller-waits.ts";
import type { ResolvedEdge } from "#src/analysis/compile/resolve/resolved-design.ts";
import { labeledCount, leadingOperation } from "#src/analysis/inference/rules/guess-from-labels.ts";
import { roleOf, takesQueries } from "#src/analysis/inference/sketch.ts";
import { forwardsRequests, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design, DesignEdge, Journey, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { isListedWithout, listedCalls, type RouteCall, type RouteEntry } from "#src/core/design/route.ts";
import { otherMeasure } from "#src/core/util/amounts/other-measure.ts";
import { decimal, findPercentage, toDecimal } from "#src/core/util/amounts/read-number.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export type CallFields = Omit<RouteCall, "edge">;

const conditions = ["always", "hit", "miss", "read", "write"] as const;

export function toCallFields({ calls, operation, condition: wanted, of }: Settings): CallFields {
  const condition = conditions.find((each) => each === wanted);
  return {
    ...(typeof calls === "number" && calls > 0 && { calls }),
    ...((operation === "read" || operation === "write") && { operation }),
    ...(condition !== undefined && { condition }),
    ...(typeof of === "string" && of !== "" && { of }),
  };
}

/** Reads a label such as "save order" or "10% of orders". Inference can't, because it never changes a route. */
export function labelFields(
  design: Design,
  journey: Journey,
  link: Pick<DesignEdge, "source" | "target">,
  label: string,
): CallFields {
  const kind = design.nodes.get(link.target)?.kind ?? "";
  const role = roleOf(kind);
  // A replica serves only reads, whatever the label says.
  const isQuery = takesQueries({ kind, role }) && role !== "replica";
  const hasOwnOperation = isQuery || (link.source !== journey.source && (role === "cache" || role === "server"));
  const percentage = otherMeasure.test(label) ? null : findPercentage(label);
  const factor = new RegExp(String.raw`\bx(${decimal}) per\b`).exec(label)?.[1];
  return toCallFields({
    operation: hasOwnOperation ? leadingOperation(label) : null,
    calls: percentage?.ratio ?? toDecimal(factor),
    condition: /\bon (?:cache )?miss\b/i.test(label) ? "miss" : null,
  });
}

/** Returns the values typed on a connection that carry over to a block's call. */
function carriedFields(design: Design, journey: Journey, edge: DesignEdge): CallFields {
  const { calls = null, condition = null, ...settings } = userSettings(edge);
  const label = edge.literalName === true ? "" : (edge.name ?? "");
  return {
    ...toCallFields({ calls: edge.guessed === undefined ? null : labeledCount(label) }),
    ...labelFields(design, journey, edge, label),
    ...toCallFields({
      ...settings,
      calls: isPlainRecord(calls) ? Number(calls[journey.id]) : calls,
      // Listing the call says that this journey makes it.
      condition: condition === "read" || condition === "write" ? null : condition,
    }),
  };
}

interface ListedHop extends Pick<DesignEdge, "source" | "target"> {
  /** The caller's calls that lead to the target. */
  readonly first: readonly RouteCall[];
  readonly fields?: CallFields;
  /** If true, the connections' values don't carry over. */
  readonly isExact?: boolean;
}

/** Gives a hop's calls the values that are typed on the hop or on their connections. */
export function withImpliedFields(design: Design, journey: Journey, hop: ListedHop): readonly RouteCall[] {
  const { source, target, first, fields = {}, isExact = false } = hop;
  const isExternal = roleOf(design.nodes.get(target)?.kind ?? "") === "external";
  return first.map(({ calls: share, ...call }) => {
    const edge = isExact ? undefined : design.edges.get(call.edge);
    const { of, ...carried } = edge === undefined ? {} : carriedFields(design, journey, edge);
    const cache = of !== undefined && fields.condition === undefined && { of };
    const percentage = edge === undefined ? undefined : (fields.calls ?? carried.calls);
    const isFetch = isExternal && edge !== undefined && (fields.condition ?? carried.condition) === "miss";
    return {
      ...call,
      // A write would make this call after a hit too, which is right only for the data store behind the cache.
      ...(isFetch && journey.operation === "write" && { operation: "read" }),
      // A percentage is a share of all requests, so it replaces a route's default of reading a store on a miss.
      ...(percentage !== undefined &&
        percentage < 1 &&
        isBesideCache(design, source, call.edge) && { condition: "always" }),
      ...carried,
      ...cache,
      ...fields,
      ...(share !== undefined && { calls: share * (fields.calls ?? 1) }),
    };
  });
}

function isBesideCache(design: Design, caller: string, edgeId: string): boolean {
  const edges = routableEdges(design, caller);
  const { source, target } = edges.find(({ edge }) => edge.id === edgeId) ?? {};
  return (
    source?.kind.role === "server" && target?.kind.category === "data" && edges.some(({ cache }) => cache !== null)
  );
}

/** Whether a CDN or caching proxy forwards every request, because the call through it or its connection says "always". */
export function bypassesCache(design: Design, edgeId: string, through: CallFields | undefined): boolean {
  const edge = design.edges.get(edgeId);
  if (edge === undefined || kindOfNode(design, catalog, edge.source)?.role !== "cache") return false;
  return through?.condition === "always" || userSettings(edge)["condition"] === "always";
}

/** Returns a router's auth checks and async calls, which a block keeps if it only picks a target. */
export function sideEdges(design: Design, callerId: string): readonly ResolvedEdge[] {
  return routableEdges(design, callerId).filter(
    (edge) => forwardsRequests(design, edge.source) && (edge.isAdmissionCheck || !callerWaits(edge)),
  );
}

/** Adds the auth checks and async calls that a router's list leaves out. */
export function withSideCalls(design: Design, journeyId: string, { caller, calls }: RouteEntry): readonly RouteCall[] {
  const sides = sideEdges(design, caller).filter(({ edge }) =>
    calls.every((call) => call.edge !== edge.id || call.path !== undefined),
  );
  const isWrite = design.journeys.get(journeyId)?.operation === "write";
  const kept = (isCheck: boolean): readonly RouteCall[] =>
    sides
      .filter(({ isAdmissionCheck }) => isAdmissionCheck === isCheck)
      .flatMap(({ edge, target }) => {
        const own = journeyCallsOf(design, catalog, journeyId, caller).filter((call) => call.edge === edge.id);
        // Checking a token is a read, even if the request is a write.
        const isLookup = isWrite && isCheck && target.expectations.admission === "answers";
        return isLookup ? own.map((call): RouteCall => ({ operation: "read", ...call })) : own;
      });
  return [...kept(true), ...calls, ...kept(false)];
}

/** Returns a service's async connections that no journey uses, because every route through it leaves them out. */
function unusedAsyncEdges(design: Design, caller: string): readonly ResolvedEdge[] {
  return routableEdges(design, caller).filter(({ edge, source }) => {
    const { mode, calls } = userSettings(edge);
    if (source.kind.role !== "server" || mode !== "asynchronous" || calls === 0 || isRoutesOnly(edge)) return false;
    return ![...design.journeys.values()].some(
      (journey) =>
        listedCalls(journey, caller)?.some(
          (call) => call.edge === edge.id || areCopies(design, caller, call.edge, edge.id),
        ) ?? mayCall(design, journey, edge),
    );
  });
}

function mayCall(design: Design, journey: Journey, { id, source }: DesignEdge): boolean {
  return (
    reachedNodes(design, journey).has(source) &&
    journeyCallsOf(design, catalog, journey.id, source).some(({ edge }) => edge === id)
  );
}

/** Adds a service's unused async calls. Unless a connection has a condition, write journeys take precedence. */
export function withUnusedAsyncCalls(design: Design, journey: Journey, { caller, calls }: RouteEntry): RouteEntry {
  const hasWrites = [...design.journeys.values()].some(
    (each) => each.operation === "write" && listedCalls(each, caller),
  );
  const added = unusedAsyncEdges(design, caller).flatMap(({ edge, target }): readonly RouteCall[] => {
    const { condition = hasWrites ? "write" : "always", calls: counts } = userSettings(edge);
    const isRead = journey.operation !== "write";
    if (condition === (isRead ? "write" : "read") || isPlainRecord(counts)) return [];
    const isEvent = isRead && target.kind.role === "broker";
    return [{ edge: edge.id, ...(isEvent && { operation: "write" }), ...carriedFields(design, journey, edge) }];
  });
  return { caller, calls: [...calls, ...added] };
}

/** Turns the weights typed on connections to different services into shares, because a route splits them equally. */
export function withTypedShares<Call extends RouteCall>(
  design: Design,
  callerId: string,
  calls: readonly Call[],
): readonly Call[] {
  const sides = sideEdges(design, callerId);
  const targets = routableEdges(design, callerId).filter(
    (edge) => !sides.includes(edge) && calls.some((call) => call.edge === edge.edge.id),
  );
  const isWeighted =
    targets.some(({ edge }) => userSettings(edge)["weight"] !== undefined) && targets.every(({ weight }) => weight > 0);
  const isOneService = targets.every(({ copyGroup }) => copyGroup === targets[0]?.copyGroup);
  if (!isWeighted || isOneService || calls.some((call) => call.calls !== undefined)) return calls;
  const total = sumBy(targets, ({ weight }) => weight);
  return calls.map((call) => {
    const target = targets.find(({ edge }) => edge.id === call.edge);
    return target === undefined ? call : { ...call, calls: target.weight / total };
  });
}

const outgoingEdges = new WeakMap<Design["edges"], ReadonlyMap<string, readonly DesignEdge[]>>();
const reachedByJourney = new WeakMap<Design, Map<Journey, ReadonlySet<string>>>();

/** Returns the components that a journey can reach. Guesses don't count, because a route can change them. */
export function reachedNodes(design: Design, journey: Journey): ReadonlySet<string> {
  const known = reachedByJourney.getOrInsertComputed(design, () => new Map<Journey, ReadonlySet<string>>());
  return known.getOrInsertComputed(journey, () => findReachedNodes(design, journey));
}

function findReachedNodes(design: Design, journey: Journey): ReadonlySet<string> {
  const { edges } = design;
  const outgoing = outgoingEdges.getOrInsertComputed(edges, () => Map.groupBy(edges.values(), ({ source }) => source));
  return reachableFrom([journey.source], (caller) => {
    const listed = listedCalls(journey, caller);
    const isUsed = (edge: DesignEdge): boolean => {
      if (!routableEdges(design, caller).some((each) => each.edge.id === edge.id)) return edge.drawnOnly !== true;
      const isListedOrCopy = (id: string) => id === edge.id || areCopies(design, caller, id, edge.id);
      return listed === null ? !isRoutesOnly(edge) : listed.some((call) => isListedOrCopy(call.edge));
    };
    return outgoing
      .get(caller)
      ?.filter(isUsed)
      .map(({ target }) => target);
  });
}

function areCopies(design: Design, caller: string, listed: string, other: string): boolean {
  const [first, second] = routableEdges(design, caller).filter(({ edge }) => edge.id === listed || edge.id === other);
  return (
    first !== undefined &&
    first.copyGroup === second?.copyGroup &&
    !isListedWithout(design.journeys, caller, other, listed)
  );
}

export function isRoutesOnly(edge: DesignEdge): boolean {
  return sameJson(userSettings(edge)["calls"], {});
}
