import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { availableCacheMetrics, type CacheMetricName } from "#src/core/metrics/definitions/cache-metrics.ts";
import { explainMetric } from "#src/core/metrics/definitions/explain-metric.ts";
import type { Explanation } from "#src/core/metrics/definitions/explanation.ts";
import { formatMetric } from "#src/core/metrics/definitions/metric-definition.ts";
import { client, type DesignText, reportOf, serves, type TestReport } from "./design-reports.ts";

const content = { ...serves(0.01, 8), keys: 10_000, memoryBytes: 1000, objectBytes: 1, skew: 0.8 };

const design: DesignText = {
  nodes: [
    client,
    ["cdn", "cdn", { ...content, memoryBytes: 100, ttlMs: 5000, recomputeMs: 200 }],
    ["s", "service", serves(0.1, 8)],
    ["redis", "cache", { ...content, strategy: "refresh-ahead", refreshWindow: 0.2, ttlMs: 60_000 }],
    ["buffer", "cache", { ...serves(0.01, 8), hitRatio: 0.5, strategy: "write-behind", flushMs: 100 }],
    ["other", "cache", { ...content, keys: 5000, strategy: "read-through" }],
    ["db", "relational-database", serves(0.1, 64)],
  ],
  edges: [
    ["client", "cdn"],
    ["cdn", "s"],
    ["s", "redis"],
    ["redis", "buffer"],
    ["buffer", "other"],
    ["other", "db"],
  ],
  journeys: [
    { id: "read", source: "client", ratePerSecond: 1000 },
    { id: "write", source: "client", operation: "write", ratePerSecond: 10 },
  ],
};

function explain({ report, analysis }: TestReport, id: string, metric: CacheMetricName): Explanation | null {
  return explainMetric(
    { design: analysis.compiled.resolved.design, report, catalog },
    { of: "cache", id, figure: metric },
  );
}

describe("cache metric explanations", () => {
  const result = reportOf(design);
  const caches = ["cdn", "redis", "buffer", "other"];

  it("match the displayed value of every metric and contain no missing values", () => {
    const displayed = caches.flatMap((id) => {
      const { cache } = result.node(id);
      return cache === undefined
        ? []
        : availableCacheMetrics(cache).map(([metric, record]) => ({ id, metric, value: formatMetric(record, cache) }));
    });
    expect(new Set(displayed.map(({ metric }) => metric)).size).toBe(13);
    for (const { id, metric, value } of displayed) {
      const explanation = explain(result, id, metric);
      expect(explanation?.value, `${id} ${metric}`).toBe(value);
      for (const text of [explanation?.title, explanation?.formula, explanation?.substituted, value])
        expect(text, `${id} ${metric}`).toMatch(/^(?!.*(NaN|undefined|Infinity|\[object|null)).+$/);
      expect(explanation?.exactness.model).not.toBe("");
    }
  });

  it("name the inputs of a hit ratio: settings, upstream caches, independent caches, and the read rate", () => {
    expect(explain(result, "buffer", "hitRatio")?.formula).toBe("Configured value");
    expect(explain(result, "redis", "hitRatio")?.substituted).toContain("of the misses at cdn");
    expect(explain(result, "redis", "hitRatio")?.substituted).toContain("for every load");
    expect(explain(result, "other", "hitRatio")?.substituted).toContain(
      "assumed independent of cdn and redis and buffer",
    );
    expect(explain(result, "redis", "hitRatio")?.exactness.model).toContain("behind another cache");
  });

  it("list the settings that a metric depends on", () => {
    const settings = explain(result, "cdn", "stampedeCalls")?.assumptions ?? [];
    expect(settings.find(({ setting }) => setting.includes("fill time"))).toMatchObject({ isDefault: false });
  });

  it("are null for a deleted component or one that isn't a cache", () => {
    expect(explain(result, "s", "hitRatio")).toBeNull();
    expect(explain(result, "gone", "hitRatio")).toBeNull();
    expect(result.node("s").cache).toBeUndefined();
  });
});
