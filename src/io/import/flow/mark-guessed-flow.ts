import { createSketch, depthsFrom, roleOf, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { tierOfKind } from "#src/analysis/inference/tiers.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { isShape, touchesShape } from "#src/core/design/style/shapes.ts";
import { indexById, unique } from "#src/core/util/collections.ts";
import type { AppliedLayer } from "../apply-layer.ts";
import { rankOf } from "../evidence.ts";
import type { ImportedComponent } from "../imported-graph.ts";
import { entryAccessOf, hasSeveralEntries } from "./choose-entries.ts";

type Components = ReadonlyMap<string, ImportedComponent>;

/**
 * Marks the parts of the flow that the import chose, so that results carry a caveat until the user confirms them.
 * @param start the design before the import, whose records stay as confirmed as they were
 * @param isDrawing a drawn client shows the entry, but a deployed one only stands in for the users
 */
export function markGuessedFlow(
  design: Design,
  start: Design,
  links: AppliedLayer["links"],
  components: Components,
  isDrawing: boolean,
): Design {
  const isClient = (id: string): boolean => roleOf(design.nodes.get(id)?.kind ?? "") === "source";
  const undecided = findUndecidedClients(design, components);
  const edges = [...design.edges.values()].map((edge): DesignEdge => {
    if (start.edges.has(edge.id) || touchesShape(design, edge)) return edge;
    const { connection: call, source } = links.get(edge.id) ?? {};
    // Only a declaration or the caller's own address states a call, and an arrow that the import reversed is a guess.
    const isExplicit = call && !call.guess && !call.isShared && rankOf(call) <= 1 && source?.node.id !== edge.target;
    if (!isClient(edge.source)) return isExplicit ? edge : { ...edge, unconfirmed: "call" };
    const isChosen = undecided.has(edge.source) && !(isDrawing && isExplicit);
    return { ...edge, unconfirmed: isChosen ? "entry" : "shares" };
  });
  // A schedule's journey has `imported`, because the source states its rate.
  const rated = [...design.journeys.values()].filter(
    ({ id, source, ratePerSecond, imported }) =>
      !imported && (ratePerSecond !== start.journeys.get(id)?.ratePerSecond || start.nodes.get(source)?.unconfirmed),
  );
  const senders = unique(rated.map(({ source }) => source));
  const guessed = senders.length > 1 || !senders.every(isClient) ? senders : [];
  const called = new Set(edges.flatMap(({ target, drawnOnly }) => (drawnOnly ? [] : target)));
  const nodes = [...design.nodes.values()].map((node): DesignNode => {
    if (guessed.includes(node.id)) return { ...node, unconfirmed: "rate" };
    const isSettled =
      start.nodes.has(node.id) || called.has(node.id) || /client|platform|telemetry/.test(tierOfKind(node.kind));
    return isSettled || isShape(node) ? node : { ...node, unconfirmed: "caller" };
  });
  return { ...design, nodes: indexById(nodes), edges: indexById(edges) };
}

/** Returns the IDs of the clients that have several plausible entries. */
function findUndecidedClients(design: Design, components: Components): ReadonlySet<string> {
  const nodes = [...createSketch(design, [...design.journeys.values()], { keepsGuesses: true }).nodes.values()];
  const clients = nodes.filter(({ role }) => role === "source");
  const reached = depthsFrom(clients);
  const unreached = nodes.filter((node) => !reached.has(node));
  const accessOf = ({ record }: SketchNode) => entryAccessOf(components.get(record.id));
  const undecided = clients.filter((client) => hasSeveralEntries(client, unreached, accessOf));
  return new Set(undecided.map(({ record }) => record.id));
}
