import { readFileSync } from "node:fs";
import { afterEach, describe, expect, it, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { removeProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Command, DesignNode } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { succeed } from "#src/core/util/result.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { testPng } from "#tests/support/design/sample-images.ts";
import { drawEachInProposal } from "#tests/support/editor/draw-in-proposal.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { openTextDocument, readDesign } from "#tests/support/editor/text-document.ts";
import { openTwoTabs } from "#tests/support/editor/two-tabs.ts";

const current = readDesign(readFileSync("tests/support/editor/styled-shop.plimsoll.json", "utf8"));
const blocks = 'proposal "Cache" { shop -> redis }\nproposal "Big" { shop x9 }';
const shop = withLayout(editText(current, `${showText(current).text}\n${blocks}`).design);

const setNode: Command<Partial<DesignNode> & { readonly id: string }> = (design, fields) => {
  const node = { ...design.nodes.get(fields.id), ...fields } as DesignNode;
  return succeed({ ...design, nodes: new Map(design.nodes).set(node.id, node) });
};

/** Removes the lines of a component that the proposal adds, and of one that the current design has. */
function removeLinesInProposal() {
  const document = openTextDocument(shop);
  drawEachInProposal(document.session(), "Cache", testPng("img"));
  document.session().openProposal("cache");
  const { text } = showText(document.design());
  const original = { ...document.design(), text: { lines: text.split("\n") } };
  const otherLines = text.split("\n").filter((line) => !/redis|billing/i.test(line));
  document.setText(otherLines.join("\n"));
  expect(printDesignFile(document.design())).not.toMatch(/About redis|PCI scope|"images"/);
  return { document, original, text };
}

describe("a line that returns to an open proposal", () => {
  afterEach(() => vi.unstubAllGlobals());

  it("restores its items after a reload", async () => {
    const { document, original, text } = removeLinesInProposal();
    await document.reload();
    document.session().openProposal("cache");
    document.setText(text);
    expect(diffDesigns(original, document.design())).toEqual({});
  });

  it("restores its items after a switch to another proposal", () => {
    const { document, original, text } = removeLinesInProposal();
    for (const id of ["big", null, "cache"]) document.session().openProposal(id);
    document.setText(text);
    expect(diffDesigns(original, document.design())).toEqual({});
  });

  it("gets the edits that the current design made while the proposal was closed", async () => {
    const { document, original, text } = removeLinesInProposal();
    await document.reload();
    document.session().run("Edit", setNode, { id: "billing", description: "Audited" });
    await document.reload();
    document.session().openProposal("cache");
    document.setText(text);
    expect(document.design().nodes.get("billing")).toMatchObject({ description: "Audited", highlight: "violet" });
    expect(document.design().nodes.get("redis")).toEqual(original.nodes.get("redis"));
  });

  it("isn't confused with a component of the current design that took its ID", async () => {
    const { document } = removeLinesInProposal();
    document.session().openProposal(null);
    document.session().run("Add", setNode, { id: "redis", kind: "service", name: "Mail", position: { x: 900, y: 0 } });
    await document.reload();
    document.session().openProposal("cache");
    document.setText(`${showText(document.design()).text}\nshop -> redis`);
    const { nodes, annotations } = document.design();
    expect(nodes.get("redis")).not.toHaveProperty("description");
    expect(nodes.get("redis-2")).toMatchObject({ name: "Redis", description: "About redis" });
    expect(annotations.get("pin-redis")?.pinnedTo).toBe("redis-2");
  });

  it("restores its component if the current design deleted the caller", async () => {
    const { document } = removeLinesInProposal();
    document.session().openProposal(null);
    document.session().run("Delete", removeItems, { ids: ["shop"] });
    await document.reload();
    document.session().openProposal("cache");
    document.setText(`${showText(document.design()).text}\nusers -> redis`);
    expect(document.design().nodes.get("redis")).toMatchObject({ description: "About redis" });
    expect(document.design().nodes.has("shop")).toBe(false);
  });

  it("gives nothing to another proposal", async () => {
    const { document } = removeLinesInProposal();
    await document.reload();
    document.session().openProposal("big");
    document.setText(`${showText(document.design()).text}\nshop -> redis`);
    expect(printDesignFile(document.design())).not.toContain("About redis");
  });

  it("is forgotten with its proposal", () => {
    const session = removeLinesInProposal().document.session();
    session.runOnStored("Delete proposal", removeProposal, { id: "cache" });
    expect(session.getState().proposalRemovals).toEqual([]);
  });

  it("restores its items in a tab that reads them from the database", async () => {
    const { a, b, settle, finish, close } = await openTwoTabs({ kinds: kindDirectory });
    a.session.runOnStored("Open", () => succeed(shop), null);
    drawEachInProposal(a.session, "Cache", testPng("img"));
    a.session.openProposal("cache");
    const original = a.session.getDesign();
    a.session.run("Delete", removeItems, { ids: ["redis"] });
    await finish();
    void b.session.takeOver();
    await settle();
    await finish();
    b.session.openProposal("cache");
    const { design } = editText(b.session.getDesign(), showText(original).text, b.session.getTextHistory());
    expect(design.nodes.get("redis")).toEqual(original.nodes.get("redis"));
    expect(design.images.get("img")?.data).toBe(testPng().data);
    close();
  });

  it("leaves the undo history usable if its saved form is damaged", async () => {
    const { session, storage } = openSession(shop);
    session.openProposal("cache");
    session.run("Delete", removeItems, { ids: ["redis"] });
    await session.close();
    const damaged = JSON.parse(storage.editing ?? "");
    damaged.proposalRemovals[0].rewind = "none";
    const reopened = openSession(session.getStored(), undefined, JSON.stringify(damaged));
    expect(reopened.state()).toMatchObject({ canUndo: true, proposalRemovals: [] });
  });
});
