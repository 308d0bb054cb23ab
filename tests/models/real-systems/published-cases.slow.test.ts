import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { sampleQuantile } from "#src/analysis/uncertainty/sampling.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { accuracyChart } from "./accuracy-chart.ts";
import {
  developmentCases,
  independentCases,
  knownMisses,
  laterCases,
  type Metric,
  targetLoadCases,
} from "./published-cases.ts";

function predict(sketch: string): Record<Metric, number> {
  const analysis = prepareAnalysis(sketchFrom(sketch), catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const { cost, loadLimit, journeys, outages } = fullReportAt(analysis.value, catalog, 1);
  const offered = journeys.reduce((total, journey) => total + journey.offeredPerSecond, 0);
  return {
    monthlyCost: Number(cost?.monthlyTotal),
    maxPerSecond: Number(loadLimit?.load) * offered,
    p99Ms: Math.max(...journeys.map(({ latencyMs }) => Number(latencyMs?.p99))),
    downtimeMinutesPerYear: Number(outages?.downtimeMinutesPerYear),
  };
}

test.each([...developmentCases, ...laterCases, ...independentCases])(
  "%s is in range, or misses by its known ratio",
  (name, sketch, checks, source) => {
    const [predicted, knownRatio] = [predict(sketch), knownMisses[name]];
    for (const [metric, [published, low, high]] of Object.entries(checks)) {
      const value = predicted[metric as Metric];
      const message = `${metric} is ${value}, against ${published} in ${source}`;
      expect(low <= value && value <= high, message).toBe(knownRatio === undefined);
      if (knownRatio !== undefined) expect(value / published, message).toBeCloseTo(knownRatio, 1);
    }
  },
);

test("at least 75% of the likely ranges contain the published value, and they aren't too wide", async () => {
  const maxWidths = { monthlyCost: 1.6, maxPerSecond: 8, p99Ms: 6 };
  const rows = [...developmentCases, ...laterCases, ...independentCases].flatMap(([name, sketch, checks]) => {
    const likely = likelyRanges(solve(sketchFrom(sketch)));
    return (["monthlyCost", "maxPerSecond", "p99Ms"] as const).flatMap((metric) => {
      const [[published] = [], [low, high]] = [checks[metric], likely[metric] ?? [0, 0]];
      if (published === undefined || (metric === "maxPerSecond" && targetLoadCases.includes(name))) return [];
      // The 5% allows for price changes and rounding in the sources.
      const isInside = 0.95 * low <= published && published <= 1.05 * high;
      return { name, metric, published, predicted: predict(sketch)[metric], low, high, isInside };
    });
  });
  expect(rows.filter(({ isInside }) => isInside).length / rows.length).toBeGreaterThanOrEqual(0.75);
  for (const [metric, maxWidth] of Object.entries(maxWidths)) {
    const widths = rows.filter((row) => row.metric === metric).map(({ low, high }) => high / low);
    expect(sampleQuantile(widths, 0.5), metric).toBeLessThanOrEqual(maxWidth);
  }
  await expect(accuracyChart(rows)).toMatchFileSnapshot("../../../docs/images/published-cases.svg");
});

test.each(["kafka", "redpanda", "pulsar"])(
  "%s accepts more messages but fewer bytes if messages are smaller",
  (name) => {
    const maxRate = (size: string): number => predict(`producers writes 1k/s -> ${name} x3${size}`).maxPerSecond;
    const usual = maxRate("");
    expect(maxRate(": 1 KB messages") / usual).toBeCloseTo(1, 3);
    const gain = maxRate(": 100 B messages") / usual;
    expect(gain).toBeGreaterThan(2);
    expect(gain).toBeLessThan(10);
  },
);

test.each(["rabbitmq quorum queue x3", "rabbitmq x3 (quorum queues)"])("%s accepts the documented rate", (name) => {
  expect(predict(`producers writes 1k/s -> ${name}`).maxPerSecond / 30_000).toBeCloseTo(1, 2);
});

test("large messages slow Redis Streams as much as other Redis commands", () => {
  const maxRate = (name: string): number => predict(`producers writes 1k/s -> ${name} x1: 10 KB messages`).maxPerSecond;
  expect(maxRate("redis streams") / maxRate("redis")).toBeCloseTo(1, 2);
});
