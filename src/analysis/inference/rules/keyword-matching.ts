import { hasAny, stemsOf, type Tokens } from "#src/core/component-api/names/tokens.ts";
import type { Journey } from "#src/core/design/document.ts";
import { forwards, isStore, type SketchEdge, type SketchNode, takesQueries } from "../sketch.ts";
import type { Flow } from "./node-traffic.ts";
import { genericTokens } from "./routing.ts";

/** In a journey's keywords, "post" is a noun and not an HTTP method. */
const ignored: Tokens = new Set([...genericTokens].filter((token) => token !== "post"));
const stemsByJourney = new WeakMap<Journey, Tokens>();

export function stemsFor(journey: Journey): Tokens {
  const { id, name = "", keywords = [] } = journey;
  // A keyword with a hyphen is a component type ID, so don't split it.
  const words = [id, name, ...keywords.filter((keyword) => !keyword.includes("-") && !typeKeywords.has(keyword))];
  return stemsByJourney.getOrInsertComputed(journey, () => stemsOf(words.join(" "), ignored));
}

/** These keywords match only the component type, so that "cache" doesn't claim "profile cache" by name. */
const typeKeywords: ReadonlySet<string> = new Set(["cache", "cdn", "queue", "stream"]);

/** A protocol says which journeys a component serves, whether it's in the name or in the type. */
export const stemsOfNode = ({ record: { name = "" }, kind }: SketchNode): Tokens =>
  stemsOf(kind === "websocket-gateway" ? `${name} websocket` : name);
export const stemsOfLabel = ({ record }: SketchEdge): Tokens => stemsOf(record.name ?? "");

export function isNamedFor(journey: Journey, edge: SketchEdge): boolean {
  return hasAny(stemsOfNode(edge.target), stemsFor(journey)) || hasAny(stemsOfLabel(edge), stemsFor(journey));
}

export function needsType({ keywords = [] }: Journey, { kind }: SketchNode): boolean {
  return keywords.includes(kind);
}

/** Returns the calls that are named for the journey, and those of a type that it needs if none of them is. */
export function claimedEdges({ journey }: Flow, edges: readonly SketchEdge[]): readonly SketchEdge[] {
  const named = edges.filter((edge) => isNamedFor(journey, edge));
  return edges.filter(
    (edge) =>
      named.includes(edge) ||
      (needsType(journey, edge.target) &&
        !named.some(({ target }) => target.role === edge.target.role && needsType(journey, target))),
  );
}

export const holdsData = (node: SketchNode): boolean => takesQueries(node) || node.role === "cache";
export const isFileStore = ({ kind }: SketchNode): boolean => kind === "object-storage" || kind === "file-storage";

/** Weighs the nodes behind a call by their distance. Routers and CDNs add none, and a read ends at a store or broker. */
export function weightsFrom(start: SketchNode, { operation }: Flow): ReadonlyMap<SketchNode, number> {
  const reached = new Map([[start, 1]]);
  for (const [node, weight] of reached) {
    if (operation === "read" && (isStore(node) || node.role === "broker")) continue;
    // An arrow from storage to a CDN names its origin.
    const origins = node.kind === "cdn" ? node.incoming.map(({ source }) => source).filter(isFileStore) : [];
    for (const next of [...node.outgoing.map(({ target }) => target), ...origins])
      if (!reached.has(next)) reached.set(next, forwards(node) ? weight : weight / 2);
  }
  return reached;
}

export const leadsTo = ({ target }: SketchEdge, flow: Flow, isMatch: (node: SketchNode) => boolean): boolean =>
  [...weightsFrom(target, flow).keys()].some(isMatch);

/** A journey that needs a third party takes the only call that leads to it, whatever that call is named for. */
export function onlyWaysToProviders(flow: Flow, calls: readonly SketchEdge[]): readonly SketchEdge[] {
  const ways = calls.filter((edge) =>
    leadsTo(edge, flow, (node) => node.role === "external" && needsType(flow.journey, node)),
  );
  return ways.length === 1 ? ways : [];
}
