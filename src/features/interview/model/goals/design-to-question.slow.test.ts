import { expect, test } from "vitest";
import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { drawOn } from "#tests/support/interview/confirm.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { evaluateDesign } from "../evaluation/evaluate-design.ts";
import type { Question } from "../questions/question.ts";
import { loadReferenceDesign, loadSpec } from "../questions/question-designs.ts";
import { readQuestion } from "../reading/read-question.ts";
import { takeHomeCopy } from "../room/disclosed-question.ts";
import { designToQuestion } from "./design-to-question.ts";

function toQuestion(design: Design): Question {
  const file = designToQuestion({ design, goals: [] });
  const read = file.ok ? readQuestion(file.value.text) : file;
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const totalRate = (design: Design): number =>
  sumBy([...design.journeys.values()], (journey) => journeyRatePerSecond(design, journey));

const open = (id: string): Design => realisticDesigns.find((one) => one.id === id)?.open() ?? emptyDesign(id);

test.each(["first-sketch", "storefront-pods", "video-doorbell"])(
  "%s passes the question that it becomes",
  async (id) => {
    const question = toQuestion(open(id));
    const request = { question, design: await loadReferenceDesign(question), spec: await loadSpec(question) };
    const unmet = evaluateDesign(request).conditions.filter(({ result }) => result.holds !== true);
    expect(unmet.map((condition) => condition.id)).toEqual([]);
    expect(question.entities?.length).toBeGreaterThan(0);
  },
);

test("facts and data come from the journeys, and the candidate's copy names no component", () => {
  const question = toQuestion(open("food"));
  expect(question.facts.load?.says).toMatch(/216,000\srequests for “Checkout”/);
  expect(question.facts.latency?.says).toMatch(/Checkout: p99 within 1.5\ss/);
  expect(question.facts.scope?.says).toContain(
    "“Track order” must read records from “Checkout” and “Courier location”.",
  );
  // Nothing writes to this design's search index, and one of its databases has no replica.
  expect(question.reference?.misses).toEqual(["no-loose-ends", "any-one-journey", "any-one-checkout"]);
  expect(JSON.stringify(takeHomeCopy(question))).not.toMatch(/redis|postgres|kafka|"route"/i);
});

test("the design's own flaws are listed, and a design without traffic is rejected", () => {
  const draw = (text: string): Design => drawOn(emptyDesign("Shop"), text);
  expect(toQuestion(draw("users 100/s -> postgres")).reference?.misses).toContain("inside");
  expect(designToQuestion({ design: draw("api -> postgres"), goals: [] }).ok).toBe(false);
});

test("an unnamed design asks for a system, and data that is only written must be stored", () => {
  const { asks, entities } = toQuestion(
    drawOn(emptyDesign("Untitled design"), "journey Log: writes 5/s { users -> api -> postgres }"),
  );
  expect(asks).toBe("Design a system. It must support “Log”.");
  expect(entities).toMatchObject([{ writtenBy: ["log"], readBy: [] }]);
});

test("a question has no notes, views, proposals, or former names, and its goals follow a renamed journey", () => {
  const drawn = drawOn(emptyDesign("Shop"), "journey Falcon: writes 5/s { osprey app -> api -> postgres }");
  const design: Design = {
    ...drawn,
    journeys: mapRecords(drawn.journeys, (journey) => ({ ...journey, name: "Checkout" })),
    nodes: mapRecords(drawn.nodes, (node) => ({
      ...node,
      name: (node.name ?? "").replace("Osprey", "Mobile"),
      reason: "Kestrel",
    })),
    annotations: new Map([["note", { id: "note", type: "note", text: "Heron", position: { x: 0, y: 0 } }]]),
    scenarios: new Map([["scenario", { id: "scenario", name: "Plover", effects: [] }]]),
    views: new Map([["view", { id: "view", name: "Egret", members: ["api"] }]]),
    proposals: new Map([["proposal", { id: "proposal", name: "Condor", change: {} }]]),
  };
  const file = designToQuestion({ design, goals: [{ type: "survives", journey: "falcon" }] });
  const text = file.ok ? file.value.text : expect.fail(file.problem);
  expect(text).not.toMatch(/falcon|osprey|kestrel|heron|plover|egret|condor/i);
  expect(JSON.parse(text).expects[0]).toMatchObject({
    says: "“Checkout” has no single point of failure",
    test: { journey: "checkout" },
  });
});

test.each([
  ["uses an entity", "orders db holds Order\njourney Buy: writes Order 9/s { app -> api -> orders db }"],
  [
    "has a rate for one service",
    "app 8k/s -> gateway -> cart service, order service\napp writes 40/s to order service",
  ],
])("a design becomes a valid question without its solution if a journey %s", async (_, text) => {
  const question = toQuestion(sketchFrom(text));
  const spec = await loadSpec(question);
  expect(totalRate(spec)).toBe(totalRate(sketchFrom(text)));
  expect(JSON.stringify(takeHomeCopy(question))).not.toMatch(/order/i);
});

test("a journey with an arrival trace keeps it in a question", async () => {
  const drawn = sketchFrom("journey Buy: writes 9/s { app -> api -> postgres }");
  const arrivals = { pattern: "trace", timesMs: [0, 100], periodMs: 1000 } as const;
  const journeys = mapRecords(drawn.journeys, ({ ratePerSecond: _, ...journey }) => ({ ...journey, arrivals }));
  const spec = await loadSpec(toQuestion({ ...drawn, journeys }));
  expect(spec.journeys.get("buy")?.arrivals).toEqual(arrivals);
});
