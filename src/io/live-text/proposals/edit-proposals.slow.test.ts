import { describe, expect, it, vi } from "vitest";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { currentWording } from "../current-wording.ts";
import { editText, showText } from "../live-text.ts";
import { writeDesignText } from "./write-proposals.ts";

vi.mock("#src/analysis/proposals/apply-proposal.ts", { spy: true });

const block = 'proposal "Cache" {\n  # Hot keys\n  shop  ->  redis\n  ledger x3\n}';
const text = `users 1k/s -> shop x2 -> pg\n\n# Option 1\n${block}\n\nshop -> ledger`;
const typed = editText(emptyDesign(), text).design;

const proposalOf = (stored: Design): Proposal => stored.proposals.get("cache") as Proposal;
const proposedIn = (stored: Design): Design => applyProposal(stored, proposalOf(stored)).design;

const drawing = { position: { x: 900, y: 700 }, highlight: "red" } as const;

function withDrawing(stored: Design): Design {
  const design = proposedIn(stored);
  const nodes = new Map(design.nodes).set("redis", { ...(design.nodes.get("redis") as DesignNode), ...drawing });
  return applyCommand(stored, saveProposal, { ...proposalOf(stored), proposed: { ...design, nodes } });
}

const styled = withDrawing(typed);
const edit = (from: string, to: string) => editText(styled, text.replace(from, to), { shownText: text });

describe("the text of a design with proposals", () => {
  it("keeps a block's wording and place, and the ranges around it", () => {
    const view = showText(styled);
    expect(view.text).toBe(text);
    expect(view.items.map(({ at }) => text.slice(at.from, at.to))).toContain("ledger");
    expect(typed.nodes.has("redis")).toBe(false);
  });

  it("doesn't apply an untouched proposal while the user types elsewhere", () => {
    vi.mocked(applyProposal).mockClear();
    const { design } = edit("x2 -> pg", "x5 -> pg, stripe");
    expect(applyProposal).not.toHaveBeenCalled();
    expect(proposalOf(design)).toBe(proposalOf(styled));
    expect(proposedIn(design).nodes.get("shop")?.settings).toMatchObject({ instances: 5 });
  });

  it.each([
    ["a line of the block", "ledger x3", "ledger x9"],
    ["the proposal's name", '"Cache"', '"Faster"'],
  ])("keeps positions and styles after an edit of %s", (_, from, to) => {
    const { design, view } = edit(from, to);
    expect(proposedIn(design).nodes.get("redis")).toMatchObject(drawing);
    expect([view.problems, showText(design).text]).toEqual([[], text.replace(from, to)]);
  });

  it.each([
    ["ledger x3", "remove ledgr", "No component is named “ledgr”. Expected “Ledger”."],
    ['"Cache" {', '"Cache {', expect.stringContaining("Finish the block")],
    ["x3\n}", "x3", expect.stringContaining("closing brace")],
  ])("keeps the proposal if %j becomes %j", (from, to, message) => {
    const { design, view } = edit(from, to);
    expect(view.text).toBe(text.replace(from, to));
    expect(view.problems[0]?.text).toEqual(message);
    expect([design.proposals, [...design.nodes.keys()]]).toEqual([styled.proposals, [...styled.nodes.keys()]]);
  });

  it("deletes a proposal with its block, and a block and its comments with its proposal", () => {
    expect(edit(block, "").design.proposals.size).toBe(0);
    const rest = "users 1k/s -> shop x2 -> pg\n\nshop -> ledger";
    expect(showText({ ...styled, proposals: new Map() }).text).toBe(rest);
    expect(currentWording({ ...styled, proposals: new Map() }).text?.lines?.join("\n")).toBe(rest);
  });

  it("follows a rename in the current design's lines", () => {
    const { design, view } = edit("-> shop", "-> store");
    expect(view.text).toContain("Ledger x3\n  # Hot keys\n  Store -> Redis");
    expect(design.text?.lines?.join("\n")).toBe(view.text);
  });

  it("has no trace of a renamed or deleted component", () => {
    const renamed = applyCommand(styled, renameNode, { id: "shop", name: "Store" });
    const stored = applyCommand(renamed, removeItems, { ids: ["ledger"] });
    expect(showText(stored).text).not.toMatch(/shop|ledger/i);
    expect(writeDesignText(stored)).not.toMatch(/Shop|ledger/);
  });

  it("reads a watched file's blocks against its new lines, and writes the file back unchanged", () => {
    const file = `${text.replace("x2", "x6")}\nproposal "Queue" { shop ~> sqs -> mailer } # Later\n`;
    const { design } = editText(styled, file, { isLiteral: true });
    expect([design.text?.lines?.join("\n"), showText(design).text]).toEqual([file, file]);
    expect(proposedIn(design).nodes.get("redis")).toMatchObject(drawing);
  });
});
