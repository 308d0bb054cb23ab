// @vitest-environment dom
import { screen, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, find, pressUndo } from "#tests/support/dom/user.ts";
import { ProposalTabs } from "./proposal-tabs.tsx";
import { useNewProposal } from "./use-new-proposal.ts";

function Switcher() {
  useNewProposal(useSessionCommands());
  return <ProposalTabs />;
}

function tabNames(): readonly string[] {
  const tabs = within(screen.getByRole("tablist", { name: "Proposals" })).getAllByRole("tab");
  return tabs.map((tab) => tab.textContent + (tab.getAttribute("aria-selected") === "true" ? "*" : ""));
}

test("opens, duplicates, renames, deletes, and adds proposals", async () => {
  const { session } = await renderEditor(proposedShop(), { children: <Switcher /> });
  await click("tab", "Add cache");
  expect(screen.getByText("Editing proposal Add cache")).toHaveRole("status");
  expect(screen.getByText("Proposal:").parentElement).toHaveTextContent("Proposal: Add cache");

  await click("button", "Proposal options");
  await click("menuitem", "Duplicate proposal");
  await enter("Proposal name", "Bigger cache");
  expect(tabNames()).toEqual(["Current", "Add cache", "Do nothing", "Bigger cache*"]);
  expect(session.getDesign().nodes.has("hot")).toBe(true);

  await userEvent.dblClick(await find("tab", "Bigger cache"));
  await enter("Proposal name", "do nothing");
  expect(await screen.findAllByText(/is in use/)).not.toHaveLength(0);

  await click("button", "Proposal options");
  await click("menuitem", "Delete proposal");
  expect(tabNames()).toEqual(["Current*", "Add cache", "Do nothing"]);
  expect(session.getState().notice).toMatchObject({ text: "Deleted “Bigger cache”.", action: { label: "Undo" } });
  await pressUndo();
  expect(tabNames()).toHaveLength(4);

  await click("tab", "Add cache");
  await click("button", "New proposal");
  await enter("Proposal name", "Blank");
  expect(tabNames().at(-1)).toBe("Blank*");
  expect(session.getDesign().nodes.has("hot")).toBe(false);
});
