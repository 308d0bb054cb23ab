import { expect, test } from "vitest";
import { alignItems } from "#src/core/design/commands/align-items.ts";
import { dropItems } from "#src/core/design/commands/group-commands.ts";
import { shiftItems } from "#src/core/design/commands/shift-items.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { openSession } from "#tests/support/editor/session.ts";

const design: Design = {
  ...emptyDesign(),
  nodes: indexById<DesignNode>([
    { id: "zone", kind: "zone", position: { x: 500, y: 0 }, size: { width: 230, height: 140 } },
    { id: "api", kind: "service", parent: "zone", position: { x: 16, y: 48 } },
    { id: "users", kind: "client", position: { x: 0, y: 300 }, locked: true },
  ]),
  annotations: indexById<Annotation>([
    { id: "note", type: "note", text: "Hot", pinnedTo: "api", position: { x: 0, y: 200 } },
  ]),
};

test("a card that's aligned out of its container leaves it, so deleting the container spares it", () => {
  const { session } = openSession(design);
  session.run("Align", alignItems, { ids: ["api", "users"], side: "left", kinds });
  session.select(["zone"], []);
  session.removeSelection();
  expect([...session.getDesign().nodes.keys()]).toEqual(["api", "users"]);
});

test("a nudge moves no locked item, and unpins no note", () => {
  const { session } = openSession(design);
  const positions = new Map(Object.entries({ users: { x: 8, y: 300 }, note: { x: 8, y: 200 } }));
  session.run("Move", shiftItems, { positions, kinds });
  expect(session.getDesign().nodes).toEqual(design.nodes);
  expect(session.getDesign().annotations.get("note")).toMatchObject({ pinnedTo: "api", position: { x: 8 } });
});

test("a container grows around a duplicate", () => {
  const { session } = openSession(design);
  session.select(["api"], []);
  session.duplicateSelection();
  expect(session.getDesign().nodes.get("zone")?.size?.width).toBeGreaterThan(230);
});

test("a pasted container takes in nothing that it lands on, and doesn't nest in a smaller one", () => {
  const { session } = openSession(design);
  session.select(["zone"], []);
  const copied = session.copySelection() ?? "";
  session.paste(copied, { center: { x: 600, y: 120 }, container: "zone" });
  session.paste(copied, { center: { x: 100, y: 420 }, container: null });
  const parents = [...session.getDesign().nodes.values()].map(({ id, parent }) => `${id} in ${parent ?? "design"}`);
  expect(parents).toEqual(expect.arrayContaining(["zone-2 in design", "api in zone", "users in design"]));
});

test("the note of a deleted card joins only a container that it's drawn in", () => {
  const { session } = openSession(design);
  for (const id of ["api", "zone"]) {
    session.select([id], []);
    session.removeSelection();
  }
  expect(session.getDesign().annotations.get("note")).toEqual(
    expect.objectContaining({ position: { x: 516, y: 248 } }),
  );
});

test("a frame takes its contents along if it's aligned", () => {
  const frame: Annotation = {
    id: "frame",
    type: "frame",
    position: { x: 480, y: -40 },
    size: { width: 300, height: 200 },
  };
  const { session } = openSession({ ...design, annotations: indexById([frame]) });
  session.run("Align", alignItems, { ids: ["frame", "zone", "api", "users"], side: "left", kinds });
  expect(absolutePosition(session.getDesign(), "api")).toEqual({ x: 36, y: 48 });
});

test("Cut takes a pinned note along, and Delete neither removes nor counts it", () => {
  const { session, state } = openSession(design);
  session.select(["api"], []);
  session.removeSelection();
  expect([state().undoLabel, state().design.annotations.size]).toEqual(["Delete 1 component", 1]);
  session.undo();
  const copied = session.copySelection() ?? "";
  session.removeCutItems();
  session.paste(copied);
  expect([...state().design.annotations.values()]).toMatchObject([{ pinnedTo: "api" }]);
});

test.each([
  ["nudging", shiftItems],
  ["dragging", dropItems],
])("%s a duplicated container or its original exchanges no contents", (_, command) => {
  const { session } = openSession(design);
  session.select(["zone"], []);
  session.duplicateSelection();
  for (const [id, x] of [
    ["zone-2", 524],
    ["zone", 508],
    ["zone-2", 500],
  ] as const) {
    session.run("Move", command, { positions: new Map([[id, { x, y: 8 }]]), ids: [id], kinds });
    const { nodes } = session.getDesign();
    expect([nodes.get("api")?.parent, nodes.get("api-2")?.parent]).toEqual(["zone", "zone-2"]);
  }
});

test("a container takes in a card if it's dropped over it, but not if it's nudged or aligned there", () => {
  const args = { positions: new Map([["zone", { x: -16, y: 260 }]]), ids: ["zone"], kinds };
  const parents = [dropItems, shiftItems].map(
    (command) => applyCommand(design, command, args).nodes.get("users")?.parent,
  );
  expect(parents).toEqual(["zone", undefined]);
});

test("a card can be nudged out of its container, which keeps its size", () => {
  const { session } = openSession(design);
  for (let x = 24; x <= 136; x += 8)
    session.run("Move", shiftItems, { positions: new Map([["api", { x, y: 48 }]]), kinds });
  expect(session.getDesign().nodes.get("api")?.parent).toBeUndefined();
  expect(session.getDesign().nodes.get("zone")).toEqual(design.nodes.get("zone"));
});
