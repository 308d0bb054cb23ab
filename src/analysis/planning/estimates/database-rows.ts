import type { Requirements } from "#src/core/design/document.ts";
import { falsePositiveRatio } from "#src/core/engine/caching/bloom-filter.ts";
import { bloomFilterBits, bloomFilterHashes } from "#src/core/engine/sizing/bloom-filter.ts";
import { defaultIndexOverhead, readCapacityPerSecond, writeSlowdown } from "#src/core/engine/sizing/database-sizing.ts";
import { movedByModulo, movedOnRing, ringLoadVariation } from "#src/core/engine/sizing/key-rebalancing.ts";
import { maxConnectionsForMemory, recommendedPoolSize } from "#src/core/engine/sizing/server-count.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { describeUnset, type EstimateGroupSpec, type EstimateRowSpec, rowsIfSet, ruleOfThumb } from "./estimate-row.ts";
import {
  buildFormula,
  constantTerm,
  derivedTerm,
  formulaNote,
  inputsOf,
  requirementOrDefault,
  requirementTerm,
  retentionTerm,
  roundedDown,
} from "./formula.ts";
import { poolSource } from "./server-rows.ts";

/** A hash ring typically has 150 to 200 virtual nodes per shard. */
const virtualNodes = constantTerm("virtual nodes per shard", "count", 150);
const indexCost = constantTerm("overhead per index", "share", defaultIndexOverhead);

export function databaseGroup(requirements: Requirements, shards: number | null): EstimateGroupSpec {
  const { storeCores, storeMemoryBytes, indexes, copyReadsPerSecond, recordsPerDay } = requirements;
  return {
    title: "Database",
    rows: [
      ...rowsIfSet(storeCores, (cores) => poolSizeRow(requirements, cores)),
      ...rowsIfSet(storeMemoryBytes, (bytes) => maxConnectionsRow(requirements, bytes)),
      ...rowsIfSet(indexes, indexRow),
      ...rowsIfSet(copyReadsPerSecond, (reads) => readsRow(requirements, reads)),
      ...rowsIfSet(recordsPerDay, (records) => (records > 0 ? filterRow(requirements, records) : [])),
      ...rowsIfSet(shards ?? undefined, ringRows),
    ],
    missing: describeUnset(requirements, ["storeCores", "storeMemoryBytes", "indexes", "copyReadsPerSecond"]),
  };
}

function poolSizeRow(requirements: Requirements, storeCores: number): EstimateRowSpec {
  const disks = requirementOrDefault(requirements, "storeDisks");
  return {
    id: "pool-size",
    title: "Optimal connection count",
    value: recommendedPoolSize(storeCores, disks.value),
    unit: "count",
    ...buildFormula`${requirementTerm("storeCores", storeCores)} × 2 + ${disks}${formulaNote("; additional connections only queue in the database")}`,
    source: poolSource,
  };
}

function maxConnectionsRow(requirements: Requirements, storeMemoryBytes: number): EstimateRowSpec {
  const perConnection = requirementOrDefault(requirements, "connectionBytes");
  return {
    id: "most-connections",
    title: "Max connections by memory",
    value: maxConnectionsForMemory(storeMemoryBytes, perConnection.value),
    unit: "count",
    ...buildFormula`${requirementTerm("storeMemoryBytes", storeMemoryBytes)} / ${perConnection} × 80%${roundedDown}`,
    source: `${ruleOfThumb}: reserve 20% of memory for other uses`,
  };
}

function indexRow(count: number): EstimateRowSpec {
  const value = writeSlowdown(count, defaultIndexOverhead);
  const worstCase = formulaNote(
    "; up to 1 + indexes if each index costs as much as the record",
    `; at most ${formatMultiple(writeSlowdown(count, 1))}`,
  );
  return {
    id: "write-slowdown",
    title: "Write slowdown from indexes",
    value,
    unit: "ratio",
    text: formatMultiple(value),
    ...buildFormula`1 + ${indexCost} × ${requirementTerm("indexes", count)}${worstCase}`,
    source: ruleOfThumb,
  };
}

function readsRow(requirements: Requirements, copyReadsPerSecond: number): EstimateRowSpec {
  const replicas = requirementOrDefault(requirements, "replicationFactor");
  const reads = requirementTerm("copyReadsPerSecond", copyReadsPerSecond);
  return {
    id: "copies-read",
    title: "Read capacity of all replicas",
    value: readCapacityPerSecond(replicas.value, reads.value),
    unit: "per second",
    ...buildFormula`${replicas} × ${reads}${formulaNote("; write capacity doesn't scale, because every replica applies every write")}`,
  };
}

function filterRow(requirements: Requirements, recordsPerDay: number): EstimateRowSpec {
  const days = retentionTerm(requirements);
  const falsePositives = requirementOrDefault(requirements, "falsePositiveRatio");
  const items = Math.max(1, recordsPerDay * days.value);
  const bits = bloomFilterBits(items, falsePositives.value);
  const hashes = bloomFilterHashes(bits, items);
  const achievedRate = formatPercent(falsePositiveRatio(items, bits, hashes));
  return {
    id: "bloom-filter",
    title: "Bloom filter memory for all records",
    value: bits / 8,
    unit: "bytes",
    formula: "−records × ln(false positive rate) / (ln 2)² bits, with 0.69 × bits / records hash functions",
    substituted: `${formatCount(items)} records at ${falsePositives.text} false positives: ${formatCount(bits)} bits; ${formatCount(hashes)} hash functions achieve ${achievedRate}`,
    inputs: inputsOf(requirementTerm("recordsPerDay", recordsPerDay), days, falsePositives),
    source: "Bloom 1970",
  };
}

/** Estimates how many keys move when a shard is added, and how evenly consistent hashing distributes keys. */
function ringRows(count: number): readonly EstimateRowSpec[] {
  const shards = derivedTerm("shards", "count", count);
  const moduloNote = formulaNote(
    " with consistent hashing; shards / (shards + 1) with modulo hashing",
    `; ${formatPercent(movedByModulo(count))} with modulo hashing`,
  );
  const moved: EstimateRowSpec = {
    id: "moved-keys",
    title: "Keys moved by adding a shard",
    value: movedOnRing(count),
    unit: "ratio",
    ...buildFormula`1 / (${shards} + 1)${moduloNote}`,
    source: "Karger et al. 1997",
  };
  if (count < 2) return [moved];
  return [
    moved,
    {
      id: "ring-spread",
      title: "Shard imbalance with consistent hashing",
      value: ringLoadVariation(count, virtualNodes.value),
      unit: "ratio",
      ...buildFormula`${formulaNote("standard deviation / mean = ")}√((${shards} − 1) / (${shards} × ${virtualNodes} + 1))`,
      source: "Spacings of uniformly distributed points (Pyke 1965)",
    },
  ];
}
