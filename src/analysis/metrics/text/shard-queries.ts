import type { Design } from "#src/core/design/document.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { demandAtTarget } from "#src/core/results/demand-at-target.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { countsQueries } from "#src/core/results/loads-report.ts";
import { findById, sumBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";

/** A smaller excess can be rounding, because rates are shown with three digits. */
export const minExcess = 1.01;

/** Whether a journey's read of an entity asks several shards of a node. */
export function hasScatteredReads({ data }: Pick<HeadlineReport, "data">, id: string): boolean {
  const accesses = (data.entities ?? []).flatMap((entity) => entity.accesses);
  return accesses.some(({ node, shardsAsked }) => node === id && shardsAsked > 1);
}

/** Returns the demand that a node gets over its connections. */
export function sentTo(design: Design, { edges }: Pick<HeadlineReport, "edges">, id: string): number {
  return sumBy(edges, (edge) => (design.edges.get(edge.id)?.target === id ? demandAtTarget(edge) : 0));
}

/** Gives the queries behind the requests on a card. Empty if each request is one query. */
export function describeShardQueries({ nodes }: HeadlineReport, id: string): string {
  const [own, replicas] = [id, replicaSetId(id)].map((each) => findById(nodes, each));
  const format = ({ demandPerSecond }: NodeHeadline): string => formatRateOf(demandPerSecond, "queries");
  if (own === undefined) return "";
  if (replicas === undefined)
    return countsQueries(own) ? `Counting each replica or shard that serves a request, it gets ${format(own)}.` : "";
  if (![own, replicas].some(countsQueries)) return "";
  const rates = `its primaries get ${format(own)}, and its replicas get ${format(replicas)}`;
  return `Counting each replica or shard that serves a request, ${rates}.`;
}
