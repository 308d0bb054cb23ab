import { describe, expect, it } from "vitest";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { itemBoxesOf, itemsInFrame } from "#src/core/design/frame-contents.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { node, openSession } from "#tests/support/editor/session.ts";

const byId = <Item extends { readonly id: string }>(items: readonly Item[]) =>
  new Map(items.map((item) => [item.id, item]));

function select(ids: readonly string[], nodes: readonly DesignNode[], annotations: readonly Annotation[] = []) {
  const opened = openSession({ ...emptyDesign(), nodes: byId(nodes), annotations: byId(annotations) });
  opened.session.select(ids, []);
  return opened;
}

function contentsOfFrames(design: Design): readonly (readonly string[])[] {
  const boxes = itemBoxesOf(design, testKinds.isContainer);
  return [...design.annotations.keys()].map((id) => itemsInFrame(design, boxes, id));
}

it("duplicates a component into free space", () => {
  const { session, state } = select(["api"], [node("api"), { ...node("db"), position: { x: 0, y: 110 } }]);
  session.duplicateSelection();
  const boxes = [...itemBoxesOf(state().design, testKinds.isContainer).values()];
  expect(boxes.map((box) => boxes.filter((other) => overlaps(box, other)).length)).toEqual([1, 1, 1]);
  expect(boxes.map(({ x }) => x)).toEqual([0, 0, 0]);
});

describe("a selected frame", () => {
  const frame: Annotation = { id: "f", type: "frame", position: { x: -40, y: -60 }, size: { width: 400, height: 300 } };
  const selectFrame = () => select(["f"], [node("api"), { ...node("db"), position: { x: 500, y: 0 } }], [frame]);

  it.each(["duplicate", "paste"])("takes its contents and covers nothing else on %s", (action) => {
    const { session, state } = selectFrame();
    if (action === "duplicate") session.duplicateSelection();
    else session.paste(session.copySelection() ?? "");
    const [copy] = [...state().design.nodes.keys()].slice(2);
    expect(contentsOfFrames(state().design)).toEqual([["api"], [copy]]);
  });

  it("removes its contents on cut, but not on delete", () => {
    const [cut, deleted] = [selectFrame(), selectFrame()];
    cut.session.removeCutItems();
    deleted.session.removeSelection();
    expect([...cut.state().design.nodes.keys()]).toEqual(["db"]);
    expect([...deleted.state().design.nodes.keys()]).toEqual(["api", "db"]);
    expect([cut, deleted].map(({ state }) => state().design.annotations.size)).toEqual([0, 0]);
  });
});

describe("deleting a group", () => {
  const nodes = [
    { ...node("outer"), kind: "zone" },
    { ...node("inner"), kind: "zone", parent: "outer" },
    { ...node("api"), parent: "inner" },
    node("other"),
  ];
  const note = { id: "note", type: "note", position: { x: 0, y: 0 }, locked: true } as const;

  it.each([
    ["component", nodes.map((item) => (item.id === "api" ? { ...item, locked: true } : item)), []],
    ["note", nodes, [{ ...note, parent: "inner" }]],
    ["note on a component", nodes, [{ ...note, pinnedTo: "api" }]],
  ])("spares the group if it contains a locked %s", (_, items, annotations) => {
    const { session, state } = select(["outer", "other"], items, annotations);
    session.removeSelection();
    expect([...state().design.nodes.keys()]).toEqual(["outer", "inner", "api"]);
    expect(state().design.annotations.size).toBe(annotations.length);
  });
});
