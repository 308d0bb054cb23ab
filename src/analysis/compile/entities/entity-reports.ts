import type { Entity } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import type { Demand } from "#src/core/engine/model/demand.ts";
import type { GrowthReport } from "#src/core/results/data-store-report.ts";
import type {
  EntityAccess,
  EntityRead,
  EntityReport,
  HolderGrowth,
  HolderReport,
  StoreFreshness,
} from "#src/core/results/entity-report.ts";
import { findById, sumBy, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { workOfVisits } from "../link/shard-loads.ts";
import { holderNodes } from "../resolve/holder-nodes.ts";
import { primaryOf, replicasOf } from "../resolve/replica-reads.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { shardKeyAt, shardsCalledBy } from "../resolve/shard-access.ts";
import { copyAt, entityCopies, filledByOf } from "./entity-copies.ts";
import { entityProblems } from "./entity-problems.ts";
import { keepsData, visitsByNode } from "./journey-visits.ts";
import { copiesRead, entityReads, nodesRead, stalestRead } from "./stale-reads.ts";
import { stalenessAt } from "./staleness.ts";
import type { DelayContext } from "./write-delay.ts";
import { usersOf, writePathsOf } from "./write-paths.ts";

const daysPerYear = 365;

/** Reports where each entity lives, how it gets there, and who uses it. */
export function entityReports(context: DelayContext, demand: Demand, growth: GrowthReport): readonly EntityReport[] {
  const { compiled } = context;
  const { resolved, model } = compiled;
  return [...resolved.design.entities.values()].map((entity) => {
    const copies = entityCopies(compiled, entity);
    const readers = usersOf(compiled, entity, "read");
    const read = unique(readers.flatMap((journey) => copiesRead(compiled, entity, journey)));
    const assumed = read.filter((node) => !holderNodes(resolved, entity.id).has(node));
    const caches = assumed.map((node) => copyAt(compiled, entity, node));
    const holders = [...copies, ...caches].map(({ node, ...copy }): HolderReport => {
      const listed = holderNodes(resolved, entity.id).get(node) ?? node;
      const shardKey = shardKeyAt(resolved, entity, node).field;
      return {
        node: node.node.id,
        ...copy,
        ...(shardKey !== undefined && { shardKey }),
        ...(listed !== node && { inheritedFrom: listed.node.id }),
        ...(assumed.includes(node) && { isAssumed: true }),
        staleness: stalenessAt(context, entity, node),
        growth: growthOf(growth, entity, node.node.id),
      };
    });
    const reads = readers.map((journey): EntityRead => {
      const all = entityReads(context, entity, journey);
      const stalest = stalestRead(all);
      return {
        journey: required(model.journeyIds[journey], "journey"),
        node: stalest?.node.node.id ?? null,
        staleness: stalest?.staleness ?? { type: "not-checked" },
        stores: all.map(({ node, staleness }) => ({ node: node.node.id, staleness })),
      };
    });
    const accesses = copies.flatMap(({ node }) => accessesAt(compiled, demand, entity, node));
    return { id: entity.id, holders, accesses, reads, problems: entityProblems(compiled, entity, copies) };
  });
}

/** Reports each store and cache that a journey calls, for all of its writes together. */
export function storeFreshness(context: DelayContext): readonly StoreFreshness[] {
  const { compiled } = context;
  const read = compiled.model.journeyIds.map((_, journey) => new Set(nodesRead(compiled, journey)));
  return compiled.resolved.nodes
    .filter((node) => keepsData(node) && visitsByNode(compiled).has(node))
    .map((node) => ({
      node: node.node.id,
      filledBy: filledByOf(compiled, writePathsOf(compiled, null), node),
      staleness: stalenessAt(context, null, node),
      readers: compiled.model.journeyIds.filter((_, journey) => read[journey]?.has(node)),
    }));
}

function growthOf({ stores, limits }: GrowthReport, entity: Entity, node: string): HolderGrowth | null {
  const { entities = [], copies } = stores.find((store) => store.node === node) ?? {};
  const growth = findById(entities, entity.id);
  if (growth === undefined || growth.bytesPerDay === 0) return null;
  const { recordBytes, bytesPerDay, retentionDays } = growth;
  const disk = limits.find((limit) => limit.node === node && limit.resource === "disk");
  return {
    recordBytes,
    bytesPerYear: bytesPerDay * daysPerYear,
    ...(copies !== undefined && { copies }),
    retainedBytes: retentionDays === null ? null : bytesPerDay * retentionDays,
    fullAfterDays: disk?.fullAfterDays ?? null,
  };
}

const workByNode = memoize((compiled: CompiledDesign) => Map.groupBy(workOfVisits(compiled), ({ node }) => node));

function accessesAt(compiled: CompiledDesign, demand: Demand, entity: Entity, node: ResolvedNode): EntityAccess[] {
  const { resolved, model } = compiled;
  const visits = visitsByNode(compiled).get(node) ?? [];
  const rateOf = (routine: number): number =>
    (model.routines[routine]?.calls ?? 1) * (demand.routines[routine]?.visitsPerSecond ?? 0);
  const key = shardKeyAt(resolved, entity, node).field ?? null;
  const primary = primaryOf(resolved, node);
  const workAt = (each: ResolvedNode) => workByNode(compiled).get(each) ?? [];
  const allWork = sumBy([primary, ...replicasOf(resolved, primary)].flatMap(workAt), ({ work }) => work);
  return [...resolved.design.journeys.values()].flatMap((journey, index) =>
    (journey.uses ?? []).flatMap((use): EntityAccess | [] => {
      const operation = operationOfUse(journey, use);
      const own = visits.filter((visit) => visit.journey === index && visit.isWrite === (operation === "write"));
      if (use.entity !== entity.id || own.length === 0) return [];
      const all = workAt(node);
      const ownWork = sumBy(all, (each) => (each.journey === journey && each.operation === operation ? each.work : 0));
      return {
        journey: journey.id,
        node: node.node.id,
        ...(primary !== node && { primary: primary.node.id }),
        operation,
        by: use.by ?? key,
        requestsPerSecond: sumBy(unique(own.map(({ routine }) => routine)), rateOf),
        shardsAsked: operation === "read" ? shardsCalledBy(resolved, entity, node, use.by) : 1,
        loadShare: ratioOrZero(ownWork, allWork),
      };
    }),
  );
}
