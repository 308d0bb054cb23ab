import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { operationsAt } from "#src/analysis/compile/resolve/read-write-operations.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import { rowSharesOf } from "#src/analysis/paths/split-by-service.ts";
import type { Design, DesignEdge, Journey, JsonValue } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { listedCalls, type RouteCall } from "#src/core/design/route.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { isSubset, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";

/** The connection settings that a route replaces. */
const routedSettings: readonly string[] = ["calls", "condition", "of", "operation", "order"];

export interface EdgeUse {
  readonly journey: Journey;
  /** True if the journey's route lists the caller, so that the connection's settings don't decide the calls. */
  readonly isListed: boolean;
  /** Empty if the journey skips the connection. */
  readonly calls: readonly RouteCall[];
}

const reached = new WeakMap<Design, Map<string, ReadonlySet<string>>>();

/** Returns the IDs of the components that a journey's calls reach, including its source. */
export function reachedBy(design: Design, journeyId: string): ReadonlySet<string> {
  const start = design.journeys.get(journeyId)?.source ?? "";
  const byJourney = reached.getOrInsertComputed(design, () => new Map());
  return byJourney.getOrInsertComputed(journeyId, () =>
    reachableFrom([start], (id) =>
      journeyCallsOf(design, catalog, journeyId, id).flatMap(({ edge }) => design.edges.get(edge)?.target ?? []),
    ),
  );
}

function routesRequests(design: Design, id: string): boolean {
  return ["router", "cache"].includes(kindOfNode(design, catalog, id)?.role ?? "");
}

/** Returns the calls over a connection for each journey that reaches its caller. */
export function edgeUsesOf(current: Design, { id, source }: DesignEdge): readonly EdgeUse[] {
  const design = routingDesignOf(current);
  // A router can list a connection once per path, but each request takes only one path.
  const isRouter = routesRequests(design, source);
  return [...current.journeys.values()]
    .filter((journey) => reachedBy(design, journey.id).has(source))
    .map((journey) => ({
      journey,
      isListed: listedCalls(journey, source) !== null,
      calls: journeyCallsOf(design, catalog, journey.id, source)
        .filter(({ edge }) => edge === id)
        .filter(({ path }, _, [first]) => !isRouter || path === first?.path),
    }));
}

function callCountOf({ calls }: Pick<EdgeUse, "calls">): number {
  return sumBy(calls, (call) => call.calls ?? 1);
}

export function isCallerListed(design: Design, callerId: string): boolean {
  return [...design.journeys.values()].some((journey) => listedCalls(journey, callerId) !== null);
}

/** Whether journeys reach a connection's caller, but all skip it. Standbys and fallbacks are idle on purpose. */
export function isUnusedEdge(design: Design, edge: DesignEdge, report: EdgeReport | undefined): boolean {
  if (report?.demandPerSecond !== 0 || report.mode === "replication" || report.condition === "fallback") return false;
  if (edge.drawnOnly === true || edge.settings?.["weight"] === 0) return false;
  const uses = edgeUsesOf(design, edge);
  return uses.length > 0 && uses.every(({ calls }) => calls.length === 0);
}

interface RoutedEdge {
  readonly edge: DesignEdge;
  /** True if routes decide every call over the connection. */
  readonly isRouted: boolean;
}

const routedEdges = new WeakMap<Design, Map<DesignEdge, RoutedEdge>>();

/** Returns a connection for display, with the calls that the journeys make in place of the settings that routes replace. */
export function routedEdgeOf(design: Design, edge: DesignEdge): RoutedEdge {
  if (!isCallerListed(design, edge.source)) return { edge, isRouted: false };
  const byEdge = routedEdges.getOrInsertComputed(routingDesignOf(design), () => new Map());
  return byEdge.getOrInsertComputed(edge, () => applyRoutes(design, edge));
}

/**
 * Whether a router only divides one client's traffic among the rows of the journey table. The table doesn't name the
 * journeys that it divides, so a label can't either.
 */
function dividesIntoRows(design: Design, edge: DesignEdge, uses: readonly EdgeUse[]): boolean {
  const clients = new Set(uses.map(({ journey }) => journey.source));
  if (clients.size > 1 || !routesRequests(design, edge.source)) return false;
  return uses.some(
    ({ journey, isListed, calls }) => !isListed && calls.length > 0 && rowSharesOf(design, journey).size > 1,
  );
}

function applyRoutes(design: Design, edge: DesignEdge): RoutedEdge {
  const uses = edgeUsesOf(design, edge);
  const { condition, mode, weight } = edge.settings ?? {};
  if (condition === "fallback" || mode === "replication" || !uses.some(({ isListed }) => isListed))
    return { edge, isRouted: false };
  const users = uses.filter(({ calls }) => calls.length > 0);
  const isRouted = users.every(({ isListed }) => isListed);
  const settings: Record<string, JsonValue> = { ...edge.settings };
  const guessed = { ...edge.guessed };
  const drop = (key: string): void => {
    delete settings[key];
    delete guessed[key];
  };
  const isFiltered = condition === "read" || condition === "write";
  const allowed = uses.filter(({ journey }) => !isFiltered || (journey.operation ?? "read") === condition);
  const isFilterTrue = isSubset(users, allowed);
  if (isRouted) for (const key of routedSettings) drop(key);
  else if (!isFilterTrue) {
    if (guessed["condition"] !== undefined) guessed["calls"] ??= guessed["condition"];
    drop("condition");
  }
  const writes = ({ journey, calls }: EdgeUse): boolean =>
    calls.some(({ operation }) =>
      operation === undefined ? operationsAt(design, journey, edge.source).includes("write") : operation === "write",
    );
  if ("batch" in settings && users.length > 0 && !users.some(writes)) drop("batch");
  const isWeighted = ({ journey, isListed, calls }: EdgeUse): boolean =>
    journeyCallsOf(design, catalog, journey.id, edge.source).length > 1 &&
    (!isListed || (guessed["weight"] === undefined && callCountOf({ calls }) === 1));
  if (weight !== 0 && !users.some(isWeighted)) drop("weight");
  // An unlisted router's share comes from its weight, which has its own label.
  const countOf = (use: EdgeUse): number =>
    !use.isListed && "weight" in settings ? Math.ceil(callCountOf(use)) : callCountOf(use);
  const [count = 1, ...otherCounts] = new Set((isFilterTrue ? allowed : uses).map(countOf));
  if (otherCounts.length > 0 && dividesIntoRows(design, edge, uses)) drop("calls");
  else if (otherCounts.length > 0)
    settings["calls"] = Object.fromEntries(users.map((use) => [use.journey.id, countOf(use)]));
  else if (count === 1 || count === 0) drop("calls");
  else settings["calls"] = count;
  return { edge: { ...edge, settings, ...(edge.guessed !== undefined && { guessed }) }, isRouted };
}
