import * as fc from "fast-check";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { randomDesign } from "./random-designs.ts";

const defaultOptions = { load: 1, seed: 1, durationMs: 60_000, warmUpMs: "found" } as const;

function planFromFile(file: string, scenario: string | null) {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const planned = planSimulation(read.value, catalog, { ...defaultOptions, scenario });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  return planned.value;
}

const item = v.looseObject({ id: v.string(), kind: v.optional(v.string()), settings: v.optional(v.looseObject({})) });
const tables = v.looseObject({ nodes: v.array(item), edges: v.array(item), journeys: v.array(v.looseObject({})) });

const arrivals = [
  { pattern: "deterministic" },
  { pattern: "bursty", burstFactor: 3, burstShare: 0.25, meanBurstMs: 50 },
  { pattern: "daily", peakFactor: 2, periodMs: 1000 },
];

/** Settings and effects that apply only to the simulation. */
const simulationOnlySettings = fc.record({
  arrivals: fc.array(fc.constantFrom(undefined, ...arrivals), { minLength: 3, maxLength: 3 }),
  nodes: fc.record(
    {
      discipline: fc.constant("last-come"),
      shedAfterMs: fc.constantFrom(0, 50),
      healthCheckIntervalMs: fc.constantFrom(0, 5000),
      standbys: fc.constantFrom(0, 2),
      coalesceMisses: fc.boolean(),
    },
    { requiredKeys: [] },
  ),
  edges: fc.record({ cancelOnTimeout: fc.boolean(), retryBudget: fc.constantFrom(0, 0.1) }, { requiredKeys: [] }),
  effects: fc.array(
    fc.record(
      {
        type: fc.constantFrom("down", "slow", "errors", "cold", "traffic", "partition"),
        target: fc.nat(20),
        amount: fc.constantFrom(0, 1),
        atMs: fc.nat(50_000),
        forMs: fc.nat(20_000),
      },
      { requiredKeys: ["type", "target"] },
    ),
    { maxLength: 4 },
  ),
});

describe("simulation plan", () => {
  it("exists for any valid design, with tables that match the model and cache choices that match the hit ratios", async () => {
    await fc.assert(
      fc.property(randomDesign, ({ file }) => {
        const { plan, compiled } = planFromFile(file, null);
        const { model, behavior, timeline } = plan;
        expect(behavior.nodes.length).toBe(model.nodeIds.length);
        expect(behavior.edges.length).toBe(model.edgeIds.length);
        expect(behavior.journeys.length).toBe(model.journeyIds.length);
        expect(timeline).toEqual([]);
        for (const { source, target } of behavior.edges) {
          expect(model.nodeIds[source]).toBeDefined();
          expect(model.nodeIds[target]).toBeDefined();
        }
        for (const { program } of model.routines) {
          forEachStep(program, (step) => {
            if (step.op !== "choice" || step.cache === undefined) return;
            const { hitRatio } = compiled.resolved.nodes[step.cache] ?? {};
            expect(step.options.map(({ probability }) => probability)).toEqual([hitRatio, 1 - Number(hitRatio)]);
          });
        }
      }),
      { seed: 20261122, numRuns: bySize({ small: 50, full: 200 }) },
    );
  });

  it("accepts simulation-only settings without changing the analytic model", async () => {
    await fc.assert(
      fc.property(randomDesign, simulationOnlySettings, ({ file }, extra) => {
        const text = v.parse(tables, JSON.parse(file));
        const ids = [...text.nodes, ...text.edges].map(({ id }) => id);
        const design = {
          ...text,
          journeys: text.journeys.map((journey, index) =>
            "users" in journey || extra.arrivals[index] === undefined
              ? journey
              : { ...journey, arrivals: extra.arrivals[index] },
          ),
          nodes: text.nodes.map((node) => {
            const known = new Set(catalog.get(node.kind ?? "")?.form.map(({ name }) => name));
            // Don't set a queue discipline on types that batch, because they always use their own FIFO queue.
            const fitting = Object.entries(extra.nodes).filter(
              ([name]) => known.has(name) && !(name === "discipline" && known.has("batchSize")),
            );
            return { ...node, settings: { ...Object.fromEntries(fitting), ...node.settings } };
          }),
          edges: text.edges.map((edge) => ({ ...edge, settings: { ...edge.settings, ...extra.edges } })),
          scenarios: [
            {
              id: "s",
              effects: extra.effects.map(({ target, type, ...effect }) => {
                if (type === "traffic") return { ...effect, type };
                // Only a network partition can target an edge. Other effects target nodes.
                const candidates = type === "partition" ? ids : ids.slice(0, text.nodes.length);
                return { ...effect, type, target: candidates[target % candidates.length] };
              }),
            },
          ],
        };
        const { plan } = planFromFile(JSON.stringify(design), "s");
        const { model, behavior, timeline } = plan;
        const starts = timeline.map(({ startMs }) => startMs);
        expect(starts).toEqual([...starts].sort((first, second) => first - second));
        for (const effect of timeline) {
          if ("node" in effect) expect(model.nodeIds[effect.node]).toBeDefined();
          if ("edges" in effect) expect(effect.edges.every((edge) => edge in model.edgeIds)).toBe(true);
          expect(effect.endMs === null || effect.endMs >= effect.startMs).toBe(true);
          if (effect.type === "cold") {
            // Flushing a cache requires keys that the simulator can evict and fetch again.
            const cache = behavior.nodes[effect.node]?.cache;
            if (cache != null) expect(cache.content.keys).toBeGreaterThan(0);
          }
        }
        // Bursts are the only arrival pattern that the analytic model includes.
        const journeys = model.journeys.map(({ bursts: _, ...journey }) => journey);
        expect({ ...model, journeys }).toEqual(planFromFile(file, null).plan.model);
      }),
      { seed: 20261122, numRuns: bySize({ small: 25, full: 100 }) },
    );
  });
});
