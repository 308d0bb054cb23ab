import type { DesignEdge } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { edgesOffPath } from "#src/core/inference/rules/client-paths.ts";
import { createSketch, depthsFrom, type SketchEdge, type SketchNode } from "#src/core/inference/sketch.ts";
import { appendTo, groupBy, unique } from "#src/core/util/collections.ts";
import type { Draft } from "./design-draft.ts";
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
 * or of the design, the couriers skip the earlier connections, and the earlier clients skip the new ones.
 */
export function routeChains(parsed: ParsedText, ids: readonly string[], draft: Draft): void {
  const clients = new Set([...draft.journeys.values()].map(({ source }) => source));
  const links = clients.size < 2 ? [] : linksOf(parsed, ids, clients);
  if (links.every((link) => link.clients.length === 0)) return;
  const inferred = inferTraffic(draft.design);
  const { nodes } = createSketch(inferred, [...inferred.journeys.values()], { keepsGuesses: true });
  const mentions = groupBy(links, ({ caller, target }) => `${caller} ${target}`);
  const mentionsOf = ({ record }: SketchEdge): readonly Link[] =>
    mentions.get(`${record.source} ${record.target}`) ?? [];
  const addedAt = (edge: SketchEdge): number =>
    draft.before.edges.has(edge.record.id) ? -1 : (mentionsOf(edge)[0]?.at ?? Number.POSITIVE_INFINITY);
  const names = (edge: SketchEdge, id: string): boolean => mentionsOf(edge).some((link) => link.clients.includes(id));
  const earlierClients = new Set([...draft.before.journeys.values()].map(({ source }) => source));
  const visits = new Set<string>();
  for (const { clients: own, caller: callerId, at } of new Map(
    links.map((link) => [`${link.caller} ${link.at}`, link]),
  ).values()) {
    const caller = nodes.get(callerId);
    if (caller === undefined) continue;
    const isEarlier = (edge: SketchEdge): boolean => addedAt(edge) < at;
    for (const client of own) {
      const isFirst = !earlierClients.has(client) && !visits.has(`${client} ${callerId}`);
      visits.add(`${client} ${callerId}`);
      const path = caller.outgoing.filter((edge) => mentionsOf(edge).some((link) => link.at === at));
      for (const edge of path) rejoin(draft, edge.record.id, client);
      const { skipped, exclusive } = edgesOffPath(caller, path, caller.outgoing.filter(isEarlier));
      if (skipped.length + exclusive.length === 0) continue;
      const reaches = (node: SketchNode | undefined): boolean => !!node && depthsFrom([node], isEarlier).has(caller);
      const others = [...clients].filter((id) => id !== client && reaches(nodes.get(id)));
      if (others.length === 0) continue;
      for (const edge of skipped) if (isFirst && !names(edge, client)) skip(draft, edge.record.id, [client]);
      for (const edge of exclusive)
        skip(
          draft,
          edge.record.id,
          others.filter((id) => !names(edge, id)),
        );
    }
  }
}

/** Puts a client back on a connection that an earlier line took it off. */
function rejoin(draft: Draft, id: string, client: string): void {
  const edge = draft.edges.get(id);
  const calls = edge?.settings?.["calls"];
  if (edge?.guessed?.["calls"] !== "path" || !isPlainRecord(calls)) return;
  const skipping = Object.keys(calls).filter((key) => calls[key] === 0 && draft.journeys.get(key)?.source === client);
  if (skipping.length === 0) return;
  const counts = { ...calls, ...Object.fromEntries(skipping.map((key) => [key, 1])) };
  draft.edges.set(id, { ...edge, settings: { ...edge.settings, calls: counts } });
}

/** Takes the journeys of some clients off a connection, unless the user set its calls. */
function skip(draft: Draft, id: string, clients: readonly string[]): void {
  const edge = draft.edges.get(id);
  if (edge === undefined || clients.length === 0) return;
  const journeys = [...draft.journeys.values()];
  const { calls = 1 } = edge.settings ?? {};
  const countOf = (journey: string): number => Number(isPlainRecord(calls) ? (calls[journey] ?? 0) : calls);
  const set = (counts: readonly (readonly [string, number])[], fields?: Pick<DesignEdge, "guessed">): void =>
    void draft.edges.set(id, { ...edge, settings: { ...edge.settings, calls: Object.fromEntries(counts) }, ...fields });
  const skipping = journeys.filter(({ source }) => clients.includes(source));
  if (edge.guessed === undefined) {
    // Without inference, the calls must name the journeys that stay.
    if (!isPlainRecord(calls))
      set(journeys.filter((each) => !skipping.includes(each)).map((each) => [each.id, countOf(each.id)]));
  } else if (isGuessed(edge, "calls") || edge.settings?.["calls"] === undefined) {
    const earlier = isPlainRecord(calls) ? Object.keys(calls) : journeys.map((each) => each.id);
    const counts = [
      ...earlier.map((each) => [each, countOf(each)] as const),
      ...skipping.map((each) => [each.id, 0] as const),
    ];
    set(counts, { guessed: { ...edge.guessed, calls: "path" } });
  }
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
