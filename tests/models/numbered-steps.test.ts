import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { edgeStepNumbers, numberedJourneyOf, numberedSteps } from "#src/core/appearance/numbered-steps.ts";
import { layoutSequence } from "#src/core/appearance/sequence/layout-sequence.ts";
import { routeScene, styledEdges } from "#src/core/appearance/styled-edges.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { traceSequence } from "#src/core/compile/trace-routing.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { numberJourney, numberStepsFrom } from "#src/core/editing/journeys/number-steps.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { updateGuesses } from "#src/core/inference/update-guesses.ts";
import { indexById, mapValues } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { hasSameStyles } from "#src/editor/canvas/edges/edge-routes.ts";
import { awsSketch } from "#tests/support/io/aws-sketch.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const edited = command(design, args);
  if (!edited.ok) throw new Error(JSON.stringify(edited.problem));
  return updateGuesses(design, edited.value);
}

const stepsOf = (design: Design) => numberedSteps(design, catalog, numberedJourneyOf(design)?.id ?? "");
const legendOf = (design: Design) => stepsOf(design).map(({ number, text }) => `${number} ${text}`);
const node = (id: string, kind: string, name: string) => ({ id, kind, name, guessed: {} });
const edge = (source: string, target: string, name?: string) => ({
  id: `to-${target}`,
  source,
  target,
  guessed: {},
  ...(name && { name }),
});

const sketch = inferTraffic({
  ...emptyDesign("Ticketing"),
  nodes: indexById([
    node("fans", "client", "Fans"),
    node("gateway", "api-gateway", "API gateway"),
    node("booking", "service", "Booking"),
    node("lock", "cache", "Seat lock"),
    node("stripe", "payment-provider", "Stripe"),
    node("orders", "relational-database", "Orders DB"),
  ]),
  edges: indexById([
    edge("fans", "gateway", "Buy"),
    edge("gateway", "booking"),
    edge("booking", "lock", "Hold seat"),
    edge("booking", "stripe", "Charge"),
    edge("booking", "orders", "Save order"),
  ]),
});
const numbered = edit(sketch, numberStepsFrom, { source: "fans" });

test("numbers a sketch without a rate, and skips the hop that only forwards", () => {
  expect(legendOf(numbered)).toEqual([
    "1 Fans → API gateway: Buy",
    "2 Booking → Seat lock: Hold seat",
    "3 Booking → Stripe: Charge",
    "4 Booking → Orders DB: Save order",
  ]);
  expect(edgeStepNumbers(numbered, catalog).get("to-stripe")).toBe("3");
  expect(hasTraffic(numbered)).toBe(false);
});

test("a later rate gives the same design as it would without numbers", () => {
  const rate = { source: "fans", ratePerSecond: 1000 };
  const rated = edit(numbered, setRate, rate);
  expect(legendOf(rated)).toEqual(legendOf(numbered));
  expect(edit(rated, numberJourney, undefined)).toEqual(edit(sketch, setRate, rate));
});

test("exactly one journey stays numbered if inference merges or splits reads and writes", () => {
  const flagsOf = ({ journeys }: Design) => [...journeys.values()].map((journey) => journey.numbered === true);
  const merged = updateGuesses(numbered, { ...numbered, edges: indexById([edge("fans", "booking")]) });
  expect(flagsOf(merged)).toEqual([true]);
  expect(flagsOf(updateGuesses(merged, { ...merged, edges: sketch.edges }))).toEqual([true, false]);
});

test("a move reuses the numbers", () => {
  const moved = { ...numbered, nodes: mapValues(numbered.nodes, (each) => ({ ...each, position: { x: 1, y: 2 } })) };
  expect(edgeStepNumbers(moved, catalog)).toBe(edgeStepNumbers(numbered, catalog));
});

test("async calls follow the response, with the route's labels", async () => {
  expect(legendOf(edit(await templateDesign("order-saga"), numberJourney, "order")).slice(-3)).toEqual([
    "10 Order service → Order events: Publish order event",
    "11 Order events → Email worker: Send confirmation",
    "12 Order events → Analytics worker: Record sale",
  ]);
});

test("two zones share their numbers, even if one makes an extra call", () => {
  const steps = stepsOf(edit(awsSketch(), numberStepsFrom, { source: "client" }));
  expect(steps[4]?.branch).toBeUndefined();
  expect(steps.slice(4).map(({ text, edges }) => [text.split(":")[0], edges.length])).toEqual([
    ["Application Load Balancer → Amazon EC2", 2],
    ["Amazon EC2 → ElastiCache", 2],
    ["Amazon EC2 → RDS primary", 2],
    ["Amazon EC2 → NAT gateway", 2],
    ["CloudFront → Amazon S3", 1],
    ["Amazon EC2 → CloudWatch", 1],
  ]);
});

function sequenceRowsOf(design: Design, journeyId = numberedJourneyOf(design)?.id ?? "") {
  const sequence = required(traceSequence(design, catalog, journeyId), "a sequence");
  return layoutSequence(design, sequence, { showMetrics: false, showAsyncCalls: true }).rows;
}

test("the sequence view skips a forwarding hop's number only while the diagram does", () => {
  const numbersIn = (design: Design) =>
    sequenceRowsOf(design, numberedJourneyOf(numbered)?.id).map(({ number }) => number);
  expect(numbersIn(numbered)).toEqual(["1", "2", "3", "4"]);
  const journeys = mapValues(numbered.journeys, ({ numbered: _, ...journey }) => journey);
  expect(numbersIn({ ...numbered, journeys })).toEqual(["1–2", "3", "4", "5"]);
});

test("the sequence view has the diagram's numbers for async calls and unequal zones", async () => {
  const designs = [
    edit(await templateDesign("order-saga"), numberJourney, "order"),
    edit(awsSketch(), numberStepsFrom, { source: "client" }),
  ];
  for (const design of designs) {
    const numbers = edgeStepNumbers(design, catalog);
    const rows = sequenceRowsOf(design).filter(({ call }) => numbers.has(call.edge));
    expect(rows.length).toBeGreaterThan(8);
    for (const { call, number } of rows) expect(numbers.get(call.edge)?.split(", ")).toContain(number.split("–")[0]);
  }
});

test("numbered connections leave their trunk", () => {
  const countPorts = (design: Design): number => {
    const routes = routeScene(
      sceneOf(design, () => false),
      catalog,
    );
    return new Set(["to-lock", "to-stripe", "to-orders"].map((id) => routes.get(id)?.points[0]?.y)).size;
  };
  expect([sketch, numbered].map(countPorts)).toEqual([1, 3]);
  expect(hasSameStyles(styledEdges(numbered, catalog), styledEdges(sketch, catalog))).toBe(false);
});
