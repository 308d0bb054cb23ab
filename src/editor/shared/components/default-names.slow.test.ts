import { expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { namesIn } from "#src/core/design/names.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { numberingOriginals } from "#src/editor/session/number-originals.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { addConnectedNode, createNode, isCallable, type NodeChoice, newEdge } from "./node-creation.ts";

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const result = command(design, args);
  if (!result.ok) throw new Error(result.problem.message);
  return finishEdit(design, result.value);
}

function add(design: Design, choice: NodeChoice, fields: Partial<DesignNode> = {}): Design {
  const node = { ...createNode(design, choice, zeroPoint, null), ...fields };
  return edit(design, numberingOriginals(addNode), { node, kinds: kindDirectory });
}

const shard: NodeChoice = { kind: "shard" };
const names = (design: Design): string => [...namesIn(design.nodes)].join(", ");

it("numbers default names from 1 once there are two, and keeps the IDs", () => {
  const one = add(emptyDesign(), shard);
  const three = add(add(one, shard), shard);
  expect(names(one)).toBe("Shard");
  expect(names(three)).toBe("Shard 1, Shard 2, Shard 3");
  expect([...three.nodes.keys()]).toEqual(["shard", "shard-2", "shard-3"]);
});

it("numbers the original of a duplicate in the same undo step", () => {
  const one = add(emptyDesign(), { kind: "dns", product: "Route 53" });
  const { session } = openSession(one);
  session.select(["dns"], []);
  session.duplicateSelection();
  expect(names(session.getDesign())).toBe("Route 53 1, Route 53 2");
  session.undo();
  expect(names(session.getDesign())).toBe("Route 53");
});

it.each<readonly [string, Design]>([
  ["locked", add(emptyDesign(), shard, { locked: true })],
  ["typed in quick add", sketchFrom("Shard")],
  ["typed over another type's name", add(emptyDesign(), shard, { id: "service" })],
  ["imported", add(emptyDesign(), shard, { from: "compose.yaml#services.shard" })],
])("keeps the name of a box that is %s", (_, design) => {
  expect(names(add(design, shard))).toBe("Shard, Shard 2");
});

it("renames a client's default journeys with it", () => {
  const one = add(emptyDesign(), { kind: "client" });
  const journeys = put(one.journeys, { id: "reads", name: "Client: reads", source: "client", ratePerSecond: 10 });
  expect([...namesIn(add({ ...one, journeys }, { kind: "client" }).journeys)]).toEqual(["Client 1: reads"]);
});

it("changes no guess by numbering any type or preset", () => {
  const start = sketchFrom("users 1k/s -> api -> postgres");
  const withoutNames = (design: Design): Design => ({
    ...design,
    nodes: mapValues(design.nodes, (node) => ({ ...node, name: "" })),
  });
  for (const { id: kind, presets } of [...catalog.values()].filter(({ id }) => isCallable(id)))
    for (const choice of [{ kind }, ...presets.map(({ title }) => ({ kind, preset: title }))]) {
      const first = createNode(start, choice, zeroPoint, null);
      const called = edit(start, addConnectedNode, { node: first, source: "api" });
      const one = edit(called, addEdge, { edge: newEdge(called, first.id, [...start.nodes.keys()].at(-1) ?? "") });
      const node = createNode(one, choice, zeroPoint, null);
      const plain = edit(one, addNode, { node, kinds: kindDirectory });
      const numbered = add(one, choice);
      if (!namesIn(start.nodes).has(first.name?.replace(/ 2$/, "")))
        expect.soft(numbered.nodes.get(first.id)?.name).toBe(`${first.name} 1`);
      expect.soft(withoutNames(numbered), first.name).toEqual(withoutNames(plain));
    }
});
