import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { insertInEdge, reconnectEdge, reverseEdge, setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { copyFragment, withDependents } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { reportOf, templateDesign } from "../support/io/sample-designs.ts";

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
  expect(reportOf(design).edges.find((edge) => edge.id === "next")?.callsPerSecond).toBeCloseTo(2 * 289, -1);
});

test("copies make the calls of their originals", () => {
  const fragment = withDependents(food, copyFragment(food, food.nodes.keys()));
  const pasted = run(food, pasteFragment, { fragment, newId: idsFor(food), offset, kinds });
  expect(pasted.journeys.get("order")).toBe(food.journeys.get("order"));
  expect(targets(pasted, "order-service-2", "order-2")).toEqual(targets(food)?.map((target) => `${target}-2`));
  const duplicated = run(food, duplicateItems, { ids: ["order-service", "orders"], newId: idsFor(food), offset });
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
