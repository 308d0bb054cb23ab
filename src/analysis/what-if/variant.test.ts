import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { deployedBase, evaluateVariant, VariantBudget, variantOrProblems } from "./variant.ts";

/** An M/M/1 queue at 50% utilization, whose p99 latency is 20 ms × ln 100 = 92.1 ms. */
function baseOf(journey: object = {}, requirements: object = {}, api: object = {}) {
  const settings = { instances: 1, concurrency: 1, capacityPerSecond: 100, latencyMs: 10 };
  const file = {
    ...{ format: "plimsoll", version: 1, requirements },
    journeys: [{ id: "read", source: "client", ratePerSecond: 50, ...journey }],
    nodes: [
      { id: "client", kind: "client" },
      { id: "api", kind: "service", settings, ...api },
    ],
    edges: [{ source: "client", target: "api", settings: { networkMs: 0 } }],
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return { design: read.value, catalog };
}

const setting = (values: Record<string, number>) => ({ edits: [{ nodeSettings: { api: values } }] });
const p99 = (ms: number) => ({ latencyTargets: [{ percentile: 99, ms }] });

test("applies edits, then the base's effects, then the load", () => {
  const base = { ...baseOf(), whatIfEffects: [{ type: "down", target: "api", amount: 1 }] as const };
  expect(evaluateVariant(base, setting({ instances: 5 }), 2)?.loads()[1]?.demandUtilization).toBeCloseTo(0.25);
});

test("compiles an equal change once for all loads", () => {
  const base = baseOf();
  const [low, high] = [1, 2].map((load) => evaluateVariant(base, setting({ instances: 2 }), load));
  expect(high?.compiled).toBe(low?.compiled);
  expect([low, high].map((variant) => variant?.loads()[1]?.demandUtilization)).toEqual([0.25, 0.5]);
  expect(evaluateVariant(base, { ...setting({ instances: 2 }), isOneOff: true })?.compiled).not.toBe(low?.compiled);
  const other = { ...setting({ instances: 2 }), design: baseOf({ ratePerSecond: 20 }).design };
  expect(evaluateVariant(base, other)?.loads()[1]?.demandUtilization).toBeCloseTo(0.1);
});

test("auto-sizes a variant unless its base is deployed", () => {
  const base = baseOf({}, {}, { settings: { capacityPerSecond: 100 }, guessed: {} });
  const current = evaluateVariant(base);
  if (current === null) throw new Error("The design is invalid");
  const slower = setting({ capacityPerSecond: 5 });
  expect(evaluateVariant(base, slower)?.passes()).toBe(true);
  expect(evaluateVariant(deployedBase(current.analysis, catalog), slower)?.passes()).toBe(false);
});

test("rejects an invalid edit and an effect on a missing component", () => {
  expect(evaluateVariant(baseOf(), setting({ instances: -1 }))).toBeNull();
  expect(variantOrProblems({ ...baseOf(), whatIfEffects: [{ type: "down", target: "db" }] }, {}, 1).ok).toBe(false);
});

test.each([
  ["a loose latency SLO", p99(200), {}, true],
  ["a latency SLO that's barely met", p99(92.2), {}, true],
  ["a latency SLO that's barely missed", p99(92), {}, false],
  ["a tight latency SLO", p99(50), {}, false],
  ["an overload", { ratePerSecond: 150 }, {}, false],
  ["a loose availability SLO", { availabilityTarget: 0.9 }, {}, true],
  ["a tight availability SLO", { availabilityTarget: 0.999_999 }, {}, false],
  ["a large budget", {}, { monthlyBudget: 1e6 }, true],
  ["a small budget", {}, { monthlyBudget: 1 }, false],
])("agrees with the report's verdict for %s", (_, journey, requirements, expected) => {
  const variant = evaluateVariant(baseOf(journey, requirements));
  expect([variant?.passes(), variant?.report().verdict.passed]).toEqual([expected, expected]);
});

test("fails a variant with many errors and no SLO", () => {
  expect(evaluateVariant(baseOf(), { effects: [{ type: "errors", target: "api", amount: 0.2 }] })?.passes()).toBe(
    false,
  );
});

test("a budget rejects a charge that it doesn't cover", () => {
  const budget = new VariantBudget(1.5);
  expect([budget.take(), budget.isExhausted, budget.take(), budget.take(0.5)]).toEqual([true, true, false, true]);
});
