// Connections that don't mean "the source calls the target". Inference and the model read them in the same way.
import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";
import { rateKeys } from "#src/core/design/guesses.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { type Arrow, type Box, drawingOf, isLeftOpen, nameTokensOf, upstreamOf } from "./drawing.ts";
import { isNamedStandby, isStateless, sharedName } from "./peer-key.ts";

export interface MisleadingArrows {
  /** IDs of the connections that point from a replica at its primary. */
  readonly backward: ReadonlySet<string>;
  /** IDs of the connections between redundant peers, which carry no requests. */
  readonly heartbeats: ReadonlySet<string>;
}

export const findMisleadingArrows = memoize((design: Design, catalog: Catalog): MisleadingArrows => {
  const { arrows } = drawingOf(design, catalog);
  const idsWhere = (matches: (arrow: Arrow) => boolean): ReadonlySet<string> => {
    const found = arrows.filter((arrow) => matches(arrow) && !isListed(design, arrow));
    return new Set(found.map(({ edge }) => edge.id));
  };
  return { backward: idsWhere(isBackward), heartbeats: idsWhere(isHeartbeat) };
});

/** A replica that has no primary replicates the first database that it points at. */
function isBackward(arrow: Arrow): boolean {
  const { source } = arrow;
  if (source.kind.role !== "replica" || upstreamOf(source) !== undefined) return false;
  return source.outgoing.find(pointsAtDatabase) === arrow;
}

function pointsAtDatabase({ edge, target }: Arrow): boolean {
  const hasReplicas = target.kind.form.some(({ name }) => name === "readFrom");
  const isReplication = edge.settings?.["mode"] === "replication" || isLeftOpen(edge, ["mode"]);
  return hasReplicas && isReplication && isLeftOpen(edge, ["condition", "calls"]);
}

function isHeartbeat({ edge, source, target }: Arrow): boolean {
  const { kind } = source;
  if (kind !== target.kind || source === target || !isStateless(kind)) return false;
  if (!isLeftOpen(edge, [...rateKeys, "mode", "condition", "drawnOnly"])) return false;
  if (sharedName(kind, nameTokensOf(source)) !== sharedName(kind, nameTokensOf(target))) return false;
  if (isNamedStandby(nameTokensOf(source)) !== isNamedStandby(nameTokensOf(target))) return true;
  // Numbered services can call each other, and so can two tiers of balancers.
  return kind.role === "router" && shareCaller(source, target);
}

function shareCaller(first: Box, second: Box): boolean {
  return first.incoming.some(({ source }) => second.incoming.some((other) => other.source === source));
}

/** A route that lists a connection states that it's a call. */
function isListed({ journeys }: Design, { edge }: Arrow): boolean {
  const lists = [...journeys.values()].flatMap(({ route = [] }) => route);
  return lists.some(({ calls }) => calls.some((call) => call.edge === edge.id));
}
