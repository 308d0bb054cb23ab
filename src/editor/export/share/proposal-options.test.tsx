// @vitest-environment dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { includesProposalsSlice } from "#src/editor/shared/shared-design.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { choose, click } from "#tests/support/dom/user.ts";
import { FileTab } from "./file-tab.tsx";
import { ProposalOptions } from "./proposal-options.tsx";

const fileText = (): string => screen.getByRole<HTMLTextAreaElement>("textbox", { name: "Export preview" }).value;

test("a design file has the proposals that Share says it has", async () => {
  const children = (
    <>
      <ProposalOptions tab="file" />
      <FileTab />
    </>
  );
  await renderEditor(proposedShop(), { children });
  await screen.findByText("Includes Add cache and Do nothing.");
  expect(fileText()).toMatch(/Hot cache.*Do nothing/s);

  await click("switch", "Include proposals");
  await screen.findByText("No proposals are included.");
  expect(fileText()).toContain("Legacy");
  expect(fileText()).not.toMatch(/cache|Do nothing/i);

  await choose("Show", "Do nothing");
  await screen.findByText("Includes Do nothing.");
  expect(fileText()).toContain("Do nothing");
  expect(fileText()).not.toMatch(/cache/i);
});

test("a design that opens again still leaves out its proposals", async () => {
  const { session } = await renderEditor(proposedShop(), { children: <ProposalOptions tab="file" /> });
  await click("switch", "Include proposals");
  expect(includesProposalsSlice.createState(session)).toBe(false);
  await click("switch", "Include proposals");
  expect(includesProposalsSlice.createState(session)).toBe(true);
});
