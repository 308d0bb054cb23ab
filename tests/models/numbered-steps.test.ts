import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { drawnSteps, edgeStepNumbers, withStoredSteps } from "#src/analysis/appearance/drawn-steps.ts";
import { liveText } from "#src/analysis/appearance/live-tables.ts";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import {
  appendStep,
  clearSteps,
  copySteps,
  moveStep,
  setEdgeSteps,
  skipStep,
} from "#src/analysis/editing/journeys/number-steps.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import { setEdgeSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { formats } from "#src/io/formats/formats.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { awsSketch } from "#tests/support/io/aws-sketch.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { awsStore } from "#tests/support/realistic/realistic-designs.ts";

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const edited = command(design, args);
  if (!edited.ok) throw new Error(JSON.stringify(edited.problem));
  return finishEdit(design, edited.value);
}

const legendOf = (design: Design, of = "") => liveText(design, catalog, { shows: "steps", of })?.split("\n") ?? [];
const numbersOf = (design: Design) => Object.fromEntries(edgeStepNumbers(design, catalog));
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
const numbered = edit(sketch, copySteps, { source: "fans" });

test("numbers a sketch without adding a journey, and skips the hop that only forwards", () => {
  expect(legendOf(numbered)).toEqual([
    "**Steps**",
    "1. Fans → API gateway: Buy",
    "2. Booking → Seat lock: Hold seat",
    "3. Booking → Stripe: Charge",
    "4. Booking → Orders DB: Save order",
  ]);
  expect(edit(numbered, clearSteps, null)).toEqual(sketch);
});

test("skipping closes the gap, unless another connection shares the number", () => {
  const skip = (design: Design) => numbersOf(edit(design, skipStep, { id: "to-lock" }));
  expect(skip(numbered)).toEqual({ "to-gateway": "1", "to-stripe": "2", "to-orders": "3" });
  const shared = edit(numbered, setEdgeSteps, { id: "to-booking", steps: [2] });
  expect(skip(shared)).toEqual({ "to-gateway": "1", "to-booking": "2", "to-stripe": "3", "to-orders": "4" });
});

test("a new step goes last, and swaps places with its neighbor", () => {
  const appended = edit(numbered, appendStep, { id: "to-booking" });
  expect(edit(appended, moveStep, { id: "to-booking", by: 1 })).toEqual(appended);
  const moved = edit(appended, moveStep, { id: "to-booking", by: -1 });
  expect(numbersOf(moved)).toMatchObject({ "to-booking": "4", "to-orders": "5" });
});

test.each([0, -1.5, Number.NaN])("rejects the step number %d", (number) => {
  expect(setEdgeSteps(numbered, { id: "to-lock", steps: [number] }).ok).toBe(false);
});

test("changing a name, type, rate, or setting renumbers nothing", async () => {
  const nodeIds = fc.constantFrom(...sketch.nodes.keys());
  const nodeFields = fc.oneof(
    fc.record({ name: fc.constantFrom("Cart (Redis)", "Kafka", "CDN", "Read replica", "Admins") }),
    fc.record({ kind: fc.constantFrom("cache", "queue", "client", "undecided", "load-balancer", "service") }),
  );
  const settings = fc.constantFrom(["calls", 0], ["mode", "asynchronous"], ["condition", "write"], ["order", 3]);
  const edits = fc.oneof(
    fc.tuple(nodeIds, nodeFields).map(([id, fields]) => (design: Design) => {
      const changed = { ...required(design.nodes.get(id), id), settings: {}, guessed: {}, ...fields };
      return finishEdit(design, { ...design, nodes: put(design.nodes, changed) });
    }),
    fc.nat(5000).map((ratePerSecond) => (design: Design) => edit(design, setRate, { source: "fans", ratePerSecond })),
    fc.tuple(fc.constantFrom(...sketch.edges.keys()), settings).map(([id, [key, value]]) => (design: Design) => {
      const edited = setEdgeSetting(design, { id, key, value });
      return edited.ok ? finishEdit(design, edited.value) : design;
    }),
  );
  await fc.assert(
    fc.property(fc.array(edits, { minLength: 1, maxLength: 5 }), (changes) => {
      expect(numbersOf(changes.reduce((design, change) => change(design), numbered))).toEqual(numbersOf(numbered));
    }),
    { numRuns: 40 },
  );
});

test.each([
  ["Seat lock", "Cart"],
  ["(cache)", "(Redis)"],
  ["Fans", "Fans 100/s"],
  ["Charge", "Pay"],
])("numbers survive changing %s to %s in the text pane", (before, after) => {
  const { design } = editText(numbered, showText(numbered).text.replace(before, after));
  expect(design).not.toBe(numbered);
  expect(numbersOf(design)).toEqual(numbersOf(numbered));
});

test.each(["mmd", "dsl", "drawio", "excalidraw", "line.txt"])("numbers survive an export as %s", async (extension) => {
  const design = edit(numbered, setEdgeSteps, { id: "to-booking", steps: [2, 5] });
  const format = formats.find((each) => each.extension === extension);
  const text =
    (format ? await format.write({ design, report: null, embedDesign: true }) : writeTextSyntax(design)) ?? "";
  expect(text).toContain("2, 5");
  const read = openFile(`a.${extension}`, new TextEncoder().encode(text), kindDirectory);
  expect(read.ok && legendOf(read.value)).toEqual(legendOf(design));
});

function withNumberedJourney(ratePerSecond: number): Design {
  const rated = edit(sketch, setRate, { source: "fans", ratePerSecond });
  const writes = required([...rated.journeys.values()].at(-1), "a journey");
  return { ...rated, journeys: put(rated.journeys, { ...writes, numbered: true }) };
}

test.each([0, 100])("a stored journey with a rate of %i hands its numbers over", (rate) => {
  const stored = withNumberedJourney(rate);
  const opened = withStoredSteps(stored, catalog);
  expect([numbersOf(stored), numbersOf(opened)]).toEqual([numbersOf(numbered), numbersOf(numbered)]);
  expect([...opened.journeys.values()].map((journey) => journey.numbered)).toEqual([undefined, undefined]);
});

test("async calls follow the response, with the route's labels", async () => {
  const design = edit(await templateDesign("order-saga"), copySteps, { journeyId: "order" });
  expect(legendOf(design, "order").slice(-3)).toEqual([
    "10. Order service → Order events: Publish order event",
    "11. Order events → Email worker: Send confirmation",
    "12. Order events → Analytics worker: Record sale",
  ]);
});

test("two zones share their numbers, even if one makes an extra call", () => {
  const design = edit(awsSketch(), copySteps, { source: "client" });
  expect(
    drawnSteps(design, catalog)
      .slice(4)
      .map(({ edges }) => edges.length),
  ).toEqual([2, 2, 2, 2, 1, 1]);
  expect(
    legendOf(design)
      .slice(5)
      .map((line) => line.split(":")[0]),
  ).toEqual([
    "5. Application Load Balancer → Amazon EC2",
    "6. Amazon EC2 → ElastiCache",
    "7. Amazon EC2 → RDS primary",
    "8. Amazon EC2 → NAT gateway",
    "9. CloudFront → Amazon S3",
    "10. Amazon EC2 → CloudWatch",
  ]);
});

function sequenceRowsOf(design: Design, journeyId = [...design.journeys.keys()].at(-1) ?? "") {
  const sequence = required(traceSequence(design, catalog, journeyId), "a sequence");
  return layoutSequence(design, sequence, { showMetrics: false, showAsyncCalls: true }).rows;
}

test("the sequence view skips a forwarding hop's number only while the diagram does", () => {
  const numbersIn = (design: Design) => sequenceRowsOf(design).map(({ number }) => number);
  const rated = edit(numbered, setRate, { source: "fans", ratePerSecond: 100 });
  expect(numbersIn(rated)).toEqual(["1", "2", "3", "4"]);
  expect(numbersIn(edit(rated, clearSteps, null))).toEqual(["1–2", "3", "4", "5"]);
});

test("the sequence view has the diagram's numbers for async calls and unequal zones", async () => {
  const zones = edit(awsSketch(), setRate, { source: "client", ratePerSecond: 100 });
  const cases = [
    [await templateDesign("order-saga"), "order"],
    [zones, [...zones.journeys.keys()][0] ?? ""],
  ] as const;
  for (const [plain, journeyId] of cases) {
    const design = edit(plain, copySteps, { journeyId });
    const numbers = edgeStepNumbers(design, catalog);
    const rows = sequenceRowsOf(design, journeyId).filter(({ call }) => numbers.has(call.edge));
    expect(rows.length).toBeGreaterThan(8);
    for (const { call, number } of rows) expect(numbers.get(call.edge)?.split(", ")).toContain(number.split("–")[0]);
  }
});

test("adding or clearing step numbers reroutes no line", () => {
  const routesOf = (design: Design) => routeScene(sceneOf(design, kindDirectory.isContainer), catalog);
  for (const design of [numbered, awsStore.open()]) {
    const cleared = edit(design, clearSteps, null);
    expect(edgeStepNumbers(design, catalog).size).toBeGreaterThan(edgeStepNumbers(cleared, catalog).size);
    expect([...routesOf(design).values()].some(({ sharedEnd }) => sharedEnd)).toBe(true);
    expect(routesOf(design)).toEqual(routesOf(cleared));
  }
});
