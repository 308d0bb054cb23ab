import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { isSketchLink, linkedLoad, linkedProposalId, packLink, unpackDesign, withLoad } from "./link.ts";

const stored = proposedShop();
const open = (data: string) => required(valueOrNull(unpackDesign(data, kindDirectory)), "the design");

test.each([null, "cache", "nothing"])(
  "a link opens on its proposal, and has the others on request: %s",
  (proposalId) => {
    const name = stored.proposals.get(proposalId ?? "")?.name;
    for (const include of [[], ["proposals"]] as const) {
      const data = packLink(stored, { proposalId, include, isSketch: true });
      const opened = open(data);
      const names = Array.from(opened.proposals.values(), (proposal) => proposal.name);
      expect(names).toEqual(include.length > 0 ? ["Add cache", "Do nothing"] : [name ?? []].flat());
      expect(opened.proposals.get(linkedProposalId(data, opened) ?? "")?.name).toBe(name);
      expect(isSketchLink(data, opened)).toBe(true);
    }
  },
);

test("a link opens on the current design if its proposal doesn't exist", () => {
  expect(linkedProposalId(`${packLink(stored)}/proposal9`, stored)).toBeNull();
});

test("a link without notes keeps a proposal's changes, but not its note or the notes that it adds", () => {
  const proposal = required(stored.proposals.get("cache"), "the proposal");
  const annotations = indexById([
    { id: "aside", type: "note", text: "Ask finance", position: { x: 0, y: 900 } } as const,
  ]);
  const proposed = { ...applyProposal(stored, proposal).design, annotations };
  const noted = required(valueOrNull(saveProposal(stored, { ...proposal, proposed })), "the design");
  expect(printDesignFile(noted)).toMatch(/Ask finance/);
  const file = printDesignFile(open(packLink(noted, { proposalId: "cache" })));
  expect(file).toContain("Hot cache");
  expect(file).not.toMatch(/Reads repeat|Ask finance/);
  const withNotes = printDesignFile(open(packLink(noted, { proposalId: "cache", include: ["notes"] })));
  expect(withNotes).toMatch(/Reads repeat.*Ask finance/s);
});

test.each([0.1, 1, 4.87805, 100])("a link opens at the load that it was made at: %d", (load) => {
  const data = withLoad(packLink(stored, { proposalId: "cache" }), load);
  const opened = open(data);
  expect(linkedProposalId(data, opened)).toBe("cache");
  for (const received of [data, `${data}.`, data.replaceAll(".", "%2E")]) expect(linkedLoad(received)).toBe(load);
});

test("a link opens at peak load if its load is missing, and within the slider's range otherwise", () => {
  const suffixes = ["", "/load", "/load-2", "/load0", `/load${"9".repeat(400)}`];
  expect(suffixes.map((suffix) => linkedLoad(packLink(stored) + suffix))).toEqual([1, 1, 1, 0.1, 100]);
});
