import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import type { Design } from "#src/core/design/document.ts";
import { callsFrom, edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { unique } from "#src/core/util/collections.ts";
import { categoryOf, fillsAny } from "../roles/shared-roles.ts";
import type { Confirmations, JourneyPath } from "../sketch-reading.ts";

/** Returns the path of each required journey that the design has, or null if an error prevents tracing them. */
export function tracePaths(
  design: Design,
  journeyIds: readonly string[],
  confirmations: Confirmations | undefined,
): readonly JourneyPath[] | null {
  const routing = traceRouting(design, catalog);
  if (!routing.ok) return null;
  return journeyIds.flatMap((journey) => {
    const flow = routing.value.journeys.find(({ id }) => id === journey)?.flow;
    if (flow === undefined) return [];
    const steps = flow.steps.toSorted((a, b) => a.position - b.position);
    const nodes = unique(steps.map(({ node }) => ownerId(node)));
    const edges = flow.edges.flatMap((id) => design.edges.get(id) ?? []);
    const later = new Set(flow.nodes.map(ownerId).filter((id) => !nodes.includes(id)));
    // A component can do both kinds of work, like a chat server that also receives messages from a topic.
    for (const { source, target } of edges)
      if (later.has(source) || categoryOf(design.nodes.get(source)) === "broker") later.add(target);
    if (design.journeys.get(journey)?.operation === "write")
      for (const id of findPollingWork(design, new Set([...nodes, ...later]))) later.add(id);
    // A display-only connection, such as a push to a WebSocket server, still shows where async work goes.
    for (const { target, drawnOnly } of [...later].flatMap((id) => edgesFrom(design, id)))
      if (drawnOnly === true && categoryOf(design.nodes.get(target)) !== "source") later.add(target);
    const isConfirmed = confirmations?.journeys.includes(journey) ?? true;
    return [{ journey, nodes, laterNodes: [...later], edges: edges.map(({ id }) => id), isConfirmed }];
  });
}

/**
 * Returns the jobs that pick up a journey's writes by polling a queue or a data store, and everything that they call.
 * Nothing calls such a job, so no request reaches it.
 */
function findPollingWork(design: Design, pathIds: ReadonlySet<string>): ReadonlySet<string> {
  const isWritten = (id: string): boolean =>
    pathIds.has(id) && ["broker", "store"].includes(categoryOf(design.nodes.get(id)) ?? "");
  const jobs = [...design.nodes.values()].filter(
    (node) =>
      fillsAny(design, node, ["service"]) &&
      edgesTo(design, node.id).every(
        ({ source }) => design.nodes.get(source)?.kind === "task-scheduler" && !pathIds.has(source),
      ) &&
      callsFrom(design, node.id).some(({ target }) => isWritten(target)),
  );
  const reached = new Set(jobs.map(({ id }) => id));
  for (const id of reached)
    for (const { target } of callsFrom(design, id)) if (!pathIds.has(target)) reached.add(target);
  return reached;
}
