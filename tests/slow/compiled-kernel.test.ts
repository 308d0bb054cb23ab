import * as fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import {
  CompiledRun,
  createKernelRunFactory,
  createWasmRunFactory,
} from "#src/core/engine/simulation/compiled-kernel.ts";
import { type KernelRun, ScriptRun } from "#src/core/engine/simulation/kernel-run.ts";
import { serializeEffect, writePlan } from "#src/core/engine/simulation/write-plan.ts";
import { compileKernel } from "../../scripts/lib/compile-kernel.mjs";
import { client, designOf } from "../models/design-reports.ts";
import { randomPlan } from "../models/random-plans.ts";
import { bySize } from "../support/sample-size.ts";

const designs = bySize({ small: 20, full: 1500 });
const maxEvents = bySize({ small: 4000, full: 30_000 });

const checkedKernel = new WebAssembly.Module(await compileKernel({ isChecked: true }));
/** Creates simulation runs on the WebAssembly build with assertions, using as few memory instances as possible. */
const checked = createWasmRunFactory(checkedKernel);

/** Returns all outputs of a run, captured before and after an injected slowdown. */
function collectOutputs(run: KernelRun): readonly unknown[] {
  run.advance(700, maxEvents);
  const early = [run.timeSeries(), run.timeMs, run.events, run.inFlight, run.visits];
  run.startMeasuring();
  const slow = { type: "slow", node: 0, factor: 2, startMs: 0, endMs: null } as const;
  run.disturb(serializeEffect(slow));
  run.advance(1000, maxEvents);
  run.recover(serializeEffect(slow));
  run.advance(1500, maxEvents);
  return [...early, run.record()];
}

const samplePlan = await drawPlan();

describe("the WebAssembly simulator kernel", () => {
  it("is the default if WebAssembly is available", () => {
    expect(createKernelRunFactory()(writePlan(samplePlan, 0))).toBeInstanceOf(CompiledRun);
  });

  it("matches the JavaScript kernel bit for bit and passes its bounds checks", async () => {
    let runCount = 0;
    await fc.assert(
      fc.property(randomPlan, (generated) => {
        if (generated === null) return;
        runCount++;
        const serialized = writePlan(generated, runCount);
        const expected = collectOutputs(new ScriptRun(serialized));
        expect(collectOutputs(createKernelRunFactory()(serialized))).toEqual(expected);
        expect(collectOutputs(checked(serialized))).toEqual(expected);
      }),
      { numRuns: designs, seed: Number(process.env.PLIMSOLL_SEED ?? 20_261_222), endOnFailure: true },
    );
    expect(runCount).toBeGreaterThan(0.5 * designs);
  });

  it("matches the JavaScript kernel bit for bit for every service time distribution and a pacing rate limit", () => {
    const distributions = [
      "log-normal",
      "uniform",
      { pareto: { mostMs: 50 } },
      { percentiles: { 50: 1, 95: 3, 99: 9 } },
    ];
    const design = designOf({
      nodes: [
        client,
        ["limit", "rate-limiter", { limiterPolicy: "nginx", rateLimitPerSecond: 100, burst: 3 }],
        ["api", "service"],
        ...distributions.map(
          (serviceTimeDistribution, index) => [`s${index}`, "service", { serviceTimeDistribution }] as const,
        ),
      ],
      edges: [["client", "limit"], ["limit", "api"], ...distributions.map((_, index) => ["api", `s${index}`] as const)],
    });
    const planned = planSimulation(design, catalog, {
      load: 1,
      seed: 1,
      durationMs: 2000,
      warmUpMs: 0,
      scenario: null,
    });
    if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
    const serialized = writePlan(planned.value.plan, 0);
    const expected = collectOutputs(new ScriptRun(serialized));
    expect(collectOutputs(createKernelRunFactory()(serialized))).toEqual(expected);
    expect(collectOutputs(checked(serialized))).toEqual(expected);
  });

  it("isolates runs that share a memory", () => {
    const start = createKernelRunFactory();
    const serialized = Array.from({ length: 40 }, (_, replication) => writePlan(samplePlan, replication));
    const runs = serialized.map(start);
    for (let timeMs = 100; timeMs <= 700; timeMs += 100) for (const run of runs) run.advance(timeMs, maxEvents);
    const expectedRecords = serialized.map((row) => {
      const run = new ScriptRun(row);
      for (let timeMs = 100; timeMs <= 700; timeMs += 100) run.advance(timeMs, maxEvents);
      return run.record();
    });
    expect(runs.map((run) => run.record())).toEqual(expectedRecords);
    expect(expectedRecords[1]).not.toEqual(expectedRecords[0]);
  });

  it.each([
    new RangeError("WebAssembly.Memory(): could not allocate memory"),
    new WebAssembly.RuntimeError("out of memory"),
    // Firefox throws a plain string.
    "out of memory",
  ])("falls back to JavaScript if memory allocation fails: %s", (thrown) => {
    class OutOfMemoryInstance {
      constructor() {
        throw thrown;
      }
    }
    vi.stubGlobal("WebAssembly", { Module: WebAssembly.Module, Instance: OutOfMemoryInstance });
    expect(createKernelRunFactory()(writePlan(samplePlan, 0))).toBeInstanceOf(ScriptRun);
    vi.unstubAllGlobals();
  });

  it("throws the kernel's original error message", () => {
    const serialized = writePlan(samplePlan, 0);
    expect(() => checked(serialized.slice(0, 100))).toThrow("Read index out of bounds");
    // A negative rate schedules the next request in the past.
    expect(() => createKernelRunFactory()(writePlan({ ...samplePlan, load: -1 }, 0))).toThrow("not in the past");
  });
});

async function drawPlan() {
  const [generated] = await fc.sample(
    randomPlan.filter((candidate) => candidate !== null && candidate.timeline.length === 0),
    { seed: 1, numRuns: 1 },
  );
  if (generated === undefined || generated === null) throw new Error("Failed to generate a plan");
  return generated;
}
