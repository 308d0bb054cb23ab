import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createView } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import type { View } from "#src/core/design/views/view.ts";
import { findById, idsOf, unique } from "#src/core/util/collections.ts";
import { graphOf, importGraph, sourceOf } from "#tests/support/io/import-graph.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { publicAccess } from "./evidence.ts";
import type { ImportedGraph } from "./imported-graph.ts";

const withView = (design: Design, view: View): Design => ({ ...design, views: put(design.views, view) });

function shop(callees: readonly string[], members: readonly string[], grouped: readonly string[] = []): ImportedGraph {
  const components = Object.fromEntries(callees.map((key) => [key, grouped.includes(key) ? { parent: "tier" } : {}]));
  const group = grouped.length > 0 && { tier: { isGroup: true } };
  return {
    ...graphOf(
      { api: { access: publicAccess("port 80") }, ...group, ...components },
      ...callees.map((key) => `api > ${key}`),
    ),
    views: [{ id: "data", name: "Data", members, collapsed: ["tier"] }],
  };
}

test("an edited view gains new components, and follows the source only if the user turns that on", () => {
  const first = importGraph(shop(["db", "cache"], ["db", "cache"])).design;
  const edited = withView(first, { id: "data", name: "Mine", members: ["api", "db"] });
  const next = shop(["db", "cache", "queue"], ["db", "cache", "queue"]);
  const viewsAfter = (answers: Record<string, boolean>) => [
    ...importGraph(next, { answers }, edited).design.views.values(),
  ];
  expect(viewsAfter({})).toEqual([{ id: "data", name: "Mine", members: ["api", "db", "queue"] }]);
  expect(viewsAfter({ "view:data": true })).toEqual([{ id: "data", name: "Mine", members: ["db", "cache", "queue"] }]);
});

test("matches the user's view by name, and lists no change if it has the same components", () => {
  const graph = shop(["db"], ["db"]);
  const declined = importGraph(graph, { answers: { "view:data": false } }).design;
  const own = withView(declined, { id: "own", name: "Data", members: ["db"] });
  const { design, preview } = importGraph(graph, {}, own);
  expect([[...design.views.keys()], preview.changes]).toEqual([["own"], []]);
});

test("reports the views beyond the limit", () => {
  const views = Array.from({ length: 101 }, (_, n) => ({ id: `v${n}`, name: `${n}`, members: ["db"], collapsed: [] }));
  const { design, preview } = importGraph({ ...shop(["db"], []), views });
  expect(design.views.size).toBe(100);
  expect(preview.warnings).toEqual([{ message: "Only the first 100 of 101 views were imported." }]);
});

const keys = ["db", "cache", "queue", "search", "billing"];
const someKeys = fc.subarray(keys);
const graphs = fc.tuple(someKeys, someKeys, someKeys).map((lists) => shop(...lists));
const renamed = { ...shop(["orders", "cache"], ["orders"]), moves: [{ from: "db", to: "orders" }] };
const traces: ImportedGraph = {
  ...graphOf({ Clients: { kind: "client" }, api: {}, "billing-service": {} }, "Clients > api", "api > billing-service"),
  journeys: [{ key: "get", name: "GET /", source: "Clients", requests: 10 }],
};
const updates = fc.record({
  graph: fc.oneof(graphs, graphs, fc.constantFrom(renamed, traces)),
  overlays: fc.array(fc.oneof(graphs, fc.constant(traces)), { maxLength: 1 }),
  path: fc.constantFrom("compose.yaml", "other.dsl"),
  declined: someKeys,
});

function expectNoDanglingIds(design: Design): void {
  for (const view of design.views.values()) {
    const { members = [], excluded = [], nodes = [], journey } = view;
    expect([...members, ...excluded, ...idsOf(nodes)].filter((id) => !design.nodes.has(id))).toEqual([]);
    expect([undefined, ...design.journeys.keys()]).toContain(journey);
    expect(needsLayout(diagramOf(design, view))).toBe(false);
  }
}

test("any series of updates keeps the user's views, with no duplicate or dangling member", async () => {
  const note = { id: "note", type: "note", text: "Hot", position: { x: -900, y: -900 } } as const;
  await fc.assert(
    fc.property(graphs, fc.array(updates, { minLength: 1, maxLength: 3 }), (first, series) => {
      let { design } = importGraph(first, { readsPerSecond: 10 });
      const [journey = ""] = design.journeys.keys();
      const mine = createView(design, { name: "Mine", members: [...design.nodes.keys()], annotations: [note] });
      design = withView(withView(design, mine), createView(design, { name: "Reads", journey }));
      for (const { graph, overlays, path, declined } of series) {
        const before = design;
        const answers = Object.fromEntries(declined.map((key) => [`add:${key}`, false]));
        const built = importGraph({ ...sourceOf(graph, path), overlays }, { answers }, before);
        design = built.design;
        expectNoDanglingIds(design);
        const names = Array.from(design.views.values(), ({ name }) => name);
        expect(names).toEqual(unique(names));
        expect([...design.views.keys()].slice(0, before.views.size)).toEqual([...before.views.keys()]);
        const after = design.views.get(mine.id);
        expect(after?.annotations).toEqual([note]);
        const removed = (built.preview.changes ?? []).flatMap(({ id, isOn }) => (isOn && id.split("remove:")[1]) || []);
        const kept = before.views
          .get(mine.id)
          ?.nodes?.filter(({ id, parent = id }) => !removed.includes(id) && !removed.includes(parent));
        for (const node of kept ?? []) {
          expect(after?.members).toContain(node.id);
          expect(findById(after?.nodes ?? [], node.id)).toEqual(node);
        }
      }
    }),
    { seed: 20_270_101, numRuns: bySize({ small: 20, full: 150 }) },
  );
});
