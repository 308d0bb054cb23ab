import { type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { Design, Endpoint, Journey } from "#src/core/design/document.ts";
import { entityName } from "#src/core/design/names.ts";

/** Suggests the journey and entity of a new endpoint. It omits each one unless a single candidate fits best. */
export function guessEndpointLinks(
  design: Design,
  { method, path }: Pick<Endpoint, "method" | "path">,
): Pick<Endpoint, "journey" | "entity"> {
  // In "/posts/{id}/likes?cursor=", the last literal segment names the resource.
  const segments = path
    .replace(/[?(].*|\{[^}]*\}|(?<=\/):\w+/g, "")
    .split("/")
    .map(tokenize)
    .toReversed();
  const entities = [...design.entities.values()];
  const entity = bestMatch(entities, segments, (each) => tokenize(entityName(each)));
  const journeys = [...design.journeys.values()].filter((each) => allowsMethod(each, method));
  // If only one journey allows the method, its first endpoint needs no matching name.
  const isObvious =
    journeys.length === 1 && [...design.endpoints.values()].every((other) => other.journey !== journeys[0]?.id);
  const journey = isObvious ? journeys[0] : bestMatch(journeys, segments, ({ id, name = id }) => tokenize(name));
  return { ...(journey !== undefined && { journey: journey.id }), ...(entity !== undefined && { entity: entity.id }) };
}

function allowsMethod({ operation = "read" }: Journey, method: Endpoint["method"]): boolean {
  return method === "RPC" || method === "EVENT" || (method === "GET") === (operation === "read");
}

/** Accepts a noun that's formed from a verb, so that "/payments" matches "Pay for seats". */
const hasRelated = (segment: Tokens, token: string): boolean =>
  [...segment].some((word) => word.startsWith(token) && /^(?:|ment|ing|ation)$/.test(word.slice(token.length)));

/** Uses the first segment that matches any name. A name that matches completely beats one that matches in part. */
function bestMatch<Item>(
  items: readonly Item[],
  segments: readonly Tokens[],
  nameOf: (item: Item) => Tokens,
): Item | undefined {
  for (const segment of segments) {
    const scores = items.map((item) => {
      const name = [...nameOf(item)];
      const matches = name.filter((token) => token.length > 2 && hasRelated(segment, token)).length;
      return matches > 0 && matches === name.length ? matches + 0.5 : matches;
    });
    const best = Math.max(0, ...scores);
    if (best > 0) return scores.indexOf(best) === scores.lastIndexOf(best) ? items[scores.indexOf(best)] : undefined;
  }
  return undefined;
}
