import type { Design } from "#src/core/design/document.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { findById, sumBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";

/** A smaller excess can be rounding, because rates are shown with three digits. */
export const minExcess = 1.01;

/** Whether a journey's read of an entity asks several shards of a node. */
export function hasScatteredReads({ data }: Pick<HeadlineReport, "data">, id: string): boolean {
  const accesses = (data.entities ?? []).flatMap((entity) => entity.accesses);
  return accesses.some(({ node, shardsAsked }) => node === id && shardsAsked > 1);
}

/** Returns the demand over the connections to a node. */
export function sentTo(design: Design, { edges }: Pick<HeadlineReport, "edges">, id: string): number {
  return sumBy(edges, (edge) => (design.edges.get(edge.id)?.target === id ? edge.demandPerSecond : 0));
}

/** Counts a store's demand in its callers' requests, if it includes a query for each shard that a read asks. */
export function inCallerRequests(design: Design, report: HeadlineReport, row: NodeHeadline): NodeHeadline {
  const sent = hasScatteredReads(report, row.id) ? sentTo(design, report, row.id) : 0;
  return sent > 0 && row.demandPerSecond > minExcess * sent ? { ...row, demandPerSecond: sent } : row;
}

/** Gives the demand that `inCallerRequests` leaves out. Empty if no read asks several shards. */
export function describeShardQueries(design: Design, report: HeadlineReport, id: string): string {
  const [row, replicas] = [findById(report.nodes, id), findById(report.nodes, replicaSetId(id))];
  if (replicas !== undefined && hasScatteredReads(report, replicas.id)) {
    const queries = formatRateOf(replicas.demandPerSecond, "queries");
    return `Counting each shard that a read asks and each replicated write, its replicas get ${queries}.`;
  }
  if (row === undefined || inCallerRequests(design, report, row) === row) return "";
  return `Counting each shard that a read asks, it gets ${formatRateOf(row.demandPerSecond, "queries")}.`;
}
