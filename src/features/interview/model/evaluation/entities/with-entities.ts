import { catalog } from "#library/catalog.ts";
import { entityCopies } from "#src/analysis/compile/entities/entity-copies.ts";
import { entityProblems } from "#src/analysis/compile/entities/entity-problems.ts";
import { hasPurpose } from "#src/analysis/inference/names/role-hints.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design } from "#src/core/design/document.ts";
import type { EntityUse } from "#src/core/design/entities/entity.ts";
import { withHolders } from "#src/core/design/entities/holders.ts";
import { withUses } from "#src/core/design/entities/uses.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { mapJourneys } from "../../questions/map-design.ts";
import { isMemoryEnough } from "../../questions/question-entities.ts";
import { isIn, namesOf, nodesOf, quoteJourney } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import { type Flaw, flawRules } from "../sketch/find-flaws.ts";
import type { Placement } from "./place-entities.ts";

/** Replaces a design's entities with the question's. Each is held by its home, and by the stores that copy it. */
export function withEntities(design: Design, placements: readonly Placement[]): Design {
  const entities = placements.map(({ entity: { id, name }, holders, reached, canHold }) => {
    const copies = [...reached].filter((node) => isIn(design, node, "store") && canHold(node));
    const stores = [...holders, ...copies].filter((node) => isIn(design, node, "store", "replica", "cache"));
    return withHolders({ id, name }, stores);
  });
  const usesOf = (journey: string): readonly EntityUse[] =>
    placements.flatMap(({ entity, writers }): readonly EntityUse[] => [
      ...(writers.includes(journey) ? [{ entity: entity.id, operation: "write" } as const] : []),
      ...(entity.readBy?.includes(journey) ? [{ entity: entity.id, operation: "read" } as const] : []),
    ]);
  const placed = { ...design, entities: indexById(entities) };
  return mapJourneys(placed, (journey) => withUses(journey, usesOf(journey.id)));
}

/**
 * Adds the entities if the design has a fallback, which works only if its store holds them. Otherwise, they could only
 * change which stores a journey calls, and its route has already decided that.
 */
export function withFallbackData(design: Design, placements: readonly Placement[]): Design {
  const hasFallback = [...design.edges.values()].some(({ settings }) => settings?.["condition"] === "fallback");
  return hasFallback && placements.length > 0 ? withEntities(design, placements) : design;
}

/** Finds a request that writes one entity to two types of database, if nothing says that they store different data. */
export function findDualWrites(design: Design, placements: readonly Placement[]): readonly Flaw[] {
  const unexplained = [...design.nodes.values()].filter(
    (node) => fillsAny(design, node, ["database", "search-index", "analytics-store"]) && !hasPurpose(design, node),
  );
  const durable = placements.filter(({ entity }) => entity.from === undefined && !isMemoryEnough(entity));
  if (unexplained.length < 2) return [];
  const compiled = evaluateVariant({ design: withEntities(design, durable), catalog })?.analysis.compiled;
  if (compiled === undefined) return [];
  const problems = [...compiled.resolved.design.entities.values()].flatMap((entity) =>
    entityProblems(compiled, entity, entityCopies(compiled, entity)),
  );
  return problems.flatMap((problem): readonly Flaw[] => {
    if (problem.type !== "dual-write") return [];
    const stores = nodesOf(design, problem.nodes).filter((node) => unexplained.includes(node));
    // Databases of one type are shards or copies.
    if (new Set(stores.map(({ kind }) => kind)).size < 2) return [];
    const { journey } = problem;
    const nodes = idsOf(stores);
    const found = `Each ${quoteJourney(design, journey)} request writes to ${namesOf(design, nodes)}, so they disagree if one write fails`;
    const advice =
      "Write each record to one database, and update any others from a queue or a change stream. If they store different data, name each one for what it stores.";
    return [{ rule: flawRules.severalDatabases, nodes, journey, found, advice }];
  });
}
