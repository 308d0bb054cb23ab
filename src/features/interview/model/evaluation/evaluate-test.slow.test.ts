import { describe, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import type { Test } from "../questions/question.ts";
import { analyzeForEvaluation } from "./analyzed-design.ts";
import { applySpec } from "./apply-spec.ts";
import { evaluateTest } from "./evaluate-test.ts";

function designFromText(text: string): Design {
  const read = openText("board.line.txt", text);
  if (read?.ok !== true) throw new Error(JSON.stringify(read));
  return read.value;
}

function meets(condition: Test, text: string): boolean | null {
  const design = designFromText(text);
  const facts = analyzeForEvaluation(design, [...design.journeys.keys()]);
  if (facts === null) throw new Error("The design has no traffic");
  return evaluateTest(condition, facts).holds;
}

/** ID of the only journey in a design that is built from text syntax. */
const journey = [...designFromText("web 100/s -> api").journeys.keys()][0] ?? "";

/** Each row has a condition, a design that meets it, and a similar design that doesn't. */
const pairs: readonly (readonly [label: string, condition: Test, passing: string, failing: string])[] = [
  [
    "a journey metric",
    { type: "figure", figure: "answered", journey, atLeast: 0.99 },
    "web 100/s -> api x4",
    "web 100k/s -> api x1",
  ],
  [
    "a limit on sync visits",
    { type: "figure", figure: "visits", journey, parts: ["*store"], atMost: 0.5 },
    "web 100/s -> api -> redis",
    "web 100/s -> api -> postgres",
  ],
  [
    "a metric during an outage",
    {
      type: "figure",
      figure: "answered",
      journey,
      atLeast: 0.99,
      when: [{ type: "down", parts: ["payment-provider"] }],
    },
    "web reads 50/s -> api; api ~> queue -> worker -> stripe",
    "web reads 50/s -> api -> stripe",
  ],
  [
    "a required component",
    { type: "has", parts: ["*broker"] },
    "web 100/s -> api -> queue",
    "web 100/s -> api -> postgres",
  ],
  [
    "a component called asynchronously",
    { type: "has", parts: ["worker"], journey, reached: "later" },
    "web 100/s -> api -> queue -> worker",
    "web 100/s -> api -> worker",
  ],
  [
    "a component called synchronously",
    { type: "has", parts: ["*store"], journey, reached: "waited-for" },
    "web 100/s -> api -> postgres",
    "web 100/s -> api -> queue -> worker -> postgres",
  ],
  [
    "a maximum component count",
    { type: "has", parts: ["any"], atMost: 1 },
    "web 100/s -> api",
    "web 100/s -> api -> postgres",
  ],
  [
    "the failure of one instance",
    { type: "loss", extent: "one", parts: ["service"], journey, atWorst: "fine" },
    "web 100/s -> lb -> api x3",
    "web 100/s -> lb -> api x1",
  ],
  [
    "the failure of a whole component",
    { type: "loss", extent: "whole", parts: ["worker"], journey, atWorst: "degraded" },
    "web 100/s -> api; api ~> queue -> worker",
    "web 100/s -> worker",
  ],
  [
    "replicas that share the reads",
    { type: "setting", parts: ["@database"], setting: "readFrom", is: "replicas" },
    "web 100/s -> api -> postgres (replicasPerShard: 1, readFrom: both)",
    "web 100/s -> api -> postgres (replicasPerShard: 1, readFrom: primary)",
  ],
  [
    "a setting",
    { type: "setting", parts: ["service"], setting: "instances", is: 3 },
    "web 100/s -> api x3",
    "web 100/s -> api x2",
  ],
  [
    "the absence of a finding",
    { type: "finding", none: ["structure.exposed-data-store"] },
    "web 100/s -> api -> postgres",
    "web 100/s -> postgres",
  ],
  [
    "any of several conditions",
    {
      type: "any",
      of: [
        { type: "has", parts: ["queue"] },
        { type: "has", parts: ["stream"] },
      ],
    },
    "web 100/s -> api -> kafka",
    "web 100/s -> api -> redis",
  ],
];

describe.each(pairs)("evaluateTest with %s", (_, condition, passing, failing) => {
  test("passes for one design and fails for a similar one", () => {
    expect([meets(condition, passing), meets(condition, failing)]).toEqual([true, false]);
  });
});

test("an outage condition fails if the design is already overloaded", () => {
  const outage = { type: "loss", extent: "one", parts: ["any"], journey, atWorst: "degraded" } as const;
  expect(meets(outage, "web 100k/s -> lb -> api x3")).toBe(false);
});

test("a condition isn't evaluated until its journeys exist and reach a component", () => {
  const noFinding = { type: "finding", none: ["structure.exposed-data-store"] } as const;
  expect(meets(noFinding, "web 100/s")).toBeNull();
  expect(meets({ type: "figure", figure: "monthlyCost", atMost: 1000 }, "web 100/s")).toBeNull();
  expect(meets({ type: "figure", figure: "p99Ms", journey: "gone", atMost: 100 }, "web 100/s -> api")).toBeNull();
});

test("request rates set by the candidate don't affect the verdict", () => {
  const spec = designFromText("web 5000/s");
  const condition = { type: "figure", figure: "answered", journey, atLeast: 0.99 } as const;
  const verdicts = ["web 1/s -> api x1", "web 90k/s -> api x1"].map((text) => {
    const facts = analyzeForEvaluation(applySpec(designFromText(text), spec), [journey]);
    return facts === null ? null : evaluateTest(condition, facts);
  });
  expect(verdicts[0]).toEqual(verdicts[1]);
  expect(verdicts[0]?.holds).toBe(false);
});

test("shard and replica settings meet the same conditions as drawn shards and replicas", () => {
  const [plain, sharded] = ["postgres", "postgres (4 shards) with 2 read replicas"].map(
    (database) => `web 100/s -> api x2 -> ${database}`,
  );
  const conditions: readonly Test[] = [
    { type: "has", parts: ["shard"], atLeast: 4 },
    { type: "has", parts: ["shard-router"] },
    { type: "has", parts: ["read-replica"], atLeast: 2 },
    { type: "loss", extent: "whole", parts: ["shard"], journey, atWorst: "degraded" },
    { type: "loss", extent: "one", parts: ["read-replica"], journey, atWorst: "fine" },
  ];
  for (const condition of conditions)
    expect([meets(condition, sharded ?? ""), meets(condition, plain ?? "")], condition.type).toEqual([true, false]);
  expect(meets({ type: "has", parts: ["shard"], atLeast: 5 }, sharded ?? "")).toBe(false);
});
