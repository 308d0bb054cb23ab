import { baseName } from "#src/core/component-api/names/tokens.ts";
import type { Journey } from "#src/core/design/document.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { excluding, unique } from "#src/core/util/collections.ts";
import { forwards, isSync, type SketchEdge, type SketchNode, takesQueries } from "../sketch.ts";
import { carries, type Flow, isOrdinaryCall, isOverhead, limitToJourneys } from "./node-traffic.ts";
import { isPassThrough } from "./pass-through.ts";
import { leadsToBackend } from "./routing.ts";
import { hasUserShare, isAdmissionCall, routedTargets } from "./weighted-calls.ts";

/**
 * Compares a client's typed path with a caller's earlier connections. Returns the earlier ones that the client skips,
 * and those of the path that only it uses. Every client makes checks and sends telemetry, and copies share their load.
 */
export function edgesOffPath(
  caller: SketchNode,
  path: readonly SketchEdge[],
  earlier: readonly SketchEdge[],
): Readonly<Record<"skipped" | "exclusive", readonly SketchEdge[]>> {
  const isBranch = (edge: SketchEdge): boolean => isOrdinaryCall(edge) && !isOverhead(edge) && !isAdmissionCall(edge);
  const isApart = (edge: SketchEdge, others: readonly SketchEdge[]): boolean =>
    others.every(({ target }) => target !== edge.target && !(forwards(caller) && groupsAsCopies(target, edge.target)));
  const [own, old] = [path.filter(isOrdinaryCall), earlier.filter(isOrdinaryCall)];
  const exclusive = old.every(isOverhead) ? [] : own.filter((edge) => isApart(edge, old));
  // A router picks one target. A service makes all of its calls, unless the path gives it others.
  const diverges = forwards(caller)
    ? own.some((edge) => !isOverhead(edge))
    : caller.role === "server" && exclusive.length > 0;
  if (!diverges) return { skipped: [], exclusive: [] };
  const needsStore = own.every(({ target }) => target.role === "cache" && !isPassThrough(target));
  const skipped = old.filter(
    (edge) => isBranch(edge) && isApart(edge, own) && !(needsStore && takesQueries(edge.target)),
  );
  return { skipped, exclusive };
}

/** Returns the added connections that give a router another service to pick, and not a copy or a side call. */
export function routesOffPath(router: SketchNode, added: readonly SketchEdge[]): readonly SketchEdge[] {
  const { skipped } = edgesOffPath(router, excluding(router.outgoing, added), added);
  return skipped.filter((edge) => forwards(router) && leadsToBackend(edge) && isSync(edge) && !hasUserShare(edge));
}

function groupsAsCopies(first: SketchNode, second: SketchNode): boolean {
  const name = baseName(first.name);
  return first.kind === second.kind && name !== "" && name !== "service" && name === baseName(second.name);
}

/**
 * Groups the flows at a node by the connections that their clients' typed paths leave them. The rules see one group at
 * a time, so that a client doesn't change the guesses on another's path.
 */
export function groupByPath(node: SketchNode, flows: readonly Flow[]): readonly (readonly Flow[])[] {
  const limited = node.outgoing.filter(({ skippedBy }) => skippedBy.size > 0);
  if (limited.length === 0) return [flows];
  const clients = unique(flows.map(({ journey }) => journey.source));
  // After a deletion, a path must not leave a connection unused or a client without any.
  for (const { skippedBy } of limited) if (clients.every((client) => skippedBy.has(client))) skippedBy.clear();
  const main = node.outgoing.filter((edge) => isOrdinaryCall(edge) && (limited.includes(edge) || !isOverhead(edge)));
  for (const client of clients)
    if (main.every(({ skippedBy }) => skippedBy.has(client)))
      for (const { skippedBy } of main) skippedBy.delete(client);
  const keyOf = ({ journey }: Flow): string => limited.map(({ skippedBy }) => skippedBy.has(journey.source)).join();
  return [...Map.groupBy(flows, keyOf).values()];
}

/** Stores a count of 0 for each journey of the clients that skip a connection. The next inference reads it back. */
export function storePaths(node: SketchNode, flows: readonly Flow[], journeys: readonly Journey[]): void {
  const limited = node.outgoing.filter(({ skippedBy }) => skippedBy.size > 0);
  if (limited.length === 0) return;
  // A router prefers the targets that list a journey, so all of its targets must list theirs.
  for (const edge of new Set([...limited, ...routedTargets(node)])) {
    limitToJourneys(
      edge,
      flows.filter((flow) => carries(edge, flow)),
      "path",
    );
    const counts = edge.values.get("calls");
    if (edge.rules.get("calls") !== "path" || !isPlainRecord(counts)) continue;
    const skipping = journeys.filter(({ source }) => edge.skippedBy.has(source));
    edge.values.set("calls", { ...counts, ...Object.fromEntries(skipping.map(({ id }) => [id, 0])) });
  }
}
