import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { followWrites, isJob } from "#src/analysis/inference/entities/follow-writes.ts";
import type { Design } from "#src/core/design/document.ts";
import { callsFrom, edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { ascending, findById, idsOf, lookUpAll, unique } from "#src/core/util/collections.ts";
import { isIn } from "../node-queries.ts";
import type { Confirmations, JourneyPath } from "../sketch-reading.ts";

/** Returns the path of each required journey that the design has, or null if an error prevents tracing them. */
export function tracePaths(
  design: Design,
  journeyIds: readonly string[],
  confirmations: Confirmations | undefined,
): readonly JourneyPath[] | null {
  const routing = traceRouting(design, catalog);
  if (!routing.ok) return null;
  const routes = journeyIds.flatMap((journey) => {
    const flow = findById(routing.value.journeys, journey)?.flow;
    if (flow === undefined) return [];
    const steps = flow.steps.toSorted(ascending(({ position }) => position));
    const nodes = unique(steps.flatMap(({ node }) => [ownerId(node), ...originsOf(design, node)]));
    const edges = lookUpAll(design.edges, flow.edges);
    const later = new Set(flow.nodes.map(ownerId).filter((id) => !nodes.includes(id)));
    // A component can do both kinds of work, like a chat server that also receives messages from a topic.
    for (const { source, target } of edges) if (later.has(source) || isIn(design, source, "broker")) later.add(target);
    // A display-only connection, such as a push to a WebSocket server, still shows where async work goes.
    // A service that gets a result back stores it, although the traced request ends there.
    for (const { source, target, drawnOnly } of [...later].flatMap((id) => edgesFrom(design, id)))
      if (
        drawnOnly ? !isIn(design, target, "source") : nodes.includes(source) && isIn(design, target, "store", "cache")
      )
        later.add(target);
    const isConfirmed = confirmations?.journeys.includes(journey) ?? true;
    return [{ journey, nodes, laterNodes: [...later], edges: idsOf(edges), isConfirmed }];
  });
  const awaited = new Set(routes.flatMap(({ nodes }) => nodes));
  return routes.map((route) => {
    if (design.journeys.get(route.journey)?.operation !== "write") return route;
    const used = [...route.nodes, ...route.laterNodes];
    const written = used.filter((id) => isIn(design, id, "broker", "store"));
    // No request leads to a job that polls for the journey's writes, but it does the journey's work.
    const pollers = [...followWrites(design, written, awaited)].filter(
      (id) => isJob(design, id, awaited) && !routes.some(({ laterNodes }) => laterNodes.includes(id)),
    );
    const work = new Set(pollers);
    for (const id of work)
      for (const { target } of callsFrom(design, id))
        if (!used.includes(target) || isIn(design, target, "store", "cache")) work.add(target);
    return { ...route, laterNodes: unique([...route.laterNodes, ...work]) };
  });
}

/** An arrow from storage to a CDN shows where the files go, so it names the CDN's origin. */
function originsOf(design: Design, id: string): readonly string[] {
  if (design.nodes.get(id)?.kind !== "cdn") return [];
  return edgesTo(design, id).flatMap(({ source }) => (isIn(design, source, "store") ? source : []));
}
