import { expect, test } from "vitest";
import type { ScalingPlan, ScalingStep } from "#src/core/planning/scaling/scaling-plan.ts";
import type { RemedyType } from "#src/core/remedies/remedy.ts";
import { designWith } from "#tests/support/editor/session.ts";
import { compareAnswer } from "./compare-growth-plan.ts";

const sketch = designWith("api", "db");
const design = { ...sketch, nodes: new Map([...sketch.nodes].map(([id, node]) => [id, { ...node, name: id }])) };

const step = (fromLoad: number, ...types: readonly RemedyType[]): ScalingStep => ({
  fromLoad,
  toLoad: 10,
  design,
  neededInDays: null,
  bottleneck: null,
  change: {
    type: types.length === 0 ? "instances" : "architecture",
    moves: types.map((type) => ({
      type,
      node: "db",
      title: type,
      neededAtLoad: fromLoad,
      tradeOff: "",
      assumptions: [],
    })),
  },
  sizes: [],
  monthlyCost: null,
  startingMonthlyCost: null,
  p99Ms: null,
  runnerUp: null,
  ruledOut: [{ type: "cache", node: "db", reason: "A cache would return stale data." }],
});
const plan: ScalingPlan = {
  load: 10,
  headroom: 0.3,
  steps: [step(1), step(2, "larger-machine"), step(6, "shards")],
  stop: null,
  notes: [],
  evaluations: 0,
};

test("an answer's techniques are matched with the plan's steps and the changes that it rules out", () => {
  expect(compareAnswer(plan, { text: "Add Redis and a CDN, then partition by user", bottleneck: "db" })).toEqual([
    { agrees: true, text: "You named db, which the plan also changes first, at 2×." },
    { agrees: false, text: "You don't mention a larger machine, which the plan uses in step 2." },
    { agrees: true, text: "You mention sharding, which the plan uses in step 3." },
    { agrees: false, text: "You mention a cache. A cache would return stale data." },
    { agrees: false, text: "You mention a CDN. The plan reaches 10× without that change." },
  ]);
});

test("an answer that was given aloud isn't faulted for missing techniques", () => {
  expect(compareAnswer(plan, { text: " ", bottleneck: "api" })).toEqual([
    { agrees: false, text: "You named api. The plan changes db first, at 2×." },
  ]);
  expect(compareAnswer(plan, { text: "", bottleneck: "" })).toEqual([]);
});
