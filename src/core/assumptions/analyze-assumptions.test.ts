import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { analyzeAssumptions, type DefaultValue } from "./analyze-assumptions.ts";
import { describeThroughputEffect, formatTestedRange } from "./describe-default-value.ts";

function defaultsOf(journey: object, nodes: readonly object[], edges: readonly string[]): readonly DefaultValue[] {
  const file = {
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "j", source: "client", ...journey }],
    nodes: [{ id: "client", kind: "client" }, ...nodes],
    edges: edges.map((id) => ({ id, source: id.split("-")[0], target: id.split("-")[1] })),
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  const analysis = read.ok ? analyzeAssumptions(read.value, catalog, []) : read;
  if (!analysis.ok) throw new Error(JSON.stringify(analysis));
  return analysis.value.defaults;
}

const capacity = Number(catalog.get("service")?.resolve({})["capacityPerSecond"]);
const service = { id: "api", kind: "service" };

function sentenceOf(value: DefaultValue | undefined, unit: "ratio" | "per second"): string {
  const effect = value && describeThroughputEffect(value, unit);
  return `${effect?.lead} ${effect?.result}`.replaceAll("\u00a0", " ");
}

test("gives max throughput at half and twice the miss rate, and lists the largest effect first", () => {
  const [condition, hitRatio] = defaultsOf(
    { ratePerSecond: 400 },
    [
      { ...service, settings: { instances: 9 } },
      { id: "cache", kind: "cache" },
      { id: "db", kind: "relational-database", settings: { capacityPerSecond: 100, variability: 1 } },
    ],
    ["client-api", "api-cache", "api-db"],
  );
  expect(hitRatio?.range).toEqual({
    current: expect.closeTo(100 / 0.2, 6),
    worst: { value: 0.6, maxThroughput: expect.closeTo(100 / 0.4, 6) },
    best: { value: 0.9, maxThroughput: expect.closeTo(100 / 0.1, 6) },
  });
  expect(sentenceOf(hitRatio, "ratio")).toBe("At 60%, max throughput falls from 500 to 250 req/s");
  expect(hitRatio?.range && formatTestedRange(hitRatio.range, "ratio")).toBe("60%–90%");
  expect(sentenceOf(condition, "ratio")).toBe(
    "If every request makes the call, max throughput falls from 500 to 100 req/s",
  );
});

test("stops the range at the next bottleneck", () => {
  const database = { id: "db", kind: "relational-database", settings: { capacityPerSecond: 1.5 * capacity } };
  const [first] = defaultsOf({ ratePerSecond: 0.8 * capacity }, [service, database], ["client-api", "api-db"]);
  expect(first?.range?.best).toEqual({ value: 2 * capacity, maxThroughput: expect.closeTo(1.5 * capacity, 6) });
});

test("describes the value that would fix an overloaded design", () => {
  const [first] = defaultsOf({ ratePerSecond: 1.6 * capacity }, [service], ["client-api"]);
  expect(sentenceOf(first, "per second")).toMatch(/max throughput rises from/);
});

test("doesn't resize an auto-sized component for the ends of the range", () => {
  const [first] = defaultsOf({ ratePerSecond: 10 * capacity }, [{ ...service, guessed: {} }], ["client-api"]);
  const { current = 0, worst, best } = first?.range ?? {};
  expect([worst?.maxThroughput, best?.maxThroughput]).toEqual([
    expect.closeTo(current / 2, 6),
    expect.closeTo(current * 2, 6),
  ]);
});

test("lists a value from a guessed preset, but not one that the user confirmed", () => {
  const capacities = (guessed: object) =>
    defaultsOf(
      { ratePerSecond: 80 },
      [{ ...service, settings: { instances: 1, capacityPerSecond: 100 }, guessed }],
      ["client-api"],
    )
      .filter(({ setting }) => setting === "capacityPerSecond")
      .map(({ value, range }) => [value, range?.worst.maxThroughput]);
  expect(capacities({ capacityPerSecond: "product" })).toEqual([[100, expect.closeTo(50, 6)]]);
  expect(capacities({})).toEqual([]);
});

test("gives no range for a value that affects only latency, unless the journey has a latency SLO", () => {
  const nodes = [{ ...service, settings: { capacityPerSecond: 100, concurrency: 1 } }];
  const variability = (journey: object) =>
    defaultsOf({ ratePerSecond: 50, ...journey }, nodes, ["client-api"]).find(
      ({ setting }) => setting === "variability",
    );
  expect(variability({})?.range).toBeNull();
  const range = variability({ latencyTargets: [{ percentile: 99, ms: 200 }] })?.range;
  expect(range?.current).toBeLessThan(100);
  expect(range?.worst.maxThroughput).toBeLessThan(range?.current ?? 0);
});
