import { isPooler, pooledCallsTo, poolsIn, resizePools } from "#src/core/component-api/rules/connection-pools.ts";
import { fails, failureMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { instancesOf, totalConcurrencyOf } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList, nodeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { maxOf, minBy, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { nodeRule, type StructuralRule, safeReductions } from "../evaluation/structural-rule.ts";

/** By convention, a cache is worthwhile at or above this hit ratio. */
const lowHitRatio = 0.8;

/** A cache-aside cache has a hit ratio below 80%. */
export const lowHitRatioRule = nodeRule({
  id: "structure.low-hit-ratio",
  category: "efficiency",
  harm: "hygiene",
  source: "Hennessy and Patterson 2019, Computer Architecture, ch. 2: average access time.",
  check(node) {
    const { cache, residenceMs } = node.metrics;
    // Check only cache-aside caches. An inline cache also saves the calls further downstream, and layered caches each
    // hit less often.
    const onMiss = node.callers.flatMap(({ from }) =>
      from.callees.filter(({ of, condition }) => of === node.id && condition === "miss"),
    );
    if (cache === undefined || cache.readsPerSecond === 0 || cache.hitRatio >= lowHitRatio || onMiss.length === 0)
      return null;
    // Skip origins behind a router, because a router's latency excludes that of its databases.
    if (onMiss.some(({ to }) => to.role === "router")) return null;
    const storeMs = maxOf(onMiss, ({ to, networkMs }) => (to.metrics.residenceMs.mean ?? Number.NaN) + networkMs);
    const networkMs = maxOf(node.callers, (call) => call.networkMs);
    if (residenceMs.mean === null || Number.isNaN(storeMs)) return null;
    const withCacheMs = residenceMs.mean + networkMs + (1 - cache.hitRatio) * storeMs;
    return {
      title:
        withCacheMs > storeMs
          ? `${node.name} makes reads slower`
          : `${node.name} has a hit ratio of only ${formatPercent(cache.hitRatio)}`,
      evidence: {
        hitRatio: cache.hitRatio,
        readMsWithCache: withCacheMs,
        readMsWithoutCache: storeMs,
        readsPerSecond: cache.readsPerSecond,
      },
      impact: `Mean read latency is ${formatDurationMs(withCacheMs)} with the cache and ${formatDurationMs(storeMs)} directly from ${formatNameList(onMiss.map(({ to }) => to.name))}.`,
      detection: `The hit ratio of ${node.name} is below ${formatPercent(lowHitRatio)}.`,
      prevention: "Add memory, raise the TTL, or use keys that more readers share.",
    };
  },
});

/** Estimated write-behind flush delay, used if the design doesn't set one. */
const defaultFlushMs = 1000;

/** A cache acknowledges writes before they reach the database. */
export const writeBehindLoss = nodeRule({
  id: "structure.write-behind-loss",
  category: "failure",
  harm: "data-loss",
  source: "Hennessy and Patterson 2019, Computer Architecture, app. B: write-back.",
  check(node, { design }) {
    if (node.settings["strategy"] !== "write-behind") return null;
    const configuredMs = node.metrics.cache?.storeLagMs ?? null;
    const storeLagMs = configuredMs ?? defaultFlushMs;
    const unstoredWrites = node.metrics.cache?.unstoredWrites ?? (node.writesPerSecond * storeLagMs) / 1000;
    const mtbfHours = numericSetting(node, "mtbfHours");
    if (unstoredWrites <= 0 || mtbfHours === null) return null;
    const { recoveryPointObjectiveMs = null } = design.requirements;
    const missesRpo = recoveryPointObjectiveMs !== null && storeLagMs > recoveryPointObjectiveMs;
    return {
      ...(missesRpo && { harm: "missed-objective" }),
      budgetImpact: fails(failureMinutesPerYear(mtbfHours, storeLagMs / 60_000)),
      title: `If ${node.name} crashes, it loses ${formatCount(Math.ceil(unstoredWrites))} acknowledged writes`,
      evidence: { unstoredWrites, storeLagMs, recoveryPointObjectiveMs },
      impact: `The last ${formatDurationMs(storeLagMs)} of writes haven't reached the database${missesRpo ? `, and the RPO is ${formatDurationMs(recoveryPointObjectiveMs)}` : ""}.${configuredMs === null ? " This delay is an assumption. Set the maximum flush delay to confirm it." : ""}`,
      detection: `${node.name} has unflushed writes older than ${formatDurationMs(2 * storeLagMs)}.`,
      response: "Have callers replay their latest writes.",
      prevention: "Use write-through, persist the cache's log to disk, or flush more often.",
      fix: nodeFix("Switch to write-through", node, { strategy: "write-through" }),
    };
  },
});

/** A synchronous call to object storage takes at least half of a journey's latency SLO. */
export const objectStorageInPath = nodeRule({
  id: "structure.object-storage-hot-path",
  category: "efficiency",
  harm: "hygiene",
  readsTotals: true,
  source: "AWS, Amazon S3 user guide: 100 to 200 ms to the first byte.",
  appliesTo: ({ kind }) => kind === "object-storage",
  check: (node) =>
    node.visits.flatMap(({ journey, share: fraction }) => {
      const residenceMs = node.metrics.residenceMs.mean;
      const target = minBy(journey.targets, (item) => item.ms);
      const isAwaited = journey.breakdown.some((item) => item.node === node.id);
      if (target === undefined || residenceMs === null || !isAwaited || residenceMs < target.ms / 2) return [];
      // Skip requests that are too rare to affect the SLO's percentile.
      if (fraction < 1 - target.percentile / 100) return [];
      return [
        {
          at: [node, journey],
          title: `${node.name} uses most of the latency budget of ${journey.name}`,
          evidence: { residenceMs, targetMs: target.ms, shareOfRequests: fraction },
          impact: `Fetching an object takes ${formatDurationMs(residenceMs)} on average, and the latency SLO is ${formatDurationMs(target.ms)}.`,
          detection: `Time to first byte from ${node.name} exceeds ${formatDurationMs(target.ms / 2)}.`,
          response: "Respond without the object, and let the client fetch it.",
          prevention: "Add a cache or CDN, or let clients download objects with presigned URLs.",
        },
      ];
    }),
});

/** A rate limiter uses fixed windows. */
export const fixedWindowBurst = nodeRule({
  id: "structure.fixed-window-burst",
  category: "configuration",
  harm: "hygiene",
  reads: "today",
  source: "Cloudflare 2017, How we built rate limiting: windows and their edges.",
  check(node) {
    const { rateLimit } = node.metrics;
    const windowMs = numericSetting(node, "windowMs");
    if (rateLimit === null || windowMs === null || node.settings["limiterPolicy"] !== "fixed-window") return null;
    const { requests } = rateLimit.mostAtOnce;
    const perWindow = (rateLimit.ratePerSecond * windowMs) / 1000;
    return {
      title: `${node.name} allows bursts of ${formatMultiple(requests / perWindow)} its rate limit`,
      evidence: { limitPerWindow: perWindow, mostWithinOneWindow: requests, windowMs },
      impact: `At a window boundary, ${formatCount(requests)} requests can pass within ${formatDurationMs(windowMs)}, although the limit is ${formatCount(perWindow)}.`,
      detection: `More than ${formatCount(perWindow)} requests pass within ${formatDurationMs(windowMs)}.`,
      response: "Halve the limit until you change the algorithm.",
      prevention: "Use a sliding window, or a token bucket with an explicit burst size.",
      fix: nodeFix("Switch to a sliding window", node, { limiterPolicy: "sliding-counter" }),
    };
  },
});

/** By convention, a database with more indexes than this usually has unused ones. */
const maxUsefulIndexes = 7;

/** Each write updates more than seven indexes. */
export const overIndexed = nodeRule({
  id: "structure.over-indexed",
  category: "efficiency",
  harm: "hygiene",
  source: "Winand 2012, SQL Performance Explained, ch. 8: modifying data.",
  check(node) {
    const indexes = numericSetting(node, "indexes") ?? 0;
    const [writeWork, indexWork] = [numericSetting(node, "writeWork") ?? 1, numericSetting(node, "indexWork") ?? 0];
    if (indexes <= maxUsefulIndexes || node.writesPerSecond === 0) return null;
    const factor = (writeWork + indexes * indexWork) / writeWork;
    return {
      title: `Each write to ${node.name} updates ${formatQuantity(indexes, "index", "indexes")}`,
      evidence: { indexes, writeCostFactor: factor, writesPerSecond: node.writesPerSecond },
      impact: `The indexes make each write ${formatMultiple(factor)} as expensive.`,
      detection: "Look for indexes that no query has used in a month.",
      prevention: "Drop unused indexes, and merge indexes with the same leading columns.",
    };
  },
});

/**
 * Pools may total this many times the connections that a database's CPUs and disks can use. Extra connections only
 * queue.
 */
const maxPoolFactor = 4;

/** Total connections to a database exceed 4 × (2 × cores + 1). */
export const poolSize: StructuralRule = {
  id: "structure.pool-size",
  category: "connections",
  harm: "hygiene",
  readsTotals: true,
  reads: "today",
  source: "PostgreSQL wiki, Number Of Database Connections: cores × 2 + effective spindles.",
  check: safeReductions(({ design }) =>
    design.nodes
      .filter(({ role }) => isStoreRole(role))
      .flatMap((node) => {
        const pools = pooledCallsTo(node);
        const connections = sumBy(pools, (call) => call.connections?.size ?? 0);
        const cores = totalConcurrencyOf(node);
        const useful = cores * 2 + 1;
        if (connections <= maxPoolFactor * useful) return [];
        const edit = scalePools(node, useful / connections);
        const finding = {
          nodes: [node],
          edges: pools,
          title: `${node.name} has ${formatCount(connections)} connections but can use only about ${formatCount(useful)}`,
          evidence: { connections, usefulConnections: useful, workers: cores },
          impact:
            "Extra connections add no throughput. Requests queue inside the database, where they consume memory and locks.",
          detection: `${node.name} has more than ${formatCount(useful)} active connections.`,
          response: "Shrink the pools. This doesn't require a database restart.",
          prevention: `Limit the pools to ${formatCount(useful)} connections in total${node.callers.some(({ from }) => isPooler(from)) ? "" : ", or add a connection pooler"}.`,
          fix: {
            title: `Reduce the pools to ${formatCount(useful)} connections in total`,
            edit,
          },
        };
        return { finding, change: { edit } };
      }),
  ),
};

/** Scales every pool by `factor`, keeping at least one connection. */
function scalePools({ callers }: NodeFacts, factor: number): DesignEdit {
  return resizePools(
    callers.flatMap((call) => {
      const size = ((call.connections?.size ?? 0) * factor) / instancesOf(call.from) / poolsIn(call);
      return call.connections === null ? [] : [[call, Math.max(1, Math.floor(size))] as const];
    }),
  );
}
