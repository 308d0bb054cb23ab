import { expect, test } from "vitest";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const design = sketchFrom('users 1k/s -> "API" -> "Billing API" -> "Acme (EU) DB"\n"API" -> "Cache"');
const idOf = (name: string) =>
  [...design.nodes.values()].find((node) => node.name === name)?.id ?? expect.unreachable();

/** Keeps a proposal that changes the first three components, but not the cache. */
function openWithProposal(name: string) {
  const { session, state } = openEditableSession(design);
  const nodes = new Map(design.nodes);
  for (const id of ["API", "Billing API", "Acme (EU) DB"].map(idOf)) {
    nodes.set(id, { ...(design.nodes.get(id) ?? expect.unreachable()), description: "Changed" });
  }
  session.keepAsProposal(name, { ...design, nodes });
  session.openProposal(null);
  return { session, state, names: () => [...state().stored.proposals.values()].map((each) => each.name) };
}

test.each([
  ["Add 2 replicas to Acme (EU) DB", "Acme (EU) DB", "Add 2 replicas to $& Orders"],
  ["Add a timeout from API to Billing API", "API", "Add a timeout from $& Orders to Billing API"],
  ["Split the APIs", "API", "Split the APIs"],
  ["Cache the reads", "Cache", "Cache the reads"],
])("after a rename, “%s” has no former name of a component that it changes", (name, renamed, expected) => {
  const { session, names } = openWithProposal(name);
  session.run("Rename", renameNode, { id: idOf(renamed), name: "$& Orders" });
  expect(names()).toEqual([expected]);
});

test("a proposal's name follows typing, in the same undo step", () => {
  const { session, state, names } = openWithProposal("Add a cache to API");
  const start = state().stored;
  session.enterField("name");
  for (const name of ["a", "cache", "cached"]) session.run("Rename", renameNode, { id: idOf("API"), name });
  expect(names()).toEqual(["Add a cache to cached"]);
  session.undo();
  expect(state().stored).toEqual(start);
});

test("a proposal's name loses a deleted component, and stays unique", () => {
  const { session, state, names } = openWithProposal("Scale API");
  const id = idOf("Billing API");
  session.keepAsProposal("Scale Billing API", applyCommand(state().design, renameNode, { id, name: "Payments" }));
  session.openProposal(null);
  session.run("Delete", removeItems, { ids: [idOf("API"), id] });
  expect(names()).toEqual(["Scale a deleted component", "Scale a deleted component 2"]);
});

test("a component that a proposal adds loses the former name of its neighbor", () => {
  const { session, state } = openEditableSession(design);
  const id = idOf("Billing API");
  const nodes = new Map(design.nodes).set("added", { id: "added", kind: "cache", name: "Billing API cache" });
  const edges = new Map(design.edges).set("read", { id: "read", source: id, target: "added" });
  session.keepAsProposal("Plan", { ...design, nodes, edges });

  function nameAfter(edit: () => void) {
    session.openProposal(null);
    edit();
    session.openProposal("plan");
    return state().design.nodes.get("added")?.name;
  }

  expect(nameAfter(() => session.run("Rename", renameNode, { id, name: "Ledger" }))).toBe("Ledger cache");
  expect(nameAfter(() => session.run("Delete", removeItems, { ids: [id] }))).toBe("cache");
  expect(nameAfter(session.undo)).toBe("Ledger cache");
});
