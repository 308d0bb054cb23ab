import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { describeChanges } from "#src/analysis/comparison/compare-designs.ts";
import { listCalls } from "#src/analysis/editing/journeys/call-commands.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { applyVariations } from "#src/analysis/uncertainty/apply-variations.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { addSimilarJourney, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { insertInEdge, reconnectEdge, reverseEdge, setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import { setEdgeSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { copyFragment, withDependents } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import { listedCalls, type RouteCall } from "#src/core/design/route.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { callRatesAt } from "#tests/support/call-rates.ts";
import { templateDesign } from "../support/io/sample-designs.ts";
import { sketchFrom } from "../support/sketches.ts";

const food = await templateDesign("food-delivery");
const id = "order-service-to-payments";
const offset = { x: 0, y: 0 };
const idsFor = (design: Design) => (prefix: string, reserved: ReadonlySet<string>) => nextId(design, prefix, reserved);

/** Also checks that the result can be saved and opened. */
function run<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const result = command(design, args);
  if (!result.ok) throw new Error(result.problem.message);
  expect(readDesignFile(printDesignFile(result.value), kinds)).toMatchObject({ ok: true });
  return result.value;
}

const targets = (design: Design, caller = "order-service", journey = "order") =>
  listedCalls(design.journeys.get(journey) ?? {}, caller)?.map(({ edge }) => design.edges.get(edge)?.target);

test("a connection that no longer carries the call leaves the route", () => {
  const moved = run(food, reconnectEdge, { id, source: "dispatcher", kinds });
  for (const design of [
    run(food, removeItems, { ids: [id] }),
    run(food, removeItems, { ids: ["payments"] }),
    run(food, reverseEdge, { id, kinds }),
    run(food, setDrawnOnly, { id, drawnOnly: true, kinds }),
    moved,
  ])
    expect(targets(design)).toEqual(["orders", "orders", "order-events"]);
  expect(targets(moved, "dispatcher")).toContain("payments");
  expect(targets(run(food, removeItems, { ids: ["gateway"] }), "customers")).toBeUndefined();
});

test.each(["connection-pooler", "queue", "cache"])("an inserted %s gets both calls over a connection", (kind) => {
  const added = run(food, addNode, { node: { id: "new", kind }, kinds });
  const design = run(added, insertInEdge, { id: "order-service-to-orders", node: "new", secondId: "next", kinds });
  expect(targets(design)).toEqual(["new", "payments", "new", "order-events"]);
  expect(callRatesAt(design, 1).get("next")).toBeCloseTo(2 * 289, -1);
});

test("copies make the calls of their originals", () => {
  const fragment = withDependents(food, copyFragment(food, food.nodes.keys()));
  const pasted = run(food, pasteFragment, { fragment, newId: idsFor(food), offset, kinds });
  expect(pasted.journeys.get("order")).toBe(food.journeys.get("order"));
  expect(targets(pasted, "order-service-2", "order-2")).toEqual(targets(food)?.map((target) => `${target}-2`));
  const duplicated = run(food, duplicateItems, {
    ids: ["order-service", "orders"],
    newId: idsFor(food),
    offset,
    kinds,
  });
  expect(targets(duplicated, "order-service-2")).toEqual(["orders-2", "orders-2"]);
});

test("concurrent edits merge by caller, and drop calls over a deleted connection", () => {
  const list = (callerId: string, edges: readonly string[]) =>
    run(food, setRouteCalls, { journeyId: "order", callerId, calls: edges.map((edge) => ({ edge })) });
  const merged = [
    run(food, removeItems, { ids: [id] }),
    list("dispatcher", []),
    list("order-service", [id, "order-service-to-orders"]),
  ].reduce((design, edited) => mergeChange(design, diffDesigns(food, edited), false, kinds).design, food);
  expect([targets(merged), targets(merged, "dispatcher")]).toEqual([["orders"], []]);
});

test.each([
  ["missing", 'Unknown edge "missing".'],
  ["dispatcher-to-orders", 'The edge "dispatcher-to-orders" doesn\'t start at "order-service".'],
])("a route that names the connection %s gets one error with its position", (edge, message) => {
  const text = printDesignFile(food).replace(`"edge": "${id}"`, `"edge": "${edge}"`);
  const line = text.split("\n").findIndex((each) => each.includes("Authorize card")) + 1;
  expect(readDesignFile(text, kinds)).toMatchObject({
    problem: [{ message, path: "$.journeys[1].route[1].calls[1].edge", line }],
  });
});

type Calls = readonly RouteCall[];

/** Changes the calls of the order service. */
function edit(design: Design, change: (calls: Calls) => Calls): Design {
  const caller = { journeyId: "order", callerId: "order-service" };
  return run(design, (current) => listCalls(current, caller, change), null);
}

function withFirstCall(design: Design, fields: Partial<RouteCall>): Design {
  return edit(design, (calls) => calls.map((call, index) => (index === 0 ? { ...call, ...fields } : call)));
}

const lastToFront = (calls: Calls): Calls => [...calls.slice(-1), ...calls.slice(0, -1)];
const labeled = withFirstCall(food, { label: "Reserve" });

test("concurrent edits of one caller's calls all apply, and undo reverts only its own", () => {
  const moved = edit(food, lastToFront);
  const removed = run(food, removeItems, { ids: [id] });
  for (const edits of [
    [labeled, moved, removed],
    [removed, moved, labeled],
  ]) {
    const merged = edits.reduce(
      (design, edited) => mergeChange(design, diffDesigns(food, edited), false, kinds).design,
      food,
    );
    expect(targets(merged)).toEqual(["order-events", "orders", "orders"]);
    const { design, says } = mergeChange(merged, diffDesigns(removed, food), true, kinds);
    expect([targets(design), says]).toEqual([["order-events", "orders", "payments", "orders"], null]);
    expect(listedCalls(design.journeys.get("order") ?? {}, "order-service")?.[1]?.label).toBe("Reserve");
  }
});

test("labeling a listed call needs no new analysis", () => {
  expect(changeScopeOf(diffDesigns(food, labeled))).toBe("drawing");
  const doubled = withFirstCall(labeled, { calls: 2 });
  expect(changeScopeOf(diffDesigns(food, doubled))).toBe("metrics");
});

const blocks = sketchFrom(`journey Browse: reads 10/s {
  app -> gateway: open menu
  gateway -> menu service -> menu db
}
journey Order: writes 10/s {
  web -> gateway -> order service -> orders db, stripe
}`);

test("a new journey follows a similar route over connections that only routes use, without its labels", () => {
  const design = run(blocks, addSimilarJourney, { id: "new", source: "app" });
  expect(reachedBy(design, "new")).toEqual(reachedBy(blocks, "browse"));
  expect(listedCalls(design.journeys.get("new") ?? {}, "app")).toEqual([{ edge: "app-to-gateway" }]);
});

test("a journey keeps its route if its source changes", () => {
  const from = (design: Design, source: string): Design =>
    run(design, updateJourney, { journey: { ...design.journeys.get("browse"), id: "browse", source } });
  const moved = from(blocks, "web");
  expect([...reachedBy(moved, "browse")]).toEqual(["web", "gateway", "menu-service", "menu-db"]);
  expect(targets(moved, "app", "browse")).toBeUndefined();
  expect(new Set(from(from(moved, "stripe"), "web").journeys.get("browse")?.route)).toEqual(
    new Set(moved.journeys.get("browse")?.route),
  );
});

test("a comparison describes each change of a route", () => {
  const changesTo = (design: Design) =>
    describeChanges({ before: { design: blocks, report: null }, after: { design, report: null }, catalog }).map(
      ({ text }) => text,
    );
  expect(
    [
      edit(blocks, lastToFront),
      edit(blocks, (calls) => calls.map((call) => ({ ...call, parallel: 1 }))),
      edit(blocks, () => []),
      withFirstCall(blocks, { calls: 3 }),
      withFirstCall(blocks, { label: "Save" }),
      run(blocks, setRouteCalls, { journeyId: "order", callerId: "order-service", calls: null }),
    ].flatMap(changesTo),
  ).toEqual([
    "Order: Order service now calls Stripe then Orders DB (was Orders DB then Stripe)",
    "Order: Order service now calls Orders DB in parallel with Stripe (was Orders DB then Stripe)",
    "Order: Order service now calls nothing (was Orders DB then Stripe)",
    "Order: call from Order service to Orders DB changed (defaults → 3 per request)",
    "Order: call from Order service to Orders DB changed (defaults → Save)",
    "Order: Order service follows its connections",
  ]);
});

test.each([0, 1, 3])("varying a connection's 2 calls to %i scales its listed calls", (value) => {
  const input = { of: "edge", id, setting: "calls" } as const;
  const design = run(food, setEdgeSetting, { id, key: "calls", value: 2 });
  const rateIn = (varied: Design): number => callRatesAt(varied, 1).get(id) ?? 0;
  expect(rateIn(applyVariations(design, [{ input, value }], catalog)) / rateIn(design)).toBeCloseTo(value / 2, 1);
});

test("a fix's new connection joins the routes that list its caller, unless it's a fallback", () => {
  const edge = { id: "new", source: "order-service", target: "menu-db" };
  const edit = { newEdges: [edge, { ...edge, id: "spare", settings: { condition: "fallback" } }] };
  expect(targets(run(blocks, applyEdit, { edit, kinds }))).toEqual(["orders-db", "stripe", "menu-db"]);
});
