import type { RequiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import type { Requirements } from "#src/core/design/document.ts";
import {
  cacheMemoryBytes,
  effectiveAccessTimeMs,
  hotKeyFraction,
  hotKeyRequestFraction,
  remainingDatabaseCost,
} from "#src/core/engine/sizing/cache-size.ts";
import { formatBytes, formatPercent } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { secondsPerDay } from "#src/core/util/time-units.ts";
import type { DesignCapacity } from "./design-capacity.ts";
import { compareLeniently, type EstimateGroupSpec, type EstimateRowSpec, ruleOfThumb } from "./estimate-row.ts";
import {
  type Amount,
  buildFormula,
  constantTerm,
  derivedTerm,
  formulaNote,
  inputsOf,
  relabel,
  requirementOrDefault,
  requirementTerm,
  retentionTerm,
} from "./formula.ts";

/** Zipf exponent. Six web traces ranged from 0.64 to 0.83 (Breslau et al. 1999). */
const defaultSkew = 0.8;
/** Caps the key count in the Zipf calculation. Larger counts change the result negligibly. */
const maxKeys = 1e15;

export function cacheGroup(
  requirements: Requirements,
  rates: RequiredRates | null,
  capacity: DesignCapacity | null,
): EstimateGroupSpec {
  const { recordsPerDay, recordBytes, responseBytes, readsPerWrite } = requirements;
  const bytes = responseBytes ?? recordBytes;
  if (rates === null || bytes === undefined) {
    return {
      title: "Cache",
      rows: [],
      missing: "Set the traffic and the response or record size to estimate cache memory.",
    };
  }
  const readFraction = readsPerWrite === undefined ? 1 : readsPerWrite / (readsPerWrite + 1);
  const reads = derivedTerm("reads per day", "count", rates.averagePerSecond * readFraction * secondsPerDay);
  const size = requirementTerm(responseBytes === undefined ? "recordBytes" : "responseBytes", bytes);
  const hot = requirementOrDefault(requirements, "hotDataShare");
  const overhead = relabel("1.2", constantTerm("memory overhead", "multiple", 1.2), "1.2");
  const memory = cacheMemoryBytes(reads.value * bytes * hot.value);
  const memoryRow: EstimateRowSpec = {
    id: "cache-memory",
    title: "Memory for one day's hot data",
    value: memory,
    unit: "bytes",
    ...buildFormula`${reads} × ${size} × ${hot} × ${overhead}${formulaNote("; an upper bound, because repeated reads are cached only once")}`,
    source: `${ruleOfThumb}: 20% of the data gets most of the reads (Pareto principle)`,
    drawn: compareLeniently(
      capacity?.cacheBytes ?? null,
      memory,
      (configuredBytes) => `${formatBytes(configuredBytes)} configured`,
    ),
  };
  if (recordsPerDay === undefined) return { title: "Cache", rows: [memoryRow], missing: null };
  const hotReads = hotReadsRow(requirements, requirementTerm("recordsPerDay", recordsPerDay), hot, capacity);
  const hits =
    capacity?.hitRatio == null
      ? derivedTerm("reads of hot data", "share", hotReads.value)
      : derivedTerm("hit ratio in the design", "share", capacity.hitRatio);
  return { title: "Cache", rows: [memoryRow, hotReads, ...hitRows(requirements, rates, hits)], missing: null };
}

/** Estimates mean read latency and database load for a hit ratio. */
function hitRows(requirements: Requirements, rates: RequiredRates, hits: Amount): readonly EstimateRowSpec[] {
  const hit = requirementOrDefault(requirements, "cacheHitMs");
  const miss = requirementOrDefault(requirements, "storeReadMs");
  const misses = relabel("(1 − hit ratio)", hits, formatPercent(1 - hits.value));
  const reads = derivedTerm("peak reads", "rate", rates.split?.readsPerSecond ?? rates.peakPerSecond);
  return [
    {
      id: "access-time",
      title: "Mean read latency with the cache",
      value: effectiveAccessTimeMs(hits.value, hit.value, miss.value),
      unit: "ms",
      ...buildFormula`${relabel("hit ratio", hits)} × ${hit} + ${misses} × ${miss}`,
      source: "Hennessy and Patterson, average memory access time",
    },
    {
      id: "store-reads",
      title: "Peak database reads after caching",
      value: remainingDatabaseCost(hits.value, reads.value),
      unit: "per second",
      ...buildFormula`${misses} × ${reads}${formulaNote("; per-read database costs drop by the same factor")}`,
    },
  ];
}

function hotReadsRow(
  requirements: Requirements,
  records: Amount,
  hot: Amount,
  capacity: DesignCapacity | null,
): EstimateRowSpec {
  const days = retentionTerm(requirements);
  const keys = derivedTerm("records", "count", clamp(Math.round(records.value * days.value), 1, maxKeys));
  const skew =
    capacity?.cacheSkew == null
      ? constantTerm("skew", "number", defaultSkew)
      : derivedTerm("skew", "number", capacity.cacheSkew);
  const hottest = formatPercent(hotKeyFraction(keys.value, skew.value, 0.8));
  return {
    id: "hot-reads",
    title: `Reads that hit the hottest ${hot.text} of records`,
    value: hotKeyRequestFraction(keys.value, skew.value, hot.value),
    unit: "ratio",
    formula: "sum of 1/rank^skew over the hottest records / sum over all records",
    substituted: `${keys.text} records, skew ${skew.text}; the hottest ${hottest} get 80% of the reads`,
    inputs: inputsOf(records, days, hot, skew),
    source: "Zipf's law (Zipf 1949; Breslau et al. 1999 for web traffic)",
    drawn:
      capacity?.hitRatio == null ? null : { text: `hit ratio ${formatPercent(capacity.hitRatio)}`, state: "unknown" },
  };
}
