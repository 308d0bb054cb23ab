import { catalog } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { unqueuedTraffic } from "#src/analysis/compile/read-rates.ts";
import { isPicked, splitsRequests } from "#src/analysis/compile/resolve/call-scales.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { edgesFrom, journeysFrom, kindOfNode } from "#src/core/design/queries.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { routableEdges } from "./pass-through-path.ts";

/** A connection with the calls per second that the user set for it. */
export interface RatedEdge {
  readonly edge: DesignEdge;
  readonly perSecond: number;
}

export function ratedEdgesOf({ edges }: Pick<Design, "edges">): readonly RatedEdge[] {
  return [...edges.values()].flatMap((edge) => {
    const perSecond = edge.settings?.["ratePerSecond"];
    return typeof perSecond === "number" ? { edge, perSecond } : [];
  });
}

/** Returns the total of the rates on a client's connections, if it has no traffic of its own. Otherwise, returns 0. */
export function impliedClientRate(design: Design, id: string): number {
  const isClient = kindOfNode(design, catalog, id)?.role === "source";
  if (!isClient || journeysFrom(design, id).length > 0) return 0;
  // In "cdn -> web app -> api: 40/s", the web app passes on requests. A call from downstream is only a reply or a push.
  const downstream = reachableFrom([id], (each) => edgesFrom(design, each).map(({ target }) => target));
  const calls = [...design.edges.values()].filter(({ target, drawnOnly }) => target === id && drawnOnly !== true);
  if (calls.some(({ source }) => !downstream.has(source))) return 0;
  const own = ratedEdgesOf(design).filter(({ edge }) => edge.source === id && edge.drawnOnly !== true);
  return sumBy(own, ({ perSecond }) => perSecond);
}

export interface ConnectionRates {
  /** Calls per second at peak load, by edge ID. */
  readonly perSecond: ReadonlyMap<string, number>;
  /** The IDs of the connections that their caller picks one of per request. */
  readonly picked: ReadonlySet<string>;
}

/** Solves the traffic equations, without queueing. Returns null if the design is invalid or has an endless loop. */
export const connectionRatesOf = memoize((design: Design): ConnectionRates | null => {
  const compiled = compileDesign(design, catalog);
  const traffic = compiled.ok ? unqueuedTraffic(compiled.value.model) : null;
  if (!compiled.ok || traffic === null) return null;
  const { resolved, callsOfEdge } = compiled.value;
  const rateOf = (call: number): number => traffic.attempts[call] ?? 0;
  const perSecond = new Map<string, number>();
  for (const { edge, index } of resolved.edges) addTo(perSecond, edge.id, sumBy(callsOfEdge[index] ?? [], rateOf));
  const picked = resolved.outgoing.flatMap((calls) => (splitsRequests(calls) ? calls : calls.filter(isPicked)));
  return { perSecond, picked: new Set(picked.map(({ edge }) => edge.id)) };
});

/** Whether a connection takes all the misses of its caller, a cache, so that its rate and the hit ratio are one fact. */
export function isOriginOfCache(design: Design, { id, source }: DesignEdge): boolean {
  const [kind, node] = [kindOfNode(design, catalog, source), design.nodes.get(source)];
  if (kind?.role !== "cache") return false;
  const [origin, other] = routableEdges(design, source).filter(({ condition }) => condition === "miss");
  if (origin?.edge.id !== id || other !== undefined) return false;
  // Other settings, such as preloading, can override the hit ratio.
  const settings = { ...node?.settings, hitRatio: 0.5 };
  return kind.check(settings).length === 0 && kind.hitRatio(settings) === 0.5;
}

/** Whether a rate on the connection decides its caller's hit ratio, because the user hasn't set one. */
export function decidesHitRatio(design: Design, edge: DesignEdge): boolean {
  const node = design.nodes.get(edge.source);
  if (node?.guessed === undefined || node.ranges?.["hitRatio"] !== undefined) return false;
  return !("hitRatio" in userSettings(node)) && isOriginOfCache(design, edge);
}

/**
 * Gives each set rate the value that an edit leads to while the scales stay as they are. A fix is verified that way, so
 * a cache in front of a connection lowers its rate.
 */
export function withFollowingRates(before: Design, after: Design): Design {
  const rated = ratedEdgesOf(after);
  const [old, next] = rated.length === 0 ? [] : [connectionRatesOf(before), connectionRatesOf(after)];
  return rated.reduce((design, { edge, perSecond }) => {
    const [from = 0, to = from] = [old?.perSecond.get(edge.id), next?.perSecond.get(edge.id)];
    if (from === 0 || meetsRate(to, from, 1e-6)) return design;
    const ratePerSecond = roundToDigits((perSecond * to) / from, 6);
    return withRecord(design, "edges", { ...edge, settings: { ...edge.settings, ratePerSecond } });
  }, after);
}

/** Whether a rate equals the one that the user set, within a relative error. */
export function meetsRate(actual: number, wanted: number, tolerance = 1e-4): boolean {
  return Math.abs(actual - wanted) <= tolerance * wanted;
}
