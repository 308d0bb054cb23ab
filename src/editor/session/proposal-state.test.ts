import { expect, test } from "vitest";
import { acceptProposal, setProposalNote } from "#src/analysis/proposals/proposal-commands.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { succeed } from "#src/core/util/result.ts";
import { designWithImages } from "#tests/support/design/sample-images.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function openProposal(design = designWith("a", "b")) {
  const opened = openSession(design);
  opened.session.keepAsProposal("Plan", design);
  return opened;
}

test("switching starts an analysis, and neither saves nor adds an undo step", () => {
  const { session, state, engine } = openProposal();
  session.run("Remove", removeItems, { ids: ["b"] });
  const { revision, modelRevision, undoLabel } = state();
  session.openProposal(null);
  expect(state()).toMatchObject({ revision, modelRevision: modelRevision + 1, undoLabel });
  expect(state().design).toBe(state().stored);
  expect(engine.requests.at(-1)?.design.nodes.has("b")).toBe(true);
  expect(withoutImages(state().design).proposals.size).toBe(0);
});

test("the stored design is saved, and undo reopens the proposal after a reload", async () => {
  const { session, storage, state } = openProposal();
  session.run("Remove", removeItems, { ids: ["b"] });
  await session.flush();
  expect(storage.stored?.design).toBe(state().stored);
  const reloaded = openSession(state().stored, undefined, storage.editing);
  reloaded.session.undo();
  expect([reloaded.state().proposalId, reloaded.state().design.nodes.has("b")]).toEqual(["plan", true]);
});

test("typing in a field is one undo step, for an item and for the note", () => {
  const { session, state } = openProposal();
  const start = state().stored;
  session.enterField("name");
  for (const name of ["C", "Ca"]) session.run("Rename", renameNode, { id: "a", name });
  session.enterField("note");
  for (const note of ["W", "Wh"]) session.runOnStored("Edit note", setProposalNote, { id: "plan", note });
  session.undo();
  expect(state().design.nodes.get("a")?.name).toBe("Ca");
  session.undo();
  expect(state().stored).toEqual(start);
});

test("accepting is one undo step, which reopens the proposal", () => {
  const { session, state } = openProposal();
  session.run("Remove", removeItems, { ids: ["b"] });
  const before = state().stored;
  session.runOnStored("Accept proposal", acceptProposal, { id: "plan", date: "2027-01-03" });
  expect([state().proposalId, state().stored.nodes.has("b")]).toEqual([null, false]);
  session.undo();
  expect([state().proposalId, state().stored]).toEqual(["plan", before]);
});

test("the design's name is shared, and typed text stays in the proposal", () => {
  const { session, state } = openProposal({ ...designWith("a"), text: { lines: ["a"] } });
  const text = { lines: ["a", "# cheaper"] };
  session.run("Rename", renameDesign, { name: "Shop" });
  session.applyDesign("Edit text", { ...state().design, text }, "typing");
  session.openProposal(null);
  expect(state().design).toMatchObject({ name: "Shop", text: { lines: ["a"] } });
  session.openProposal("plan");
  expect(state().design.text).toEqual(text);
});

test("an image that only a proposal shows is stored until the proposal drops it", () => {
  const { annotations, images } = designWithImages();
  const { session, state } = openProposal();
  session.run("Add", (design) => succeed({ ...design, annotations, images }), null);
  expect([state().stored.images, state().stored.annotations.size]).toEqual([images, 0]);
  session.run("Remove", removeItems, { ids: [...annotations.keys()] });
  expect(state().stored.images.size).toBe(0);
});

test.each([
  ["Orders", 'Without Orders, some changes in proposals "Grow" and "Cache" no longer apply.'],
  ["Search", 'Without Search, some changes in proposal "Grow" no longer apply.'],
  ["Legacy", null],
  ["Billing", null],
])("deleting %s in the current design warns only if a proposal loses a change", (name, warning) => {
  const stored = sketchFrom(`users 100/s -> Orders (service) -> Search (service)
Orders -> Legacy (service)
Orders -> Billing (service)
proposal "Grow" {
  Orders x9
  Search x9
}
proposal "Cache" { Orders -> redis }
proposal "Retire" { remove Legacy }`);
  const { session, state } = openEditableSession(stored);
  const before = state().stored;
  const ids = [...before.nodes.values()].flatMap((node) => (node.name === name ? node.id : []));
  expect(ids).toHaveLength(1);
  session.run("Delete", removeItems, { ids });
  const { notice } = state();
  expect(notice?.text.match(/^Without .*? apply\./)?.[0] ?? null).toBe(warning);
  if (warning === null) return;
  notice?.action?.run();
  expect(state().stored).toEqual(before);
});
