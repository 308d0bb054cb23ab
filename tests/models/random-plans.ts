import * as fc from "fast-check";
import * as v from "valibot";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { SimulationPlan, TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { randomDesign } from "./random-designs.ts";

const item = v.looseObject({ kind: v.optional(v.string()), settings: v.optional(v.looseObject({})) });
const journey = v.looseObject({ ratePerSecond: v.optional(v.number()) });
const tables = v.looseObject({ nodes: v.array(item), edges: v.array(item), journeys: v.array(journey) });

/** Settings whose effects vary over time. */
const simulationOnlySettings = fc.record({
  nodes: fc.record(
    {
      discipline: fc.constantFrom("last-come", "priority"),
      shedAfterMs: fc.constantFrom(0, 5, 50),
      healthCheckIntervalMs: fc.constantFrom(0, 50),
      standbys: fc.constantFrom(0, 2),
      visibilityTimeoutMs: fc.constantFrom(20, 500),
      maxReceives: fc.constantFrom(1, 3),
      coalesceMisses: fc.boolean(),
    },
    { requiredKeys: [] },
  ),
  edges: fc.record(
    {
      cancelOnTimeout: fc.boolean(),
      retryBudget: fc.constantFrom(0, 0.1),
      timeoutMs: fc.constantFrom(2, 20),
      retries: fc.constantFrom(1, 2),
      backoffMs: fc.constantFrom(0, 5),
      hedgeAfterMs: fc.constantFrom(1, 10),
    },
    { requiredKeys: [] },
  ),
});

interface GeneratedEffect {
  readonly type: TimedEffect["type"];
  readonly index: number;
  readonly amount: number;
  readonly startMs: number;
  readonly lengthMs: number;
}

const effects: fc.Arbitrary<readonly GeneratedEffect[]> = fc.array(
  fc.record({
    type: fc.constantFrom<TimedEffect["type"][]>(
      "down",
      "down",
      "slow",
      "errors",
      "cold",
      "traffic",
      "partition",
      "release",
      "scale",
    ),
    index: fc.nat(30),
    amount: fc.constantFrom(0.3, 1, 2),
    startMs: fc.constantFrom(0, 100, 101.5, 400, 700, 1000),
    lengthMs: fc.constantFrom(1, 50, 300, 700),
  }),
  { maxLength: 8 },
);

function toTimedEffect({ type, index, amount, startMs, lengthMs }: GeneratedEffect, plan: SimulationPlan): TimedEffect {
  const time = { startMs, endMs: startMs + lengthMs };
  const node = index % plan.model.nodeIds.length;
  switch (type) {
    case "down":
      return { ...time, type, node, instances: amount < 1 ? null : amount };
    case "slow":
      return { ...time, type, node, factor: 3 * amount };
    case "errors":
      return { ...time, type, node, ratio: Math.min(1, amount) };
    case "cold":
      return { ...time, type, node };
    case "release":
    case "scale": {
      const station = plan.model.stations.find((candidate) => candidate.node === node && candidate.edge === null);
      const fits = (type === "release" ? station : station?.autoscaling) !== undefined;
      return fits ? { ...time, type, node, instances: Math.ceil(amount * amount) } : { ...time, type: "cold", node };
    }
    case "traffic":
      return { ...time, type, journey: null, factor: amount < 1 ? 0 : amount };
    case "partition":
      return { ...time, type, edges: [index % plan.model.edgeIds.length] };
  }
}

function planFor(
  file: string,
  extra: { readonly nodes: object; readonly edges: object },
  generated: readonly GeneratedEffect[],
) {
  const design = v.parse(tables, JSON.parse(file));
  for (const node of design.nodes) {
    const known = new Set((catalog.get(node.kind ?? "")?.form ?? []).map(({ name }) => name));
    const fitting = Object.entries(extra.nodes).filter(([name]) => known.has(name));
    node.settings = { ...node.settings, ...Object.fromEntries(fitting) };
  }
  const guarded = design.edges.at(-1);
  if (guarded !== undefined) guarded.settings = { ...guarded.settings, ...extra.edges };
  for (const journey of design.journeys) if ((journey.ratePerSecond ?? 0) > 200) journey.ratePerSecond = 200;
  for (const [index, journey] of design.journeys.entries()) journey["priority"] = ["low", "high", "normal"][index];
  const read = readDesignFile(JSON.stringify(design), kindDirectory);
  if (!read.ok) return null;
  const options = { load: 1, seed: 7, durationMs: 1000, warmUpMs: 0, scenario: null, mayEmptyCaches: true };
  const planned = planSimulation(read.value, catalog, { ...options, intervalMs: 100_000 });
  if (!planned.ok) return null;
  const { plan } = planned.value;
  return { ...plan, tracedRequests: 20, timeline: generated.map((effect) => toTimedEffect(effect, plan)) };
}

/**
 * Generates a simulation plan for a random design with random timed effects, or null if the design can't be simulated.
 */
export const randomPlan: fc.Arbitrary<SimulationPlan | null> = fc
  .tuple(randomDesign, simulationOnlySettings, effects)
  .map(([{ file }, extra, generated]) => planFor(file, extra, generated));
