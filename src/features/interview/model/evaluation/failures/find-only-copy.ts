import type { Design, DesignEdge, ScenarioEffect } from "#src/core/design/document.ts";
import { callsFrom, edgesTo } from "#src/core/design/queries.ts";
import { isSubset } from "#src/core/util/collections.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import type { Placement } from "../entities/place-entities.ts";
import { isIn } from "../node-queries.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { emptiedBy } from "./find-targets.ts";

/** A live candidate never sees the suggested stores, so those mustn't decide a prediction. */
export function confirmedPlacementsOf({ sketch }: AnalyzedDesign): readonly Placement[] {
  const acceptsAll = sketch?.confirmations?.acceptsStores === true;
  return (sketch?.placements ?? []).filter(({ isAnswered }) => isAnswered || acceptsAll);
}

/**
 * Returns an entity that a journey needs, and that lives only in the caches that a failure empties. A guessed route
 * sends their misses to a database, but the candidate said that it doesn't have these records.
 */
export function findOnlyCopy(
  design: Design,
  placements: readonly Placement[],
  effects: readonly ScenarioEffect[],
  { journey, nodes }: JourneyPath,
): Placement | undefined {
  const lost = emptiedBy(effects).filter((id) => isIn(design, id, "cache") && nodes.includes(id));
  const needed = lost.filter((id) => !hasDrawnAlternative(design, id));
  // An empty cache still accepts writes.
  const stopsWrites = effects.some(({ type }) => type === "down");
  return placements.find((placement) => {
    const { entity, holders } = placement;
    const isUsed = entity.readBy?.includes(journey) || (stopsWrites && entity.writtenBy?.includes(journey));
    return isUsed && holders.length > 0 && isSubset(holders, needed) && !isAlsoStored(design, placement);
  });
}

/** A suggestion names the cache that serves reads. It's a copy if each of its callers also uses a store of the records. */
function isAlsoStored(design: Design, { holders, isAnswered, reached, canHold }: Placement): boolean {
  const hasRecords = ({ target }: DesignEdge): boolean =>
    isIn(design, target, "store", "replica") && reached.has(target) && canHold(target);
  const callers = holders.flatMap((id) => edgesTo(design, id));
  return !isAnswered && callers.every(({ source }) => callsFrom(design, source).some(hasRecords));
}

/** Returns true if the diagram itself shows another copy, or what a request does without the cache. */
function hasDrawnAlternative(design: Design, id: string): boolean {
  const lookups = edgesTo(design, id);
  const siblings = lookups.flatMap(({ source }) => callsFrom(design, source));
  const isDrawnMiss = ({ settings = {}, guessed }: DesignEdge): boolean =>
    settings["condition"] === "miss" &&
    (settings["of"] ?? id) === id &&
    (guessed?.["condition"] ?? "label") === "label";
  return (
    lookups.some(({ settings }) => settings?.["optional"] === true) ||
    lookups.some(({ source }) => isIn(design, source, "store", "replica")) ||
    siblings.some(isDrawnMiss) ||
    callsFrom(design, id).some(({ target }) => isIn(design, target, "store", "replica", "cache"))
  );
}
