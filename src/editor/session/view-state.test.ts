import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import {
  createView,
  groupSubject,
  journeySubject,
  neighborsSubject,
  questionSubject,
} from "#src/analysis/appearance/views/create-view.ts";
import { outsideEndsOf, withMembers, withoutMembers } from "#src/analysis/appearance/views/view-members.ts";
import { addAnnotation, addImage } from "#src/core/design/commands/annotation-commands.ts";
import { dropItems, groupItems } from "#src/core/design/commands/group-commands.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { nextId } from "#src/core/design/ids.ts";
import { absolutePosition, edgesTo } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { findContainmentErrors } from "#tests/support/design/containment-errors.ts";
import { testPng } from "#tests/support/design/sample-images.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { addView, billingDesign, storeView } from "#tests/support/editor/views.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const billing = billingDesign();
const ledger = neighborsSubject(billing, ["ledger-service"]);
const far = { x: -900, y: -900 };

function open(subject = ledger) {
  const { session, state } = openSession(billing);
  const view = addView(session, subject);
  const run: typeof session.run = (...args) => {
    expect(session.run(...args)).toBeNull();
    return null;
  };
  return {
    session,
    state,
    view,
    run,
    main: state().design,
    shown: () => [...visibleSubset(state().diagram).nodes.keys()],
    move: (id: string) => run("Move", moveNodes, { positions: new Map([[id, far]]) }),
    group: (...ids: string[]) => run("Group", groupItems, { ids, container: { id: "group", kind: "boundary" }, kinds }),
  };
}

test("positions and sizes belong to the view, and names to the model", () => {
  const { state, run, move, main } = open();
  const untouched = state().diagram.nodes.get("ledger-postgres");
  move("ledger-service");
  const size = { width: 300, height: 300 };
  run("Resize", moveNodes, { positions: new Map(), sizes: new Map([["ledger-service", size]]) });
  expect(state().diagram.nodes.get("ledger-service")).toMatchObject({ position: far, size });
  expect(state().diagram.nodes.get("ledger-postgres")).toBe(untouched);
  expect(state().design.nodes).toBe(main.nodes);
  run("Rename", renameNode, { id: "ledger-service", name: "Books service" });
  expect(state().design.nodes.get("ledger-service")?.name).toBe("Books service");
});

test("a new component gets a free position in the main diagram", () => {
  const { state, run, main } = open();
  run("Add", addNode, { node: { id: "new", kind: "cache", position: far }, kinds });
  expect(state().diagram.nodes.get("new")?.position).toEqual(far);
  expect(state().design.nodes.get("new")?.position).toBeDefined();
  expect(findContainmentErrors(state().design)).toEqual([]);
  for (const { id, position } of main.nodes.values()) expect(state().design.nodes.get(id)?.position).toEqual(position);
});

test("a journey's view follows its route, and outlives the journey", () => {
  const { run, shown, view } = open(journeySubject(billing, "journey"));
  expect(shown()).toContain("session-redis");
  run("Disconnect", removeItems, { ids: idsOf(edgesTo(billing, "session-redis")) });
  const remaining = shown();
  expect(remaining).toHaveLength((view.nodes?.length ?? 0) - 1);
  run("Remove journey", removeJourney, { id: "journey" });
  expect(shown()).toEqual(expect.arrayContaining(remaining));
});

test("a component that's removed from a journey's view is counted on its neighbor", () => {
  const { session, state, shown, view, main } = open(journeySubject(billing, "journey"));
  const smaller = withoutMembers(main, view, ["session-redis"]);
  storeView(session, smaller);
  expect(outsideEndsOf(state().diagram).get("auth-service")).toEqual(["session-redis"]);
  storeView(session, withMembers(smaller, ["session-redis"]));
  expect(shown()).toContain("session-redis");
  expect(outsideEndsOf(state().diagram).has("auth-service")).toBe(false);
});

test("an unsaved view is saved by a move, but not by a model edit", () => {
  const { session, state, run, move } = open();
  const unsaved = createView(state().design, ledger);
  expect(unsaved.name).toBe(`${ledger.name} 2`);
  session.openView(unsaved);
  run("Rename", renameNode, { id: "ledger-service", name: "Books service" });
  run("Delete", removeItems, { ids: ["ledger-postgres"] });
  expect(state().design.views.has(unsaved.id)).toBe(false);
  move("ledger-service");
  expect(state().design.views.has(unsaved.id)).toBe(true);
  session.undo();
  expect(state().diagram.shown?.view).toBe(unsaved);
});

test("undo and redo open the view of their step, and selecting a hidden item leaves it", () => {
  const { session, state, view, move } = open();
  move("ledger-service");
  for (const step of [session.undo, session.redo]) {
    session.select(["sendgrid"], []);
    expect(state().diagram).toBe(state().design);
    step();
    expect(state().diagram.shown?.view.id).toBe(view.id);
  }
});

test("grouping and ungrouping in one diagram moves no card in another", () => {
  const { session, state, view, run, group, main } = open();
  const inView = absolutePosition(state().diagram, "ledger-postgres");
  group("ledger-postgres");
  expect(absolutePosition(state().design, "ledger-postgres")).toEqual(absolutePosition(main, "ledger-postgres"));
  session.openView();
  run("Ungroup", removeItems, { ids: ["group"], children: "lift" });
  session.openView(view);
  expect(absolutePosition(state().diagram, "ledger-postgres")).toEqual(inView);
});

test("grouping in a view warns, and dragging a member away grows its group", () => {
  const { state, run, group } = open();
  group("ledger-postgres");
  expect(state().notice?.text).toMatch(/^Groups are shared/);
  const { nodes } = state().design;
  run("Drag", dropItems, { positions: new Map([["ledger-postgres", far]]), ids: ["ledger-postgres"], kinds });
  expect(state().design.nodes).toBe(nodes);
  expect(state().diagram.nodes.get("group")?.size?.width).toBeGreaterThan(900);
});

test("a group's view has its neighbors, and no view deletes hidden members of a group", () => {
  const { session, state, view, group, shown } = open();
  session.openView();
  group("ledger-postgres", "sendgrid");
  addView(session, groupSubject(state().design, "group"));
  expect(shown().sort()).toEqual(["email-worker", "group", "ledger-postgres", "ledger-service", "sendgrid"]);
  session.openView(view);
  expect(session.run("Delete", removeItems, { ids: ["group"] })).toMatch(/doesn't show/);
});

test("a question's view has the failed component and its callers", () => {
  const { shown } = open(questionSubject(billing, { id: "q", effects: [{ type: "down", target: "session-redis" }] }));
  expect(shown()).toEqual(expect.arrayContaining(["session-redis", "auth-service", "client"]));
  expect(shown()).not.toContain("sendgrid");
});

test("a question's view omits the clients whose requests never reach the failed component", () => {
  const design = sketchFrom("buyers 9/s -> gateway -> orders api -> orders db; staff 1/s -> gateway -> admin api");
  const { members } = questionSubject(design, { id: "q", effects: [{ type: "down", target: "orders-db" }] });
  expect(members?.toSorted()).toEqual(["buyers", "gateway", "orders-api", "orders-db"]);
});

test("a note stays in its view when its component is deleted elsewhere", () => {
  const { session, state, view, run } = open();
  run("Note", addAnnotation, {
    annotation: { id: "note", type: "note", pinnedTo: "ledger-postgres", position: far },
    kinds,
  });
  const at = absolutePosition(state().diagram, "note");
  session.openView();
  expect(state().design.annotations.size).toBe(0);
  expect(nextId(state().design, "note")).toBe("note-2");
  run("Delete", removeItems, { ids: ["ledger-postgres"] });
  session.openView(view);
  expect(state().diagram.annotations.get("note")).toEqual({ id: "note", type: "note", position: at });
});

test("an image stays until no diagram shows it", () => {
  const { session, state, view, run } = open();
  const add = (id: string) =>
    run("Add", addImage, { image: testPng(), annotation: { id, position: far, size: { width: 4, height: 3 } }, kinds });
  add("first");
  session.openView();
  add("second");
  run("Delete", removeItems, { ids: ["second"] });
  expect(state().design.images.size).toBe(1);
  session.openView(view);
  run("Delete", removeItems, { ids: ["first"] });
  expect(state().design.images.size).toBe(0);
});

test("a file with an unknown member opens with a warning", () => {
  const views = [{ id: "data", members: ["cache", "gone"] }];
  const read = readDesignFile(JSON.stringify({ ...designToValue(billing), views }), kinds);
  expect(read.ok && read.value.views.get("data")).toEqual({ id: "data", members: ["cache"] });
  expect(read.ok && read.notes).toMatchObject([{ path: "$.views[0]", message: expect.stringContaining("gone") }]);
});
