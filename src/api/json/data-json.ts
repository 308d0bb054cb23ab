import type { DataReport } from "#src/core/results/data-report.ts";
import type { EntityReport, HolderReport } from "#src/core/results/entity-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { AnalyzedEntity, DataResults } from "../types.ts";

export function dataJson(data: DataReport): DataResults {
  return {
    ...(data.entities && { entities: data.entities.map(entityJson) }),
    freshness: data.freshness,
    journeys: data.journeys.map((journey) => ({
      id: journey.id,
      consistency: journey.consistency,
      offered: journey.offered,
      keepsConsistency: journey.keepsConsistency,
      staleness: journey.staleness,
      stalestNode: journey.stalestNode,
    })),
    stores: data.stores.map(({ node, copies }) => ({ node, copies })),
    sharding: data.sharding.map(({ node, perShard }) => ({ node, perShard })),
  };
}

function entityJson({ id, holders, accesses, reads, problems }: EntityReport): AnalyzedEntity {
  return {
    id,
    holders: holders.map(holderJson),
    accesses,
    reads: reads.map(({ journey, node, staleness }) => ({ journey, node, staleness })),
    problems,
  };
}

function holderJson(holder: HolderReport): AnalyzedEntity["holders"][number] {
  const { inheritedFrom, shardKey, growth } = holder;
  return {
    node: holder.node,
    role: holder.role,
    filledBy: holder.filledBy,
    edges: holder.edges,
    staleness: holder.staleness,
    growth: growth && {
      recordBytes: growth.recordBytes,
      bytesPerYear: growth.bytesPerYear,
      retainedBytes: growth.retainedBytes,
      fullAfterDays: growth.fullAfterDays,
    },
    ...definedFields({ inheritedFrom, shardKey }),
  };
}
