import { journeyPeakRate } from "#src/analysis/compile/peak-rates.ts";
import { type Catalog, resolveNodes } from "#src/analysis/compile/resolve/resolved-design.ts";
import { limitsOf } from "#src/analysis/metrics/headline-metrics.ts";
import { findSlowRecoveries } from "#src/analysis/metrics/slow-recoveries.ts";
import { applicationServers } from "#src/core/component-api/rules/application-servers.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";

/** A connection pool for a data store. */
export interface ConnectionPoolSummary {
  readonly edge: string;
  readonly storeName: string;
  /** Total connections across all instances of the caller. */
  readonly size: number;
  /** Concurrent requests per data store instance, treated as its core count. */
  readonly cores: number;
  readonly instances: number;
}

/**
 * The design's values, for comparison with the estimates from the requirements. A field is null if the design has no
 * such value. Rates are per second at peak load.
 */
export interface DesignCapacity {
  readonly ratePerSecond: number | null;
  readonly readsPerSecond: number | null;
  readonly writesPerSecond: number | null;
  /** Max throughput. Null if it's unlimited or wasn't computed. */
  readonly maxThroughputPerSecond: number | null;
  readonly limitDigits?: number | undefined;
  readonly serverInstances: number | null;
  readonly cacheBytes: number | null;
  /** Zipf exponent of the first cache that sets one. */
  readonly cacheSkew: number | null;
  /** Mean hit ratio over all caches, weighted by reads. */
  readonly hitRatio: number | null;
  /** Total shard instances if the design has shards, and otherwise total data store instances. */
  readonly storeInstances: number | null;
  readonly pools: readonly ConnectionPoolSummary[];
  readonly slos: readonly SloResult[];
  readonly meanOutageMinutes: number | null;
  /** The longest outage recovery that misses the RTO. Infinity if recovery isn't automatic. */
  readonly slowestRecoveryMs: number | null;
  readonly prices: Design["prices"];
}

/**
 * Extracts the values to compare with a design's requirements.
 * @param report the design's analysis at any load, or null if there is none yet
 */
export function summarizeDesignCapacity(
  design: Design,
  catalog: Catalog,
  report: AnalysisReport | null,
): DesignCapacity {
  const resolved = resolveNodes(design, catalog);
  const nodes = resolved.ok ? resolved.value : [];
  const journeys = [...design.journeys.values()];
  const rateOf = (operation: "read" | "write") => {
    const matching = journeys.filter((journey) => (journey.operation ?? "read") === operation);
    return sumBy(matching, (journey) => journeyPeakRate(design, journey));
  };
  const readsPerSecond = rateOf("read");
  const writesPerSecond = rateOf("write");
  const hasTraffic = journeys.some(({ users }) => users === undefined);
  const servers = nodes.filter(({ kind }) => applicationServers.has(kind.id));
  const caches = nodes.filter(({ kind }) => kind.id === "cache");
  const stores = nodes.filter(({ kind }) => kind.role === "store");
  const shards = stores.filter(({ kind }) => kind.id === "shard");
  const skews = caches.flatMap(({ settings }) => (typeof settings["skew"] === "number" ? [settings["skew"]] : []));
  const autoCounts = new Map(report?.nodes.filter((row) => row.autoSized).map(({ id, instances }) => [id, instances]));
  const instancesOf = (group: typeof nodes): number =>
    sumBy(group, ({ node, serving }) => autoCounts.get(node.id) ?? serving?.instances ?? 0);
  const reads = (report?.nodes ?? []).flatMap(({ id, cache }) =>
    cache !== undefined && caches.some(({ node }) => node.id === id) ? [cache] : [],
  );
  const cacheReads = sumBy(reads, (cache) => cache.readsPerSecond);
  const allPerSecond = readsPerSecond + writesPerSecond;
  const maxLoad = report && limitsOf(report).maxLoad;
  const rateOrNull = (rate: number) => (hasTraffic ? rate : null);
  return {
    ratePerSecond: rateOrNull(allPerSecond),
    readsPerSecond: rateOrNull(readsPerSecond),
    writesPerSecond: rateOrNull(writesPerSecond),
    maxThroughputPerSecond: typeof maxLoad === "number" ? rateOrNull(maxLoad * allPerSecond) : null,
    limitDigits: report?.limitDigits,
    serverInstances: servers.length === 0 ? null : instancesOf(servers),
    cacheBytes: caches.length === 0 ? null : sumBy(caches, ({ settings }) => bytesOf(settings["memoryBytes"])),
    cacheSkew: skews[0] ?? null,
    hitRatio: cacheReads > 0 ? sumBy(reads, (cache) => cache.hitRatio * cache.readsPerSecond) / cacheReads : null,
    storeInstances: stores.length === 0 ? null : instancesOf(shards.length > 0 ? shards : stores),
    pools: (report?.edges ?? []).flatMap(({ id, connections }): ConnectionPoolSummary[] => {
      const target = stores.find(({ node }) => node.id === design.edges.get(id)?.target);
      if (connections === null || target?.serving == null) return [];
      const { concurrency, instances } = target.serving;
      const storeName = recordName(target.node);
      return [{ edge: id, storeName, size: connections.size, cores: concurrency, instances }];
    }),
    slos: report?.verdict.slos ?? [],
    meanOutageMinutes: report === null || report.journeys.length === 0 ? null : report.outages.meanOutageMinutes,
    slowestRecoveryMs: maxDuration([...findSlowRecoveries(report?.risks ?? []).values()]),
    prices: design.prices,
  };
}

function bytesOf(value: unknown): number {
  return typeof value === "number" ? value : 0;
}

function maxDuration(times: readonly (number | null)[]): number | null {
  return times.length === 0 ? null : maxOf(times, (ms) => ms ?? Number.POSITIVE_INFINITY);
}
