import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import {
  isSketchLink,
  linkedLoad,
  linkedProposalId,
  packDesign,
  unpackDesign,
  withLoad,
  withoutNotes,
} from "./link.ts";

const stored = proposedShop();

test.each([null, "cache", "nothing"])("a link opens on the proposal that it was made on: %s", (id) => {
  const data = packDesign(stored, "", undefined, true, id);
  const opened = required(valueOrNull(unpackDesign(data, kindDirectory)), "the design");
  expect(printDesignFile(opened)).toBe(printDesignFile(stored));
  expect(linkedProposalId(data, opened)).toBe(id);
  expect(isSketchLink(data, opened)).toBe(true);
});

test("a link opens on the current design if its proposal doesn't exist", () => {
  expect(linkedProposalId(`${packDesign(stored)}/proposal9`, stored)).toBeNull();
});

test("a link without notes keeps a proposal's changes, but not its note or the notes that it adds", () => {
  const proposal = required(stored.proposals.get("cache"), "the proposal");
  const annotations = indexById([
    { id: "aside", type: "note", text: "Ask finance", position: { x: 0, y: 900 } } as const,
  ]);
  const proposed = { ...applyProposal(stored, proposal).design, annotations };
  const noted = required(valueOrNull(saveProposal(stored, { ...proposal, proposed })), "the design");
  expect(printDesignFile(noted)).toMatch(/Ask finance/);
  const file = printDesignFile(withoutNotes(noted));
  expect(file).toContain("Hot cache");
  expect(file).not.toMatch(/Reads repeat|Ask finance/);
});

test.each([0.1, 1, 4.87805, 100])("a link opens at the load that it was made at: %d", (load) => {
  const data = withLoad(packDesign(stored, "", undefined, false, "cache"), load);
  const opened = required(valueOrNull(unpackDesign(data, kindDirectory)), "the design");
  expect(linkedProposalId(data, opened)).toBe("cache");
  for (const received of [data, `${data}.`, data.replaceAll(".", "%2E")]) expect(linkedLoad(received)).toBe(load);
});

test("a link opens at peak load if its load is missing, and within the slider's range otherwise", () => {
  const suffixes = ["", "/load", "/load-2", "/load0", `/load${"9".repeat(400)}`];
  expect(suffixes.map((suffix) => linkedLoad(packDesign(stored) + suffix))).toEqual([1, 1, 1, 0.1, 100]);
});
