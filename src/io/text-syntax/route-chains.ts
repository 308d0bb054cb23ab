import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { edgesOffPath, routesOffPath } from "#src/analysis/inference/rules/client-paths.ts";
import { createSketch, type SketchEdge, type SketchNode } from "#src/analysis/inference/sketch.ts";
import type { Design, DesignEdge, Journey, JsonValue } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { appendTo, keyBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { Draft } from "./design-draft.ts";
import { NodeNameIndex } from "./node-name-index.ts";
import { parseTextSyntax } from "./parse-text-syntax.ts";
import type { ParsedArrow, ParsedText } from "./parsed-text.ts";

/** A connection in the text. `clients` has the clients that its line starts at. */
interface Link {
  readonly clients: readonly string[];
  readonly caller: string;
  readonly target: string;
  /** The offset in the text. */
  readonly at: number;
}

/**
 * The line `couriers 90/s -> gateway -> scans` is the path of the couriers. Where it leaves the traffic of earlier lines,
 * or of the design, the couriers skip the earlier connections, and the earlier clients skip the new ones. A
 * service that a later line adds to the gateway is for the clients that have no path there, if there are any.
 */
export function routeChains(parsed: ParsedText, ids: readonly string[], draft: Draft): void {
  const clients = new Set([...draft.journeys.values()].map(({ source }) => source));
  const links = clients.size < 2 ? [] : linksOf(parsed, ids, clients);
  const paths = [...(links.length === 0 ? [] : storedLinks(draft.before, clients)), ...links];
  if (paths.every((link) => link.clients.length === 0)) return;
  const pathsAt = Map.groupBy(paths, ({ caller }) => caller);
  const inferred = inferTraffic(draft.design);
  const { nodes } = createSketch(inferred, [...inferred.journeys.values()], { keepsGuesses: true });
  const mentions = Map.groupBy(links, ({ caller, target }) => `${caller} ${target}`);
  const mentionsOf = ({ record }: SketchEdge): readonly Link[] =>
    mentions.get(`${record.source} ${record.target}`) ?? [];
  const addedAt = (edge: SketchEdge): number =>
    draft.before.edges.has(edge.record.id) ? -1 : (mentionsOf(edge)[0]?.at ?? Number.POSITIVE_INFINITY);
  const earlierClients = new Set([...draft.before.journeys.values()].map(({ source }) => source));
  const visits = new Set<string>();
  const changes = new Map<SketchEdge, Set<string>>();
  const skippersOf = (edge: SketchEdge): Set<string> =>
    changes.getOrInsertComputed(edge, () => new Set(edge.skippedBy));
  const steps = keyBy(links, (link) => `${link.caller} ${link.at}`);
  for (const { clients: own, caller: callerId, at } of steps.values()) {
    const caller = nodes.get(callerId);
    if (caller === undefined) continue;
    const isEarlier = (edge: SketchEdge): boolean => addedAt(edge) < at;
    const path = caller.outgoing.filter((edge) => mentionsOf(edge).some((link) => link.at === at));
    const added = own.length === 0 ? routesOffPath(caller, path).filter((edge) => !isEarlier(edge)) : [];
    const { skipped, exclusive } = edgesOffPath(
      caller,
      own.length === 0 ? [] : path,
      caller.outgoing.filter(isEarlier),
    );
    const callersOf = ({ incoming }: SketchNode): SketchNode[] =>
      incoming.filter(isEarlier).map(({ source }) => source);
    const upstream =
      added.length + skipped.length + exclusive.length === 0 ? [] : [...reachableFrom([caller], callersOf)];
    const others = upstream.map(({ record }) => record.id).filter((id) => clients.has(id) && !own.includes(id));
    const hasPath = (id: string): boolean =>
      pathsAt.get(callerId)?.some((link) => link.at < at && link.clients.includes(id)) === true;
    if (!others.every(hasPath))
      for (const edge of added) for (const id of others.filter(hasPath)) skippersOf(edge).add(id);
    for (const client of own) {
      const isFirst = !earlierClients.has(client) && !visits.has(`${client} ${callerId}`);
      visits.add(`${client} ${callerId}`);
      if (isFirst && others.length > 0) for (const edge of skipped) skippersOf(edge).add(client);
      for (const edge of path) if (changes.has(edge) || edge.skippedBy.has(client)) skippersOf(edge).delete(client);
    }
    for (const edge of exclusive) for (const id of others) skippersOf(edge).add(id);
  }
  for (const [{ record }, skippers] of changes) {
    const edge = draft.edges.get(record.id);
    if (edge !== undefined) draft.edges.set(edge.id, withoutClients(edge, skippers, [...draft.journeys.values()]));
  }
}

/** Takes the journeys of some clients off a connection, unless the user set its calls. */
function withoutClients(edge: DesignEdge, clients: ReadonlySet<string>, journeys: readonly Journey[]): DesignEdge {
  const { settings = {}, guessed } = edge;
  const { calls = 1 } = settings;
  const withCalls = (counts: readonly (readonly [string, JsonValue])[]): DesignEdge => ({
    ...edge,
    settings: { ...settings, calls: Object.fromEntries(counts) },
  });
  if (guessed === undefined) {
    // Without inference, the calls must name the journeys that stay.
    const staying = journeys.filter(({ source }) => !clients.has(source));
    return isPlainRecord(calls) || clients.size === 0 ? edge : withCalls(staying.map(({ id }) => [id, calls]));
  }
  if ("calls" in userSettings(edge) || (clients.size === 0 && guessed["calls"] !== "path")) return edge;
  // Inference reads only the zeros, and guesses the other counts again.
  const counts = journeys.map(({ id, source }) => [id, clients.has(source) ? 0 : 1] as const);
  return { ...withCalls(counts), guessed: { ...guessed, calls: "path" } };
}

/** Quick add gets one line at a time, so the earlier chains are only in the design's wording. */
function storedLinks({ text, nodes }: Design, clients: ReadonlySet<string>): readonly Link[] {
  const parsed = parseTextSyntax(text?.lines?.join("\n") ?? "");
  const index = new NodeNameIndex(nodes.values(), new Set());
  const ids = parsed.nodes.map(({ name }) => index.findAnywhere(name)?.id ?? "");
  return linksOf(parsed, ids, clients).map((link) => ({ ...link, at: -1 }));
}

function linksOf({ arrows }: ParsedText, ids: readonly string[], clients: ReadonlySet<string>): readonly Link[] {
  const incoming = new Map<number, ParsedArrow[]>();
  for (const arrow of arrows) for (const { nodeIndex } of arrow.to ?? []) appendTo(incoming, nodeIndex, arrow);
  const clientsAt = new Map<number, readonly string[]>();
  return arrows.flatMap(({ from, to, at, journey }) => {
    if (journey !== undefined || from === null || to === null) return [];
    const origins = from
      .flatMap(({ nodeIndex }) => clientsAt.get(nodeIndex) ?? ids[nodeIndex] ?? [])
      .filter((id) => clients.has(id));
    // A pasted diagram has no lines: all arrows share one mention of each component.
    for (const { nodeIndex } of to)
      if (incoming.get(nodeIndex)?.length === 1) clientsAt.set(nodeIndex, unique(origins));
    return from.flatMap(({ nodeIndex: index }) =>
      to.map(({ nodeIndex }) => ({
        clients: clientsAt.get(index) ?? [],
        caller: ids[index] ?? "",
        target: ids[nodeIndex] ?? "",
        at: at.from,
      })),
    );
  });
}
