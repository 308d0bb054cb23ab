import { addChangeStream, callSource } from "#src/analysis/remedies/entity-remedies.ts";
import {
  degrades,
  downtimeMinutes,
  fails,
  hangMinutesPerYear,
  minutesPerAverageYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import type { JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { allRequestsOf, formatNameList, listNames } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Entity } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { entityName } from "#src/core/design/names.ts";
import type { EntityAccess, EntityProblem, EntityReport, HolderReport } from "#src/core/results/entity-report.ts";
import { maxOf, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatRateOf } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { remedyFix } from "./capacity-remedy.ts";

const source = "Kleppmann 2017, Designing Data-Intensive Applications, part III: systems of record and derived data.";

type Problem<Type extends EntityProblem["type"]> = Extract<EntityProblem, { type: Type }> & {
  readonly entity: Entity;
  readonly name: string;
  readonly data: EntityReport;
};

function problemsOf<Type extends EntityProblem["type"]>(
  { report, resolved }: StructureContext,
  type: Type,
): readonly Problem<Type>[] {
  return (report.data.entities ?? []).flatMap((data) => {
    const entity = required(resolved.design.entities.get(data.id), "entity");
    return data.problems
      .filter((problem): problem is Extract<EntityProblem, { type: Type }> => problem.type === type)
      .map((problem) => ({ ...problem, entity, name: entityName(entity), data }));
  });
}

function journeysOf({ design }: StructureContext, ids: readonly string[]): readonly JourneyFacts[] {
  return unique(ids).flatMap((id) => itemById(design.journeys, id) ?? []);
}

const rateOf = (journeys: readonly JourneyFacts[]): number => sumBy(journeys, (each) => each.offeredPerSecond);

/** A store holds an entity, but no write of it gets there. */
export const neverFilled: StructuralRule = {
  id: "structure.never-filled",
  category: "consistency",
  harm: "failing",
  readsTotals: true,
  waitsForReview: false,
  supersedes: ["structure.unneeded-part"],
  source,
  check: (context) =>
    problemsOf(context, "never-filled").flatMap(({ node, entity, name, data }) => {
      const store = context.nameOf(node);
      const copies = data.holders.filter((each) => [each.node, each.inheritedFrom].includes(node));
      const reads = data.accesses.filter(
        (each) => each.operation === "read" && copies.some((copy) => copy.node === each.node),
      );
      const readers = journeysOf(
        context,
        reads.map(({ journey }) => journey),
      );
      const readsPerSecond = rateOf(readers);
      const isRead = readers.length > 0;
      // Reads fill a cache, so one without readers is only unused.
      if (!isRead && itemById(context.design.nodes, node)?.role === "cache") return [];
      return {
        nodes: [node],
        at: [node, entity],
        ...(isRead
          ? { budgetImpact: fails(minutesPerAverageYear, allRequestsOf(readers)) }
          : { harm: "hygiene" as const, waitsForReview: true as const }),
        title: isRead ? `Reads from ${store} find no ${name}` : `${store} never gets ${name}`,
        evidence: { entity: name, readsPerSecond },
        impact: isRead
          ? `No write of ${name} reaches it. It returns nothing to ${listNames(readers)} (${formatRateOf(readsPerSecond, "reads")}).`
          : `No write of ${name} reaches it, and no journey reads it yet.`,
        detection: `The number of ${name} records in ${store} doesn't grow.`,
        response: `Read ${name} from the store that gets the writes, and backfill ${store}.`,
        prevention: `Copy each write to ${store}, such as through a change stream.`,
        ...remedyFix(context, (remedies) => addChangeStream(remedies, entity, [node])),
      };
    }),
};

/** Journeys read a copy of an entity that only some of its writers reach. */
export const missedWrites: StructuralRule = {
  id: "structure.missed-writes",
  category: "consistency",
  harm: "degradation",
  readsTotals: true,
  source,
  check: (context) =>
    (context.report.data.entities ?? []).flatMap((data) =>
      data.holders.flatMap((holder) => describeMissedWrites(context, data, holder) ?? []),
    ),
};

function describeMissedWrites(
  context: StructureContext,
  { id, holders, accesses }: EntityReport,
  { node, role, staleness, inheritedFrom }: HolderReport,
): StructuralFinding | null {
  const isPartial = staleness.type === "not-checked" && staleness.cause === "some-writers";
  // A cache or a replica only repeats the problem of the store behind it.
  const isDerived = inheritedFrom !== undefined || itemById(context.design.nodes, node)?.role === "cache";
  if (!isPartial || isDerived || role === "source") return null;
  const copies = holders.filter((each) => [each.node, each.inheritedFrom].includes(node));
  const own = accesses.filter((each) => copies.some((copy) => copy.node === each.node));
  function usersIn(all: readonly EntityAccess[], operation: EntityAccess["operation"]): readonly JourneyFacts[] {
    const ids = all.flatMap((each) => (each.operation === operation ? each.journey : []));
    return journeysOf(context, ids);
  }
  const readers = usersIn(own, "read");
  const missed = usersIn(accesses, "write").filter((writer) => !usersIn(own, "write").includes(writer));
  if (readers.length === 0 || missed.length === 0) return null;
  const entity = required(context.resolved.design.entities.get(id), "entity");
  const name = entityName(entity);
  const store = context.nameOf(node);
  const writesPerSecond = rateOf(missed);
  return {
    nodes: [node],
    at: [node, entity],
    budgetImpact: degrades(minutesPerAverageYear, allRequestsOf(readers)),
    title: `${store} misses writes of ${name}`,
    evidence: { entity: name, writesPerSecond },
    impact: `${capitalize(listNames(missed))} (${formatRateOf(writesPerSecond, "writes")}) never ${missed.length > 1 || missed[0]?.isPlural ? "reach" : "reaches"} it, so ${listNames(readers)} can return missing or outdated records.`,
    detection: `Reconcile ${store} with the source of ${name}.`,
    response: `Backfill ${store}.`,
    prevention: `Copy each write to ${store}, such as through a change stream. Accept this risk if it doesn't need those changes.`,
  };
}

/** A journey reads or writes an entity, but reaches no store that holds it. */
export const noHolder: StructuralRule = {
  id: "structure.no-holder",
  category: "consistency",
  harm: "failing",
  readsTotals: true,
  waitsForReview: false,
  source,
  check: (context) => {
    // A journey that both reads and writes the entity gets one risk at a time.
    const byJourney = Map.groupBy(problemsOf(context, "no-holder"), ({ journey, entity }) => `${journey} ${entity.id}`);
    return [...byJourney.values()].map(([first]) => describeNoHolder(context, required(first, "problem")));
  },
};

function describeNoHolder(
  context: StructureContext,
  { journey: id, reached, entity, name, data }: Problem<"no-holder">,
): StructuralFinding {
  const journey = required(itemById(context.design.journeys, id), "journey");
  const { definition, offeredPerSecond } = journey;
  const operations = (definition.uses ?? []).flatMap((use) =>
    use.entity === entity.id ? operationOfUse(definition, use) : [],
  );
  const isDone = (each: string): boolean =>
    data.accesses.some((access) => access.journey === id && access.operation === each);
  const operation = operations.includes("read") && !isDone("read") ? "read" : "write";
  const listed = data.holders.filter(({ isAssumed }) => !isAssumed);
  const holders = unique(listed.map(({ node, inheritedFrom = node }) => inheritedFrom));
  const [holderNames, reachedNames] = [holders, reached].map((ids) => formatNameList(ids.map(context.nameOf)));
  const instead = reached.length === 0 ? "no data store" : `only ${reachedNames}`;
  return {
    nodes: [...reached, ...holders],
    at: [id, entity],
    budgetImpact: fails(minutesPerAverageYear, allRequestsOf([id])),
    title: `${capitalize(journey.name)} can't ${operation === "read" ? "find" : "save"} ${name}`,
    evidence: { entity: name, requestsPerSecond: offeredPerSecond },
    impact: `${name} is in ${holderNames}, but ${journey.name} (${formatRateOf(offeredPerSecond)}) ${journey.isPlural ? "reach" : `${operation}s`} ${instead}.`,
    detection: `${capitalize(journey.name)} ${operation === "read" ? "return" : "change"}${journey.isPlural ? "" : "s"} no records.`,
    prevention: `Route ${journey.name} to a store that holds ${name}, or correct which stores hold it.`,
    ...remedyFix(context, (remedies) => callSource(remedies, entity, { journey: id, operation }, reached)),
  };
}

/** A read falls back to a store that doesn't hold its entity. */
export const emptyFallback: StructuralRule = {
  id: "structure.empty-fallback",
  category: "consistency",
  harm: "outage",
  readsTotals: true,
  source,
  check: (context) => {
    const byStore = Map.groupBy(problemsOf(context, "empty-fallback"), ({ node, entity }) => `${node} ${entity.id}`);
    return [...byStore.values()].map((problems) => {
      const { node, entity, name, data } = required(problems[0], "problem");
      const readers = journeysOf(
        context,
        problems.map(({ journey }) => journey),
      );
      const read = data.accesses.filter((each) => each.operation === "read" && itemById(readers, each.journey));
      const stores = unique(read.map((each) => each.node)).flatMap((id) => itemById(context.design.nodes, id) ?? []);
      const downMinutes = maxOf(stores, ({ metrics }) => downtimeMinutes(metrics.availability), 0);
      const fallback = context.nameOf(node);
      return {
        nodes: [node, ...stores],
        edges: unique(problems.map(({ edge }) => edge)),
        at: [node, entity],
        budgetImpact: fails(downMinutes, allRequestsOf(readers)),
        title: `The fallback to ${fallback} finds no ${name}`,
        evidence: { entity: name, readsPerSecond: rateOf(readers) },
        impact: `${fallback} doesn't hold ${name}, so it returns nothing to ${listNames(readers)} while ${listNames(stores)} is down, and those requests fail.`,
        detection: "Test the fallback, and check that it returns records.",
        prevention: `Copy ${name} to ${fallback}, or fall back to a store that holds it.`,
        ...remedyFix(context, (remedies) => addChangeStream(remedies, entity, [node])),
      };
    });
  },
};

/** Reports each set of stores that one request writes the same entity to. */
export function entityDualWrites(context: StructureContext): readonly StructuralFinding[] {
  const byStores = Map.groupBy(problemsOf(context, "dual-write"), ({ nodes }) => JSON.stringify(nodes.toSorted()));
  return [...byStores.values()].map((problems) => {
    const { nodes, entity } = required(problems[0], "problem");
    const writers = journeysOf(
      context,
      problems.map(({ journey }) => journey),
    );
    const entities = formatNameList(unique(problems.map(({ name }) => name)));
    const names = formatNameList(nodes.map(context.nameOf));
    const writesPerSecond = rateOf(writers);
    const downMinutes = maxOf(nodes, (id) => downtimeMinutes(itemById(context.report.nodes, id)?.availability ?? 1));
    return {
      nodes,
      budgetImpact: degrades(downMinutes + hangMinutesPerYear, allRequestsOf(writers)),
      title: `${names} can get out of sync`,
      evidence: { entity: entities, writesPerSecond },
      impact: `Each request of ${listNames(writers)} writes ${entities} to ${nodes.length === 2 ? "both" : "all of them"} (${formatRateOf(writesPerSecond, "writes")}). If one write fails, the other isn't rolled back, so users see inconsistent data.`,
      detection: `Alert on failed writes, and reconcile ${names}.`,
      response: "Replay the missing writes.",
      prevention: "Write to one store, and fill the others from its change stream or a transactional outbox.",
      ...remedyFix(context, (remedies) => addChangeStream(remedies, entity, nodes)),
    };
  });
}
