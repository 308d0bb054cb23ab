import { type RequiredRates, requiredVolume } from "#src/analysis/compile/requirement-estimates.ts";
import { volumeMetrics } from "#src/analysis/metrics/definitions/growth-metrics.ts";
import { metricHeading } from "#src/analysis/metrics/definitions/metric-definition.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { majority, quorumTolerance } from "#src/core/engine/sizing/availability-estimates.ts";
import { ratePerShard, shardsByVolume, shardsByWrites } from "#src/core/engine/sizing/database-sizing.ts";
import { retainedBytes } from "#src/core/engine/sizing/traffic-rates.ts";
import type { VolumeReport } from "#src/core/results/data-report.ts";
import { capitalize, formatCount, formatRateOf } from "#src/core/util/format.ts";
import type { DesignCapacity } from "./design-capacity.ts";
import {
  byDefinition,
  compareLeniently,
  compareWithMin,
  type EstimateGroupSpec,
  type EstimateRowSpec,
  rowsIfSet,
  ruleOfThumb,
} from "./estimate-row.ts";
import {
  type Amount,
  buildFormula,
  derivedTerm,
  formulaNote,
  requirementOrDefault,
  requirementTerm,
  retentionTerm,
  roundedUp,
} from "./formula.ts";
import { volumeFormulas } from "./volume-formulas.ts";

export function dataGroup(
  requirements: Requirements,
  rates: RequiredRates | null,
  capacity: DesignCapacity | null,
): EstimateGroupSpec {
  const volume = requiredVolume(requirements);
  return {
    title: "Data and shards",
    rows: [
      ...(volume === null ? [] : volumeRows(requirements, volume, capacity)),
      ...rowsIfSet(rates?.split ?? undefined, (split) => writeShardsRow(requirements, split.writesPerSecond, capacity)),
      ...rowsIfSet(requirements.replicationFactor, (replicas) => (replicas < 1 ? [] : quorumRow(Math.floor(replicas)))),
    ],
    missing:
      volume === null
        ? "Set the records per day and the record size to estimate storage and shards."
        : requirements.retentionDays === undefined
          ? "Retention isn't set, so the estimates assume one year."
          : null,
  };
}

function volumeRows(
  requirements: Requirements,
  volume: VolumeReport,
  capacity: DesignCapacity | null,
): readonly EstimateRowSpec[] {
  const { bytesPerDay, ingestBitsPerSecond, bytesKept: storedBytes } = volumeMetrics;
  const formulas = volumeFormulas(requirements);
  const bytesPerReplica = derivedTerm(
    "stored data per replica",
    "bytes",
    retainedBytes(volume.bytesPerDay, retentionTerm(requirements).value, 1),
  );
  const shard = requirementOrDefault(requirements, "shardBytes");
  return [
    {
      id: "bytes-a-day",
      title: metricHeading(bytesPerDay),
      value: volume.bytesPerDay,
      unit: "bytes",
      ...formulas.bytesPerDay,
    },
    {
      id: "incoming-bandwidth",
      title: metricHeading(ingestBitsPerSecond),
      value: volume.ingestBitsPerSecond,
      unit: "bits per second",
      ...formulas.ingestBitsPerSecond,
    },
    {
      id: "bytes-kept",
      title: capitalize(storedBytes.title(volume)),
      value: storedBytes.read(volume),
      unit: "bytes",
      ...formulas.bytesKept,
    },
    shardsRow("volume", shardsByVolume(bytesPerReplica.value, shard.value), shard, capacity, {
      ...buildFormula`${bytesPerReplica} / ${shard}${roundedUp}`,
      source: "about 1 TB per machine",
    }),
  ];
}

function writeShardsRow(
  requirements: Requirements,
  writesPerSecond: number,
  capacity: DesignCapacity | null,
): EstimateRowSpec {
  const writes = derivedTerm("peak writes", "rate", writesPerSecond);
  const shard = requirementOrDefault(requirements, "shardWritesPerSecond");
  const shards = shardsByWrites(writesPerSecond, shard.value);
  const perShard = formulaNote(
    ", rounded up",
    `; ${formatRateOf(ratePerShard(writesPerSecond, shards), "writes")} per shard`,
  );
  return shardsRow("writes", shards, shard, capacity, {
    ...buildFormula`${writes} / ${shard}${perShard}`,
    source: "a relational database handles roughly 1,000 writes/s",
  });
}

/** Reports too few shards as a shortfall only if the user set the shard capacity. */
function shardsRow(
  dimension: "volume" | "writes",
  value: number,
  { isDefault }: Amount,
  capacity: DesignCapacity | null,
  { source, ...formula }: Pick<EstimateRowSpec, "formula" | "substituted" | "inputs" | "source">,
): EstimateRowSpec {
  const compare = isDefault ? compareLeniently : compareWithMin;
  return {
    id: `shards-by-${dimension}`,
    title: `Shards needed for ${dimension === "volume" ? "data volume" : "writes"}`,
    value,
    unit: "count",
    ...formula,
    source: isDefault ? `${ruleOfThumb}: ${source}` : byDefinition,
    drawn: compare(capacity?.storeInstances ?? null, value, (instances) => `${formatCount(instances)} configured`),
  };
}

function quorumRow(replicas: number): EstimateRowSpec {
  const quorum = majority(replicas);
  return {
    id: "lost-copies",
    title: "Replica failures tolerated with majority quorums",
    value: quorumTolerance({ replicas, writeQuorum: quorum, readQuorum: quorum }),
    unit: "count",
    formula: "replicas − max(W, R); reads and writes each use a majority, so their quorums overlap",
    substituted: `${replicas} − ${quorum}; W = R = ${quorum}, and ${quorum} + ${quorum} > ${replicas}`,
    inputs: requirementTerm("replicationFactor", replicas).inputs,
    source: "Gifford 1979; Lamport 1998",
  };
}
