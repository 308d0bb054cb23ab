import { catalog } from "#library/catalog.ts";
import { coordinatorKinds } from "#library/families.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { isInvalidation, isRead } from "../names/role-hints.ts";
import { roleOf } from "../sketch.ts";

// A compiled design traces the writes that a journey makes. A sketch also shows writes that no request makes, such as
// those of a job that polls, so these functions read the connections as they're drawn.

const kindsWithRecords: ReadonlySet<string> = new Set(["monitoring", ...coordinatorKinds]);

function hasRole(design: Design, id: string, ...roles: readonly string[]): boolean {
  return roles.includes(roleOf(design.nodes.get(id)?.kind ?? "") ?? "");
}

export function holdsData(design: Design, id: string): boolean {
  const kind = design.nodes.get(id)?.kind ?? "";
  return hasRole(design, id, "store", "replica", "cache", "broker") || kindsWithRecords.has(kind);
}

/** Returns true if replication, a change stream, or messages lead to the component. */
export function isFed(design: Design, id: string): boolean {
  return edgesTo(design, id).some(({ source }) => hasRole(design, source, "store", "replica", "broker"));
}

/**
 * A job runs on its own or on a schedule, so no request leads to it.
 * @param awaited IDs of the components that requests wait for.
 */
export function isJob(design: Design, id: string, awaited: ReadonlySet<string>): boolean {
  const isIdle = (node: string): boolean => hasRole(design, node, "server") && !awaited.has(node);
  return isIdle(id) && edgesTo(design, id).every(({ source, drawnOnly }) => drawnOnly === true || isIdle(source));
}

/** A call to a store carries no records if it only reads or invalidates. */
export function carriesWrites(design: Design, edge: DesignEdge): boolean {
  if (!holdsData(design, edge.target) || holdsData(design, edge.source)) return !isInvalidation(edge);
  return !isRead(edge) && !isInvalidation(edge) && userSettings(edge)["operation"] !== "read";
}

/**
 * Returns every component that gets the records in `origins` without a request asking for them: by replication, a change
 * stream, a message, a job that polls, or a cache that loads them.
 */
export function followWrites(
  design: Design,
  origins: Iterable<string>,
  awaited: ReadonlySet<string>,
): ReadonlySet<string> {
  const replicas = [...design.nodes.keys()].filter((id) => hasRole(design, id, "replica"));
  // If the diagram shows no replication at all, "replica" is taken at its word.
  const impliedReplicas = replicas.some((id) => isFed(design, id)) ? [] : replicas;
  const reached = new Set(origins);
  for (const id of reached) {
    // A router forwards requests, and doesn't pass on what's pushed to it.
    const onlyForwards = hasRole(design, id, "router") && awaited.has(id) && !holdsData(design, id);
    if (onlyForwards || hasRole(design, id, "source")) continue;
    for (const edge of edgesFrom(design, id)) if (carriesWrites(design, edge)) reached.add(edge.target);
    if (!holdsData(design, id)) continue;
    if (hasRole(design, id, "store")) for (const replica of impliedReplicas) reached.add(replica);
    for (const { source } of edgesTo(design, id))
      if (isJob(design, source, awaited) || hasRole(design, source, "replica")) reached.add(source);
  }
  // A cache loads records from its origins, but doesn't pass them on to its other origins.
  for (const id of reached)
    for (const { source } of holdsData(design, id) ? edgesTo(design, id) : [])
      if (hasRole(design, source, "cache")) reached.add(source);
  return reached;
}

/**
 * Returns true if records get from `origins` to the component. If it's one of them and requests wait for it, a call from
 * another is only the request passing through, so its own records or its set's must return to it.
 */
export function getsWritesFrom(
  design: Design,
  id: string,
  origins: readonly string[],
  awaited: ReadonlySet<string>,
): boolean {
  if (!origins.includes(id)) return followWrites(design, origins, awaited).has(id);
  const peers = findSets(design, catalog).get(id)?.members ?? [id];
  const senders = origins.filter((origin) => !awaited.has(id) || peers.includes(origin));
  const reached = followWrites(design, senders, awaited);
  return edgesTo(design, id).some(({ source }) => reached.has(source) && !hasRole(design, source, "source"));
}

/** Returns a component's callers that wait for its reply, and theirs. A queue returns no reply to its producer. */
export function followReplies(design: Design, origins: readonly string[]): ReadonlySet<string> {
  const callers = new Set<string>();
  const callees = new Set(origins);
  for (const id of callees)
    for (const { source, drawnOnly, settings } of edgesTo(design, id)) {
      if (drawnOnly === true || settings?.["mode"] === "asynchronous" || holdsData(design, source)) continue;
      callers.add(source);
      callees.add(source);
    }
  return callers;
}
