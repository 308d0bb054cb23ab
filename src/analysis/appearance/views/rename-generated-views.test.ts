import { expect, test } from "vitest";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById } from "#src/core/util/collections.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { renameGeneratedViews } from "./rename-generated-views.ts";

const members = ["a", "b", "c"];
const base: Design = {
  ...emptyDesign(),
  nodes: indexById([
    { id: "a", kind: "client", name: "Acme" },
    { id: "b", kind: "service", name: "Search and rank" },
    { id: "c", kind: "service", name: "Acme 2" },
  ]),
  journeys: indexById([{ id: "j", source: "a", name: "Checkout" }]),
};

const rename = (id: string) => (design: Design) => applyCommand(design, renameNode, { id, name: "New" });
const remove = (id: string) => (design: Design) => applyCommand(design, removeItems, { ids: [id] });

function nameAfter(view: Omit<View, "id">, edit: (design: Design) => Design, design = base, id = "view") {
  const before = { ...design, views: indexById([{ id, members, ...view }]) };
  return renameGeneratedViews(before, edit(before)).views.get(id)?.name;
}

test.each([
  ["Acme", "a", "New"],
  ["Acme 2", "a", "Acme 2"],
  ["Acme 2", "c", "New"],
  ["Acme and Search and rank", "b", "Acme and New"],
  ["Acme and 2 more 2", "a", "New and 2 more"],
  ["Callers of Search and rank", "b", "Callers of New"],
  ["Acme and partners", "a", "Acme and partners"],
])("the view %j follows a rename of %s as %j", (name, id, expected) => {
  expect(nameAfter({ name }, rename(id))).toBe(expected);
});

test("a view is named after its remaining members if its component or journey is deleted", () => {
  expect(nameAfter({ name: "Acme and 2 more" }, remove("a"))).toBe("Search and rank and Acme 2");
  expect(nameAfter({ name: "Checkout", journey: "j", members: ["b"] }, remove("a"))).toBe("Search and rank");
  expect(nameAfter({ name: "Acme", members: ["a"] }, remove("a"))).toBe("View");
});

test("a journey's view follows its name", () => {
  const edit = (design: Design) => ({ ...design, journeys: indexById([{ id: "j", source: "a", name: "Pay" }]) });
  expect(nameAfter({ name: "Checkout", journey: "j" }, edit)).toBe("Pay");
});

test("a name that was typed in the text stays", () => {
  expect(nameAfter({ name: "Acme" }, remove("a"), { ...base, text: { lines: [] } }, "view-acme")).toBe("Acme");
});

test("a view that a proposal adds follows a rename in the current design", () => {
  const records = [{ id: "view", after: { id: "view", name: "Acme and 2 more", members } }];
  const before = { ...base, proposals: indexById([{ id: "p", name: "P", change: { views: { records } } }]) };
  const { proposals } = renameGeneratedViews(before, rename("a")(before));
  expect(proposals.get("p")?.change.views?.records[0]?.after?.name).toBe("New and 2 more");
});
