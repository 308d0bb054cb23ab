import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import api from "#library/external-api/definition.ts";
import service from "#library/service/definition.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { analysisOf } from "#src/api/results.ts";
import { withCapacity } from "#src/core/component-api/deployment/varied-speed.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import { findHostedModels } from "#src/core/component-api/models/find-hosted-model.ts";
import table from "#src/core/component-api/models/hosted-models.json" with { type: "json" };
import { sketchFrom } from "#tests/support/sketches.ts";
import { client, type DesignText, reportAfter, reportOf } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const one = (kind: string, settings: object, ratePerSecond = 1): DesignText => ({
  nodes: [client, ["it", kind, settings]],
  edges: [["client", "it"]],
  ratePerSecond,
});
const hosted = (settings: object, rate = 1): DesignText => one("external-api", { model: "gpt-4o", ...settings }, rate);
const server = (settings: object, rate = 1): DesignText => one("service", { productId: "vllm", ...settings }, rate);
const costOf = (text: DesignText): number | null => reportOf(text).node("it").monthlyCost;
const millionCallsPerMonth = (730 * 3600) / 1e6;

describe("a hosted model", () => {
  it("is found by its own title", () => {
    const titles = table.speedClasses.flatMap(({ models }) => Object.keys(models));
    expect(titles.flatMap(findHostedModels).map(({ title }) => title)).toEqual(titles);
  });

  it.each([
    ["gpt-4o-mini-2024-07-18", "GPT-4o mini"],
    ["us.anthropic.claude-3-5-sonnet-20241022-v2:0", "Claude 3.5 Sonnet"],
    ["meta.llama3-1-8b-instruct-v1:0", "Llama 3.1 8B on Bedrock"],
    ["groq llama-3.1-70b-versatile", "Llama 3.3 70B on Groq"],
    ["gemini-2.0-flash-001", "Gemini 2.0 Flash"],
    ["deepseek-reasoner", "DeepSeek R1"],
    ["text-embedding-ada-002", "text-embedding-ada-002"],
    ["text-embedding-004", undefined],
    ["gpt-9", undefined],
    ["gpt-5 pro", undefined],
    ["gpt-4o realtime", undefined],
  ])("named %s is %s", (text, title) => expect(findHostedModels(text)[0]?.title).toBe(title));

  it("bills tokens at list prices, unless the user set a price", () => {
    expectNear(costOf(hosted({ inputTokens: 1000 })), millionCallsPerMonth * (1000 * 2.5 + 200 * 10));
    expectNear(costOf(hosted({ outputTokenPrice: 1 })), millionCallsPerMonth * (500 * 2.5 + 200));
    expectNear(costOf(hosted({ pricePerCall: 0.01 })), millionCallsPerMonth * 10_000);
    expectNear(costOf({ ...hosted({}), prices: { own: { "external-call": 7 } } }), millionCallsPerMonth * 7);
    expect(costOf(hosted({ model: "gpt-9" }))).toBeNull();
  });

  it("takes the time to first token plus the generation time", () => {
    expectNear(api.serving({ firstTokenMs: 300, outputTokens: 100, outputTokensPerSecond: 50 })?.latencyMs ?? 0, 2300);
  });

  it("rejects calls above the token quota, and the fix raises that quota", () => {
    const text = hosted({ tokensPerMinute: 700 * 60 * 10 }, 20);
    const { report, node } = reportOf(text);
    expectNear(node("it").rejectedPerSecond, 10, 1e-3);
    expect(node("it").limitingResource).toBe("Token quota");
    const fix = report.risks.find(({ rule }) => rule === "external.rate-limited")?.fix;
    expect(fix?.title).toContain("quota increase to 1,200,000 tokens per minute");
    expect(reportAfter(text, fix?.edit ?? {}).maxLoad).toBeGreaterThan(1);
  });
});

// Servers and their versions differ by 1.7× on one GPU (vLLM V0 and V1), so a roofline can't be expected to do better.
function expectWithinServerSpread(predicted: number, measured: number): void {
  expect(Math.max(predicted / measured, measured / predicted)).toBeLessThan(1.7);
}

describe("a model server", () => {
  // Output tokens/s in FP8, from NVIDIA's TensorRT-LLM 1.0 performance overview.
  it.each([
    ["Llama 8B", "H100", 128, 128, 28_312],
    ["Llama 8B", "H100", 1000, 1000, 15_220],
    ["Llama 8B", "H100", 20_000, 2000, 1351],
    ["Llama 70B", "2x H100", 2048, 128, 762],
    ["Llama 70B", "2x H100", 1000, 1000, 4205],
    ["Llama 405B", "8x H100", 1000, 1000, 2919],
    ["Llama 4 Scout", "4x H100", 1000, 1000, 12_129],
  ])("has the throughput of %s on %s at %s/%s tokens", (model, machine, inputTokens, outputTokens, measured) => {
    const { report } = reportOf(server({ model, machine, inputTokens, outputTokens, precision: "8-bit" }));
    expectWithinServerSpread((report.maxLoad ?? 0) * outputTokens, measured);
  });

  // Tokens/s, from johnmusgrave.com's vLLM sweep, and from llama.cpp in XiongjieDai/GPU-Benchmarks-on-LLM-Inference.
  it.each([
    ["Llama 8B", "A100", "16-bit", 75],
    ["Llama 7B", "A100 80GB", "16-bit", 73.83],
    ["Llama 70B", "A100 80GB", "4-bit", 25.68],
  ])("has the speed of one request to %s on %s", (model, machine, precision, measured) => {
    const serving = service.serving({ model, machine, precision, inputTokens: 1, outputTokens: 500 });
    expectWithinServerSpread(500_000 / (serving?.latencyMs ?? 0), measured);
  });

  it("slows down as its batch grows, in both solvers", () => {
    const text = server({}, 5);
    const { latencyMs = 0, contention = 0 } = service.serving({ productId: "vllm" }) ?? {};
    // If n requests each run 1 + α(n − 1) times slower, n is negative binomial, and the mean time is S / (1 − αλS).
    const expected = latencyMs / (1 - (contention * 5 * latencyMs) / 1000);
    expect(expected).toBeGreaterThan(1.5 * latencyMs);
    expectNear(reportOf(text).report.journeys[0]?.latencyMs.mean ?? 0, expected, 0.01);
    // Over 10,000 requests give a standard error of about 2%.
    expectNear(simulated(text, 3000).journey().latencyMs.mean.value, expected, 0.06);
  });

  it("loses half of its throughput if its service time doubles", () => {
    const settings = { productId: "vllm" };
    const slowed = withCapacity(service, settings, Number(service.resolve(settings)["capacityPerSecond"]) / 2);
    expectNear(reportOf(server(slowed)).report.maxLoad, (reportOf(server({})).report.maxLoad ?? 0) / 2, 1e-3);
  });

  it("names and bills the assumed GPU machine", () => {
    const node = reportOf(server({})).node("it");
    expect(node).toMatchObject({ assumedMachine: "g6e.xlarge", limitingResource: "GPU" });
    expectNear(node.monthlyCost, 1.861 * 730);
  });
});

it("a model uses any speed that the user set", async () => {
  const amount = fc.integer({ min: 1, max: 100_000 });
  const keys = fc.constantFrom("latencyMs", "capacityPerSecond", "concurrency");
  await fc.assert(
    fc.property(fc.constantFrom(api, service), keys, amount, amount, (kind, key, value, outputTokens) => {
      expectNear(Number(kind.resolve({ model: "Llama 8B", outputTokens, [key]: value })[key]), value);
    }),
  );
});

it.each([
  ["groq (llama 70B, 50 output tokens)", "external-api", { model: "Llama 3.3 70B on Groq", outputTokens: 50 }],
  ["tgi (mistral 7B, awq, A10G)", "service", { model: "mistral 7B", precision: "4-bit", machine: "g5.xlarge" }],
  ["llama 3 8B on vllm", "service", { model: "Llama 3 8B", productId: "vllm" }],
  ["llama 70B (8x H100)", "service", { model: "Llama 70B", machine: "p5.48xlarge" }],
])("%s is a model whose input tokens are a listed guess", (text, kind, settings) => {
  const design = sketchFrom(`users 1/s -> ${text}`);
  expect([...design.nodes.values()].find((node) => node.kind === kind)).toMatchObject({ settings });
  expect(listGuesses(design, null).find(({ type }) => type === "tokens")?.label).toContain("500 input");
});

it("doesn't auto-size a model that doesn't fit its GPU", () => {
  const { nodes } = analysisOf(sketchFrom("users 2/s -> vllm (llama 70B, L4)"));
  expect(nodes.at(-1)).toMatchObject({ instances: 1, instancesNeeded: null });
});

it("shows the solved capacity of a model server", () => {
  const shown = displayedSettings(service, { productId: "vllm" })["capacityPerSecond"];
  expectNear(reportOf(server({})).node("it").capacityPerSecond, Number(shown), 0.005);
});
