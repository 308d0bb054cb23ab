import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { isSyncReplication } from "#src/analysis/compile/resolve/batches.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { mixture } from "#src/core/engine/latency/mixture.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { Routine, TimeDistribution } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { replicationLagDistribution, staleProbability } from "#src/core/engine/replication/replication-lag.ts";
import type { Percentiles } from "#src/core/results/analysis-report.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { percentilesOf } from "../journey-latencies.ts";
import { stationResultOf } from "../solved-design.ts";

/** Times after a write at which staleness is reported. */
export const stalenessOffsetsMs = [0, 1, 10, 100, 1000] as const;

const zeroLag: Percentiles = { mean: 0, p50: 0, p90: 0, p95: 0, p99: 0, p999: 0 };

/** A replica's report and lag distribution, which downstream replicas add to their own lag. */
interface ReplicaLag {
  readonly report: ReplicaReport;
  /** The lag distribution. Null if the replica is synchronous or is falling behind. */
  readonly distribution: LatencyDistribution | null;
}

/** Returns the lag for each replication edge that receives writes, with upstream replicas first. */
export function replicaLagsAt(compiled: CompiledDesign, solution: Solution): readonly ReplicaLag[] {
  const lagByEdge = new Map<number, ReplicaLag>();
  const edges = compiled.resolved.edges.filter((edge) => edge.mode === "replication");
  const inProgress = new Set<number>();
  const lagOverEdge = (edge: ResolvedEdge): ReplicaLag | null => {
    const cached = lagByEdge.get(edge.index);
    if (cached !== undefined) return cached;
    const writes = replicatedWritesOver(compiled, solution, edge);
    // Skip an edge that is already in progress, so that a replication cycle doesn't recurse forever.
    if (writes === null || inProgress.has(edge.index)) return null;
    inProgress.add(edge.index);
    const upstream = edges.filter((other) => feeds(compiled, other, edge)).map(lagOverEdge);
    inProgress.delete(edge.index);
    const lag = computeReplicaLag(edge, writes, upstream.find((other) => other !== null) ?? null);
    lagByEdge.set(edge.index, lag);
    return lag;
  };
  for (const edge of edges) lagOverEdge(edge);
  return [...lagByEdge.values()];
}

/**
 * Whether writes that arrive over `first` are forwarded over `next`. In two-way replication they aren't, so the lags
 * don't add up.
 */
function feeds({ model }: CompiledDesign, first: ResolvedEdge, next: ResolvedEdge): boolean {
  if (first.target.index !== next.source.index) return false;
  let isForwarded = false;
  for (const { edge, routine } of model.calls) {
    const visit = edge === first.index ? model.routines[routine] : undefined;
    if (visit === undefined) continue;
    forEachStep(visit.program, (step) => {
      isForwarded ||= callsOf(step).some(({ call }) => model.calls[call]?.edge === next.index);
    });
  }
  return isForwarded;
}

interface ReplicatedWrites {
  readonly ratePerSecond: number;
  readonly networkMs: number;
  /** Time to apply a write. Null if the replica can't keep up. */
  readonly distribution: LatencyDistribution | null;
}

/** Returns the rate and apply time of an edge's replicated writes, or null if it has none. */
function replicatedWritesOver(
  compiled: CompiledDesign,
  solution: Solution,
  edge: ResolvedEdge,
): ReplicatedWrites | null {
  const callRates: { readonly rate: number; readonly distribution: LatencyDistribution | null }[] = [];
  for (const call of compiled.callsOfEdge[edge.index] ?? []) {
    const site = compiled.model.calls[call];
    const routine = site === undefined ? undefined : solution.routines[site.routine];
    if (routine === undefined) continue;
    const { target } = edge;
    const queueDelay = stationResultOf(compiled, solution, target.index)?.servedWaitDistribution ?? null;
    const hasInstances = target.kind.role === "replica" && compiled.partitions.has(target.index);
    callRates.push({
      rate: solution.calls[call]?.attemptsPerSecond ?? 0,
      distribution: hasInstances
        ? applyTimeAtInstance(target, compiled.model.routines[site?.routine ?? -1], queueDelay)
        : routine.distribution,
    });
  }
  if (callRates.length === 0) return null;
  const total = sumBy(callRates, ({ rate }) => rate);
  const members: { readonly probability: number; readonly distribution: LatencyDistribution }[] = [];
  for (const { rate, distribution } of callRates) {
    if (distribution !== null)
      members.push({ probability: total > 0 ? rate / total : 1 / callRates.length, distribution });
    else if (rate > 0 || total === 0) return { ratePerSecond: total, networkMs: edge.networkMs, distribution: null };
  }
  return { ratePerSecond: total, networkMs: edge.networkMs, distribution: mixture(members) };
}

function computeReplicaLag(edge: ResolvedEdge, writes: ReplicatedWrites, upstream: ReplicaLag | null): ReplicaLag {
  const synchronous = isSyncReplication(edge);
  const isUpstreamBehind = upstream?.report.fallsBehind === true;
  const distribution =
    synchronous || isUpstreamBehind
      ? null
      : replicationLagDistribution(writes.networkMs, writes.distribution, upstream?.distribution ?? null);
  const fallsBehind = !synchronous && distribution === null;
  return {
    distribution,
    report: {
      node: edge.target.node.id,
      primary: edge.source.node.id,
      edge: edge.edge.id,
      mode: synchronous ? "synchronous" : "asynchronous",
      appliesPerSecond: writes.ratePerSecond,
      lagMs: synchronous ? zeroLag : percentilesOf(distribution),
      staleAfter: stalenessOffsetsMs.map((afterMs) => ({
        afterMs,
        probability: synchronous ? 0 : staleProbability(distribution, afterMs),
      })),
      fallsBehind,
      exactness: synchronous ? syncExactness : asyncExactness,
    },
  };
}

const asyncExactness: Accuracy = approximation(
  "Network time plus apply time, with Poisson writes",
  "Bailis et al. 2012, section 3; the replica's queueing and service time distributions",
  null,
);
const syncExactness: Accuracy = exact("A write completes after the replica applies it", "Definition");

/**
 * Returns the time for one replica instance to apply a write. This determines staleness, because a read uses one
 * instance. The write's own latency depends on the slowest instance instead.
 *
 * @param queueDelay Null if the instance is overloaded.
 */
export function applyTimeAtInstance(
  { serving }: ResolvedNode,
  write: Routine | undefined,
  queueDelay: LatencyDistribution | null,
): LatencyDistribution | null {
  if (serving === null || queueDelay === null) return null;
  let demand: TimeDistribution = { ...serving, meanMs: serviceTimeMs(serving) };
  if (write !== undefined)
    forEachStep(write.program, (step) => {
      if (step.op === "work") demand = step.demand;
    });
  const delayMs = Math.max(0, serving.latencyMs - serviceTimeMs(serving));
  return sequence([queueDelay, distributionOfTime(demand), constantDistribution(delayMs)]);
}
