import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { serverDemandOf } from "#src/analysis/compile/demand.ts";
import { entityReports, storeFreshness } from "#src/analysis/compile/entities/entity-reports.ts";
import { requiredVolume } from "#src/analysis/compile/requirement-estimates.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { internalNetworkMs } from "#src/analysis/compile/resolve/zone-placement.ts";
import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { Demand } from "#src/core/engine/model/demand.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { missProbability, quorumsOverlap } from "#src/core/engine/replication/quorum-overlap.ts";
import { staleProbabilities } from "#src/core/engine/replication/quorum-staleness.ts";
import { instancesFor, responseToStep } from "#src/core/engine/sizing/autoscaling.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { AutoscalingReport, DataReport, QuorumReport } from "#src/core/results/data-report.ts";
import type { GrowthReport } from "#src/core/results/data-store-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { operationRates } from "../operation-rates.ts";
import { residenceDistribution } from "../residence-distribution.ts";
import { type SolvedDesign, stationResultOf } from "../solved-design.ts";
import { storeReports } from "./data-store-reports.ts";
import { recoveryReports } from "./disaster-recovery.ts";
import { readReports } from "./read-consistency.ts";
import { replicaLagsAt, stalenessOffsetsMs } from "./replication-lag.ts";
import { shardingReports } from "./sharding-reports.ts";

export function dataReport(
  { compiled, demand, solution }: SolvedDesign,
  reports: readonly NodeReport[],
  growth: GrowthReport,
): DataReport {
  const { nodes, design } = compiled.resolved;
  const replicas = replicaLagsAt(compiled, solution).map(({ report }) => report);
  const rates = operationRates(compiled, demand);
  const sharding = shardingReports({ compiled, solution, nodes: reports, replicas }, rates);
  const quorums = nodes.flatMap((node) => quorumAt(compiled, solution, node) ?? []);
  const stores = storeReports(compiled, solution, replicas, rates);
  const context = { compiled, solution, nodes: reports, replicas };
  return {
    ...(design.entities.size > 0 && { entities: entityReports(context, demand, growth) }),
    freshness: storeFreshness(context),
    stores,
    sharding,
    recovery: recoveryReports(compiled.resolved, reports, replicas, stores),
    growth,
    replicas,
    quorums,
    journeys: readReports(context, { reports, quorums, rates }),
    autoscaling: nodes.flatMap((node) => autoscalingAt(compiled, demand, node) ?? []),
    volume: requiredVolume(design.requirements),
  };
}

/** Returns only the parts of a `DataReport` that the cards show. */
export function headlineData(
  { compiled, demand, solution }: SolvedDesign,
  nodes: readonly NodeReport[],
  growth: GrowthReport,
): HeadlineReport["data"] {
  const replicas = replicaLagsAt(compiled, solution).map(({ report }) => report);
  const context = { compiled, solution, nodes, replicas };
  return {
    ...(compiled.resolved.design.entities.size > 0 && { entities: entityReports(context, demand, growth) }),
    sharding: shardingReports(context, operationRates(compiled, demand)),
  };
}

function quorumAt(compiled: CompiledDesign, solution: Solution, node: ResolvedNode): QuorumReport | null {
  const quorum = node.kind.quorum(node.rawSettings);
  if (quorum === null) return null;
  const hasOverlap = quorumsOverlap(quorum);
  const replicaLatency = residenceDistribution(node, stationResultOf(compiled, solution, node.index));
  const halfTripMs = internalNetworkMs(compiled.resolved, node) / 2;
  const oneWayLatency = constantDistribution(halfTripMs);
  const requestLatency = replicaLatency === null ? null : sequence([oneWayLatency, replicaLatency]);
  const probabilities = hasOverlap
    ? stalenessOffsetsMs.map(() => 0)
    : requestLatency === null
      ? null
      : staleProbabilities(
          quorum,
          { write: requestLatency, ack: oneWayLatency, read: requestLatency, response: oneWayLatency },
          stalenessOffsetsMs,
        );
  return {
    node: node.node.id,
    ...quorum,
    overlaps: hasOverlap,
    missProbability: missProbability(quorum),
    staleAfter:
      probabilities?.map((probability, momentIndex) => ({
        afterMs: stalenessOffsetsMs[momentIndex] ?? 0,
        probability,
      })) ?? null,
    exactness: hasOverlap ? overlappingQuorums : boundedStaleness,
  };
}

const overlappingQuorums: Accuracy = exact("Overlapping quorums", "Gifford 1979");
const boundedStaleness: Accuracy = approximation(
  "Probabilistically bounded staleness (WARS), integrated",
  "Bailis et al. 2012, section 4",
  1,
);

function autoscalingAt(compiled: CompiledDesign, demand: Demand, node: ResolvedNode): AutoscalingReport | null {
  const scaling = node.serving?.autoscaling;
  const index = compiled.stationOfNode[node.index] ?? null;
  const stationScaling = index === null ? undefined : compiled.model.stations[index]?.autoscaling;
  const station = serverDemandOf(compiled, demand, node.index);
  if (scaling === undefined || stationScaling === undefined || station === undefined) return null;
  const instances = station.servers / stationScaling.instanceServers;
  const doubled = 2 * station.demandPerSecond;
  const after = instancesFor(stationScaling, (doubled * station.meanServiceMs) / 1000);
  const reactionMs = scaling.metricWindowMs + scaling.startUpMs;
  const response = responseToStep({
    instancesBefore: instances,
    instancesAfter: after,
    instanceCapacityPerSecond:
      station.meanServiceMs > 0 ? (stationScaling.instanceServers * 1000) / station.meanServiceMs : Number.MAX_VALUE,
    ratePerSecond: doubled,
    reactionMs,
  });
  return {
    node: node.node.id,
    minInstances: stationScaling.minInstances,
    maxInstances: stationScaling.maxInstances,
    instances,
    reactionMs,
    doubling: { instances: after, ...response },
  };
}
