import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { formatCostLine, formatPriceStatus } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { hostings } from "#src/core/component-api/deployment/hosting-table.ts";
import { machinesFor } from "#src/core/component-api/deployment/hostings.ts";
import { billedInstance } from "#src/core/component-api/deployment/instance-price.ts";
import { customPriceSource } from "#src/core/component-api/prices/price.ts";
import type { Prices } from "#src/core/design/prices.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

function billOf(text: string, prices?: Prices) {
  const { lines } = solve({ ...sketchFrom(text), ...(prices && { prices }) }).report.cost;
  return lines.filter(({ of, monthlyCost }) => of === "node" && monthlyCost);
}

describe("every price has a dated source or is marked as an estimate", () => {
  const unmarked = (sources: readonly string[]) =>
    [...new Set(sources)].filter((text) => text !== customPriceSource && !/^Estimate: |\b20\d\d-[01]\d\b/.test(text));

  it("for each hosting and machine", () => {
    const sources = hostings.flatMap((hosting) => [
      ...(hosting.vendor === null ? [] : [hosting.source]),
      ...machinesFor(hosting).map(
        ({ id }) => billedInstance({ hosting: hosting.id, machine: id, cpusPerInstance: 1 }).priceSource,
      ),
    ]);
    expect(sources.length).toBeGreaterThan(500);
    expect(unmarked(sources)).toEqual([]);
  });

  it("for each preset, with each billing option", () => {
    const month = { instances: 1, reads: 1e6, writes: 1e6, bytes: 1e9, busySeconds: 1e3, storedBytes: 1e9 };
    const options = [
      { capacityMode: "provisioned", retentionHours: 48 },
      { capacityMode: "on-demand" },
      { apiType: "http" },
      { vendor: "azure" },
      { diskIops: 20_000 },
    ];
    const sources = [...catalog.values()].flatMap((kind) => {
      const applicable = options.filter((option) => kind.form.some(({ name }) => name in option));
      return kind.presets
        .flatMap(({ settings }) => [{}, ...applicable].map((option) => ({ ...settings, ...option })))
        .flatMap((settings) => (kind.check(settings).length === 0 ? kind.cost(settings, month).uses : []))
        .flatMap(({ price, priceSource = kind.id }) => (price ? priceSource : []));
    });
    expect(new Set(sources).size).toBeGreaterThan(20);
    expect(unmarked(sources)).toEqual([]);
  });
});

describe("the bill", () => {
  const millionsAtTenPerSecond = 26.28;

  it.each([
    ["sns: 600 KB messages", 10 * 0.5],
    ["sns: 64 KiB messages", 0.5],
    ["sns: 65 KiB messages", 2 * 0.5],
    ["sqs: 600 KB messages", (10 + 10 + 1) * 0.4],
    ["sqs", 1.2],
    ["eventbridge", 1],
    ["eventbridge: 200 KB messages", 4],
    ["event grid: 130 KiB messages", 1.8],
    ["google pub/sub: 20 KB messages", 20 * 0.073],
    ["google pub/sub: 100 B messages", 0.073],
    ["appsync", 4],
    ["kms", 3],
  ])("for %s is $%d per million", (target, dollars) => {
    expect(billOf(`app writes 10/s -> ${target}`)[0]?.monthlyCost).toBeCloseTo(dollars * millionsAtTenPerSecond, 2);
  });

  it("shows the size units and the date", () => {
    expect(billOf("app writes 10/s -> sns: 200 KB messages").map(formatCostLine)).toEqual([
      "26.28M messages × 4 size units × $0.50/million = $52.60 (AWS price, 2024-12)",
    ]);
  });

  it("uses the size units of a chosen price list, as an estimate", () => {
    const [line] = billOf("app writes 10/s -> google pub/sub: 20 KB messages", { list: "aws" });
    expect(line).toMatchObject({ quantity: expect.closeTo(millionsAtTenPerSecond), citation: { status: "estimate" } });
  });

  it("prefers the design's price to a product's", () => {
    const lines = billOf("app writes 10/s -> eventbridge", { own: { "topic-message": 2 } });
    expect(lines).toMatchObject([{ price: 2, citation: { status: "custom" } }]);
  });

  it.each([
    ["Standard_D4s_v3", 0.342],
    ["Standard_D2ds_v5", 0.178],
  ])("has East US prices for Azure PostgreSQL on %s", (machine, hourly) => {
    const lines = billOf(`users 10/s -> azure postgres (${machine}) with 1 TB disk`);
    expect(lines.map(({ price }) => price)).toEqual([hourly, 0.115]);
  });

  it.each([
    ["sqs", "AWS price, 2024-07"],
    ["gpt-4o", "vendor price, 2027-01"],
    ["redis (cache.m6g.large)", "AWS price, 2026-10"],
    ["redis (cache.m6i.large)", "AWS price, estimated"],
    ["aurora (db.r7i.large) with 1 TB disk", "AWS price, partly estimated"],
    ["api (m99i.large)", "AWS price, estimated"],
    ["aws iot core", "AWS price, estimated"],
    ["amazon keyspaces", "AWS price, estimated"],
    ["datadog", "big-cloud price for Datadog, estimated"],
    ["ses", "vendor price, estimated"],
    ["claude haiku", "vendor price, estimated"],
    ["r2", "Cloudflare price, 2027-01"],
    ["api x2 (8 vCPU, 32 GB RAM)", "big-cloud price, estimated"],
    ["photos (wasabi)", "big-cloud price for Wasabi, estimated"],
    ["twilio $5 per 1000 requests", "your price"],
  ])("marks %s as “%s”", (target, status) => {
    const lines = billOf(`app writes 10/s -> ${target}`);
    expect(lines).not.toEqual([]);
    expect(formatPriceStatus(lines)).toBe(status);
  });
});

describe("a model family", () => {
  const sketch = (model: string, facts = "") =>
    sketchFrom(`users 1/s -> ${model} (1000 input tokens, 100 output tokens${facts})`);
  const likelyOf = (model: string, facts = "") => likelyRanges(solvedStateOf(sketch(model, facts), {}));
  const costOf = (model: string) => Number(solve(sketch(model)).report.cost.monthlyTotal);

  it.each([
    ["claude haiku", "claude haiku 5.5", "claude haiku 4.5"],
    ["gemini flash", "gemini 1.5 flash", "gemini 3.5 flash"],
    ["opus", "claude opus 5.5", "claude opus 4.1"],
  ])("%s has a likely cost from %s to %s", (family, cheapest, costliest) => {
    const [low, high] = likelyOf(family).monthlyCost ?? [];
    expect(low).toBeLessThan(costOf(cheapest));
    expect(low).toBeGreaterThan(costOf(cheapest) / 2);
    expect(high).toBeGreaterThan(costOf(costliest));
  });

  it.each([
    ["claude haiku 4.5", ""],
    ["claude haiku", ", $1 per 1M input tokens, $5 per 1M output tokens"],
  ])("has a narrow range for %s%s", (model, facts) => {
    expect(likelyOf(model, facts).monthlyCost?.[0]).toBeGreaterThan(0.85 * costOf(model));
  });

  it("lists the version as a guess", () => {
    const guess = listGuesses(sketch("claude haiku"), null).find(({ label }) => label === "version Claude Haiku 4.5");
    expect(guess?.alternatives.map(({ values }) => values["model"])).toContain("Claude Haiku 5.5");
  });
});
