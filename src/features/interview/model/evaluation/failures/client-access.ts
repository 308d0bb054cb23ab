import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom, edgesTo } from "#src/core/design/queries.ts";
import { excluding } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { isIn, namesOf, nodesOf } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import { addedSince, targetsOf } from "./find-targets.ts";

const holdsConnections = (design: Design, id: string): boolean =>
  nodesOf(design, [id]).some((node) => fillsAny(design, node, ["connection-holder"]));

/** Returns the clients that reach a component directly or through routers, without passing `avoided`. */
function clientsOf(design: Design, id: string, avoided?: string): readonly string[] {
  const callersOf = (target: string): readonly string[] =>
    target === id || (target !== avoided && isIn(design, target, "router"))
      ? edgesTo(design, target).map(({ source }) => source)
      : [];
  return [...reachableFrom([id], callersOf)].filter((node) => isIn(design, node, "source"));
}

/** Returns the clients that keep a connection to the failed component, but can't reach its replacement. */
export function findCutOffClients(design: Design, failed: string, replacement: string): readonly string[] {
  if (!holdsConnections(design, failed)) return [];
  return excluding(clientsOf(design, failed), clientsOf(design, replacement, failed));
}

/** Describes a new service that clients can poll for a journey's writes while nothing pushes them. Null if none. */
export function describePolling(
  { design, sketch }: AnalyzedDesign,
  { curveball, effects }: TargetedCurveball,
  journey: string,
): string | null {
  const [failed = ""] = targetsOf(effects);
  if (sketch === null || !holdsConnections(design, failed)) return null;
  const written = sketch.placements.filter(({ writers }) => writers.includes(journey));
  const stores = written.flatMap(({ holders }) => holders);
  for (const id of addedSince(design, curveball)) {
    const store = callsFrom(design, id).find(({ target }) => stores.includes(target));
    const clients = clientsOf(design, id, failed);
    if (!store || clients.length === 0 || findCutOffClients(design, failed, id).length > 0) continue;
    const source = nodeName(design, store.target);
    return `${namesOf(design, clients)} can poll ${nodeName(design, id)}, which reads ${source}. The load of polling isn't checked.`;
  }
  return null;
}
