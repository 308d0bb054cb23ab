import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { indexById } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { applyAnswer } from "./plan-edit.ts";
import { writeEdit } from "./write-edit.ts";

const sketch = sketchFrom(
  "users -> api x2 -> db (4 shards)\njourney Buy: writes 60/s { users -> api -> db: save, x2 }",
);
const call = [...sketch.edges.values()].find(({ source }) => source === "api");
const callId = call?.id ?? "";
const databaseId = call?.target ?? "";
const [journey = ""] = sketch.journeys.keys();

function edited(design: Design, edit: DesignEdit): Design {
  const result = applyEdit(design, { edit, kinds: kindDirectory });
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

const edits: readonly DesignEdit[] = [
  { nodeSettings: { api: { instances: 6 } } },
  { edgeSettings: { [callId]: { timeoutMs: 250, circuitBreaker: true } } },
  {
    newNodes: [{ id: "relay", kind: "service", name: "API" }],
    newEdges: [{ id: "onward", source: "relay", target: databaseId }],
    edgeTargets: { [callId]: "relay" },
  },
  {
    newEdges: [{ id: "twin", source: "api", target: databaseId, settings: { calls: { [journey]: 3 } } }],
    routeCalls: [{ journey, caller: "api", calls: [{ edge: "twin" }, { edge: callId, calls: 0.5 }] }],
  },
];

test("writes a new count as a user would type it", () => {
  expect(writeEdit(sketch, updateNode(sketch, "api", { instances: 6 }))).toBe("API x6");
  expect(writeEdit(sketch, sketch)).toBe("");
});

test.each(["Same", 'a -> "b", x3 # {c}: ID', "@ID", "journey ID", "订单\nID"])(
  "applies exactly if components are named %j",
  (name) => {
    const nodes = Array.from(sketch.nodes.values(), (node, index) => ({
      ...node,
      name: name.replace("ID", node.id),
      position: { x: 300 * index, y: 0 },
    }));
    const before = { ...sketch, nodes: indexById(nodes) };
    const cleared = updateNode(before, databaseId, { shards: undefined });
    for (const after of [cleared, ...edits.map((edit) => edited(before, edit))]) {
      const text = writeEdit(before, after);
      const placed = [...after.nodes.values()].map((node) => ({ position: expect.anything(), ...node }));
      expect(applyAnswer(before, text), text).toEqual({ ok: true, value: { ...after, nodes: indexById(placed) } });
    }
  },
);

test("rejects changes that connect to an unknown component", () => {
  const result = applyAnswer(sketch, 'design "Shop" {\n  - changes only\n  API -> Ledger\n}');
  expect(result).toMatchObject({ ok: false, problem: { message: expect.stringContaining("Ledger") } });
});
