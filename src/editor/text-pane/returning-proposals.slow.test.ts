import { afterEach, describe, expect, it, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { acceptProposal, removeProposal, renameProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { addImage } from "#src/core/design/commands/annotation-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { keepFitting } from "#src/core/design/removed/removed-proposals.ts";
import { succeed } from "#src/core/util/result.ts";
import { parseEditingState } from "#src/editor/session/editing-state.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { testPng } from "#tests/support/design/sample-images.ts";
import { drawEachInProposal, drawInProposal } from "#tests/support/editor/draw-in-proposal.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { openTextDocument } from "#tests/support/editor/text-document.ts";
import { openText } from "#tests/support/editor/text-sync.ts";
import { openTwoTabs } from "#tests/support/editor/two-tabs.ts";

const current = "users 500/s -> api -> postgres";
const block = 'proposal "Cache" { api -> redis }';
const text = `${current}\n${block}`;
const shop = withLayout(editText(emptyDesign(), text).design);

function openDrawn(isLiteral = false) {
  const document = openTextDocument(shop, { isLiteral });
  drawInProposal(document.session(), "Cache");
  return document;
}

function proposed(stored: Design, name: string): Design {
  const proposal = [...stored.proposals.values()].find((each) => each.name === name) ?? expect.unreachable(name);
  return applyProposal(stored, proposal).design;
}

function expectDrawing(stored: Design): void {
  const { nodes, annotations, images } = proposed(stored, "Cache");
  const redis = nodes.get("redis");
  expect(redis).toMatchObject({ position: { x: -2000, y: 77 }, icon: "none" });
  expect(images.get(redis?.image ?? "")?.data).toBe(testPng().data);
  expect([...annotations.values()].map((each) => each.text)).toContain("Sticky in Cache");
}

describe("a proposal that returns", () => {
  afterEach(() => vi.unstubAllGlobals());

  it.each([false, true])("gets everything back if its block is uncommented (reload: %s)", async (reloads) => {
    const document = openDrawn();
    const original = document.design();
    const first = await openText(original, document.session());
    first.select("postgres\n");
    first.insert("# ");
    await first.sync.close();
    expect(printDesignFile(document.design())).not.toMatch(/Sticky|"images"/);
    if (reloads) await document.reload();
    const second = await openText(original, document.session());
    second.select("", "# ");
    second.insert("");
    await second.sync.endRun();
    expect(diffDesigns(original, document.design())).toEqual({});
  });

  it("gets its image back from the database in a tab that takes over", async () => {
    const { a, b, finish, settle, close } = await openTwoTabs({ kinds: kindDirectory });
    a.session.runOnStored("Open", () => succeed(shop), null);
    drawInProposal(a.session, "Cache");
    a.session.runOnStored("Delete proposal", removeProposal, { id: "cache" });
    await finish();
    void b.session.takeOver();
    await settle();
    await finish();
    expectDrawing(editText(b.session.getStored(), text, b.session.getTextHistory()).design);
    close();
  });

  it("follows its block's new lines, and says that it restored the rest", () => {
    const document = openDrawn();
    document.setText(current);
    const { problems } = document.setText(`${current}\nproposal "Cache" { note "Hot keys"; api -> redis x3 }`);
    expectDrawing(document.design());
    expect(document.design().proposals.get("cache")?.note).toBe("Hot keys");
    expect(problems).toMatchObject([{ text: "Restored with its earlier position and details.", isNote: true }]);
  });

  it("keeps its image apart from one that took the image's ID", () => {
    const document = openDrawn();
    document.setText(current);
    const image = testPng("img", 5, 5);
    const annotation = { id: "photo", position: { x: 0, y: 900 }, size: { width: 50, height: 50 } };
    expect(document.session().run("Add", addImage, { image, annotation, kinds: kindDirectory })).toBeNull();
    document.setText(text);
    expectDrawing(document.design());
    expect(document.design().images.get("img")).toEqual(image);
  });

  it("isn't confused with a new proposal that took its ID", () => {
    const document = openDrawn();
    document.setText(current);
    document.setText(`${current}\nproposal "Cache!" { api x3 }`);
    document.setText(`${text}\nproposal "Cache!" { api x3 }`);
    expectDrawing(document.design());
    expect(proposed(document.design(), "Cache!").annotations.size).toBe(0);
  });

  it("is kept apart from another branch's proposal in the same place", async () => {
    const document = openDrawn(true);
    const otherBranch = `${current}\nproposal "Queue" { api ~> sqs }`;
    document.setText(otherBranch);
    expect(printDesignFile(document.design())).not.toContain("Sticky");
    drawInProposal(document.session(), "Queue", testPng("img", 5, 5));
    const queue = document.design();
    await document.reload();
    document.setText(text);
    expectDrawing(document.design());
    expect(printDesignFile(document.design())).not.toContain("Sticky in Queue");
    document.setText(otherBranch);
    expect(diffDesigns(queue, document.design())).toEqual({});
  });

  it("was renamed, not removed, if a file changes its name and keeps a statement", () => {
    const document = openDrawn(true);
    document.setText(`${current}\nproposal "Faster" { api -> redis; api x3 }`);
    expect(proposed(document.design(), "Faster").nodes.get("redis")?.icon).toBe("none");
  });
});

describe.each([false, true])("a line that returns to its block (watched file: %s)", (isLiteral) => {
  const withLines = (...lines: readonly string[]): string =>
    [current, 'proposal "Cache" {', "api x3", ...lines, "}"].join("\n");

  function openWithLine(line = "api -> redis") {
    const document = openTextDocument(shop, { isLiteral });
    document.setText(withLines(line));
    drawEachInProposal(document.session(), "Cache", testPng("img"));
    return document;
  }

  it.each(["api -> redis", "hot { redis }; api -> redis"])("gets everything back after a reload: %s", async (line) => {
    const document = openWithLine(line);
    const original = document.design();
    document.setText(withLines());
    expect(printDesignFile(document.design())).not.toMatch(/About|"images"/);
    await document.reload();
    const { problems } = document.setText(withLines(line));
    expect(diffDesigns(proposed(original, "Cache"), proposed(document.design(), "Cache"))).toEqual({});
    expect(problems).toMatchObject([{ text: "Restored with its earlier position and details.", isNote: true }]);
    expect(document.session().getState().removedItems.proposals).toBeUndefined();
  });

  it("gets its drawing back after it was deleted on the canvas, and the proposal was renamed", () => {
    const document = openWithLine();
    const session = document.session();
    session.openProposal("cache");
    session.run("Delete", removeItems, { ids: ["redis"] });
    session.openProposal(null);
    session.runOnStored("Rename", renameProposal, { id: "cache", name: "Faster" });
    document.setText(withLines("api -> redis").replace("Cache", "Faster"));
    expect(proposed(document.design(), "Faster").nodes.get("redis")?.description).toBe("About redis");
  });

  it("moves a card that took its place", () => {
    const document = openWithLine();
    const positionOf = (id: string) => proposed(document.design(), "Cache").nodes.get(id)?.position;
    const position = positionOf("redis");
    document.setText(withLines("api -> mail"));
    drawInProposal(document.session(), "Cache");
    expect(positionOf("mail")).toEqual(position);
    document.setText(withLines("api -> mail", "api -> redis"));
    expect(positionOf("redis")).toEqual(position);
    expect(positionOf("mail")).not.toEqual(position);
  });

  it("gives nothing to the same line in another block", () => {
    const document = openWithLine();
    document.setText(`${withLines()}\nproposal "Other" { api x2 }`);
    document.setText(`${withLines()}\nproposal "Other" { api -> redis }`);
    expect(proposed(document.design(), "Other").nodes.get("redis")).not.toHaveProperty("description");
  });
});

describe("a new proposal with an earlier one's name", () => {
  it("gets nothing from an accepted one", () => {
    const document = openDrawn();
    document.session().runOnStored("Accept", acceptProposal, { id: "cache", date: "2027-01-04" });
    document.session().run("Delete", removeItems, { ids: ["redis", "sticky-cache"] });
    document.setText(text);
    expect(printDesignFile(document.design())).not.toContain("Sticky");
  });

  it("gets nothing from a deleted one if it's added on the canvas, and replaces it", () => {
    const document = openDrawn();
    const session = document.session();
    session.runOnStored("Delete proposal", removeProposal, { id: "cache" });
    session.keepAsProposal("Cache", withoutProposals(session.getStored()));
    session.openProposal(null);
    expect(printDesignFile(document.design())).not.toContain("Sticky");
    document.setText(current);
    document.setText(text);
    expect(printDesignFile(document.design())).not.toContain("Sticky");
  });
});

describe("removed proposals", () => {
  it("are saved without image data, and the other removed items load without them", async () => {
    const { session, storage } = openSession(openDrawn().design());
    session.run("Delete", removeItems, { ids: ["users"] });
    session.runOnStored("Delete proposal", removeProposal, { id: "cache" });
    await session.close();
    expect(storage.editing).not.toContain(testPng().data);
    const saved = JSON.parse(storage.editing ?? "");
    const { proposals, ...removed } = saved.removed;
    expect(proposals).toHaveLength(1);
    const { removedItems } = parseEditingState(JSON.stringify({ ...saved, removed }), shop);
    expect(removedItems?.items).toContainEqual({ table: "nodes", id: "users" });
  });

  it("forget the oldest at the size limit", () => {
    const removed = ["new", "middle", "old"].map((id) => ({ id, name: id, note: "x".repeat(1000), change: {} }));
    expect(keepFitting(removed, 2500)).toEqual(removed.slice(0, 2));
  });
});
