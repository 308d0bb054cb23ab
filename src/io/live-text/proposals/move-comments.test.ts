import { expect, test } from "vitest";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { removeProposal, saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems, withoutDependents } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { parseDesign } from "#tests/support/editor/views.ts";
import { printEmbeddedDesign, printOutgoingDesign } from "../../outgoing-design.ts";
import { renameProposalWithBlock } from "../../text-syntax/proposals/rename-proposal-with-block.ts";
import { currentWording } from "../current-wording.ts";
import { editText, showText } from "../live-text.ts";

type Edit = (design: Design) => Design;

const start = "users 10/s -> shop -> pg\nshop -> ledger";
const withBlock = (lines: string): Design =>
  editText(emptyDesign(), `${start}\n\n# above\nproposal "Plan" { # header\n${lines}\n} # after`).design;
const planOf = (stored: Design): Proposal => stored.proposals.get("plan") as Proposal;
const openPlan = (stored: Design): Design => applyProposal(stored, planOf(stored)).design;
const textOf = (design: Design): string => showText(design).text;
const fileOf = (design: Design): string => printOutgoingDesign(design, currentWording(design));
const reopen: Edit = (design) => parseDesign(fileOf(design));
const remove =
  (id: string): Edit =>
  (design) =>
    finishEdit(design, applyCommand(design, removeItems, { ids: [id] }));
const rename =
  (id: string, name: string): Edit =>
  (design) =>
    finishEdit(design, applyCommand(design, renameNode, { id, name }));
const retype =
  (from: string | RegExp, to: string, isProposal = false): Edit =>
  (design) =>
    editText(design, textOf(design).replace(from, to), { isProposal }).design;
const inPlan =
  (edit: Edit): Edit =>
  (stored) =>
    applyCommand(stored, saveProposal, { ...planOf(stored), proposed: edit(openPlan(stored)) });
const typeInPlan = (lines: string): Edit => inPlan(retype(/$/, `\n${lines}`, true));

test("a design file reopens with the comments of a block in the same place", () => {
  const design = withBlock("  # hot keys\n  shop  ->  redis # sessions");
  expect(textOf(reopen(design))).toBe(textOf(design));
  expect(fileOf(reopen(design))).toBe(fileOf(design));
});

test("a block keeps its comments if its proposal is renamed", () => {
  const design = withBlock("  # hot keys\n  shop  ->  redis # sessions");
  const renamed = applyCommand(design, renameProposalWithBlock, { id: "plan", name: ' Say "go" ' });
  expect(textOf(reopen(renamed))).toBe(textOf(design).replace('"Plan"', '"Say \\"go\\""'));
});

test.each<[string, Edit]>([
  ["was typed", (design) => design],
  ["has no text", ({ text: _text, ...design }) => design],
])("a design file reopens with the comments typed in a proposal, if the current design %s", (_, prepare) => {
  const design = typeInPlan("# fallback\nshop -> mailer # receipts")(prepare(withBlock("shop -> redis")));
  expect(textOf(openPlan(reopen(design)))).toContain("# fallback\nshop -> mailer # receipts");
  expect([reopen(design), openPlan(reopen(design))].map(textOf)).toEqual([design, openPlan(design)].map(textOf));
  expect(printEmbeddedDesign(design, { include: ["proposals"] })).not.toMatch(/fallback|receipts|header/);
});

test.each<[string, Edit]>([
  ["shop -> falcon # secret", inPlan(remove("falcon"))],
  ["# secret\n# more\nshop -> falcon", inPlan(remove("falcon"))],
  ["shop -> falcon: secret", inPlan(remove("falcon"))],
  ["shop -> mailer\n  -> falcon # secret", inPlan(remove("falcon"))],
  ["falcon { # secret\n  # secret\n  mailer (service)\n} # secret", inPlan(remove("falcon"))],
  ["users -> ledger # secret\nledger x3", inPlan(remove("users-to-ledger"))],
  ["ledger x3 # secret", remove("ledger")],
  ["ledger x3 # secret", retype("\nshop -> ledger", "")],
  ["remove ledger # secret", remove("ledger")],
  ["remove shop -> ledger # secret", remove("shop-to-ledger")],
  ["rename ledger to Falcon # secret", remove("ledger")],
  [
    "journey Secret: writes 5/s { # secret\n  users -> shop # secret\n} # secret",
    inPlan((design) => withoutDependents(design, new Set(), new Set(["secret"]))),
  ],
  ["view Secret { # secret\n  shop # secret\n}", inPlan((design) => ({ ...design, views: new Map() }))],
  [
    'shop -> mailer: "secret"',
    inPlan((design) => ({ ...design, edges: mapValues(design.edges, (edge) => omit(edge, "name")) })),
  ],
  ["shop: secret", inPlan((design) => ({ ...design, annotations: new Map() }))],
  ["pg holds Secret # secret", inPlan((design) => ({ ...design, entities: new Map() }))],
  [
    "shop -> falcon # secret",
    (design) => inPlan(remove("falcon"))(retype("10/s -> shop -> pg\nshop", "10/s -> store -> pg\nstore")(design)),
  ],
])("deleting an item removes its comments from the block %j (%#)", (lines, edit) => {
  const design = withBlock(`${lines}\nshop -> redis # kept`);
  expect(fileOf(design)).toContain("secret");
  const file = fileOf(edit(design));
  expect(file).not.toMatch(/falcon|secret/i);
  for (const comment of ["# above", "# header", "# kept", "# after"]) expect(file).toContain(comment);
});

test.each([
  ["shop x3", "Store x3"],
  ["pg x3", "x3"],
  ["shop -> redis", "Store -> Redis"],
  ["remove ledger", "remove Ledger"],
  ["remove shop -> ledger", "remove Store -> Ledger"],
  ["rename shop to Mall", "rename Store to Mall"],
  ["change pg to DynamoDB", "DynamoDB"],
  ["journey Buy: writes 5/s { users -> shop }", "Users -> Store"],
])("a comment on %j stays with its statement after a rename", (line, statement) => {
  const design = rename("shop", "Store")(withBlock(`shop -> mailer\n${line} # why`));
  expect(textOf(reopen(design))).toMatch(new RegExp(`# why\n.*${statement}`));
  expect(fileOf(design)).not.toMatch(/Shop|shop ->|-> shop/);
});

test("a comment stays with its statement if a component is renamed on the canvas and then in the text", () => {
  const design = retype(
    "-> Store -> pg\nStore",
    "-> Mall -> pg\nMall",
  )(rename("shop", "Store")(withBlock("shop x3 # why")));
  expect(textOf(design)).toContain("# why\n  Mall x3");
});

test.each(["falcon", "ledger"])("a comment typed in a proposal is deleted with %s", (id) => {
  const design = typeInPlan(`${id} -> pg # secret\n\n# kept`)(withBlock("shop -> redis"));
  expect(fileOf(design)).toContain("secret");
  const file = fileOf(id === "ledger" ? remove(id)(design) : inPlan(remove(id))(design));
  expect(file).not.toMatch(new RegExp(`${id}|secret`, "i"));
  expect(file).toContain("# kept");
});

test("a deleted proposal's comments don't leave in the text of another proposal", () => {
  const both = retype(/$/, '\n\nproposal "Other" {\n  shop x2\n}')(withBlock("shop -> redis"));
  const edited = retype("shop x2", "shop x2\n  # secret")(typeInPlan("# kept")(both));
  expect(fileOf(edited)).toContain("secret");
  const file = fileOf(applyCommand(edited, removeProposal, { id: "other" }));
  expect(file).not.toContain("secret");
  expect(file).toContain("# kept");
});

test("a proposal's last comment stays in it, although a block directly follows the current design's lines", () => {
  const stored = editText(emptyDesign(), `${start}\nproposal "Plan" { shop x3 }`).design;
  const design = reopen(typeInPlan("# last")(stored));
  expect(textOf(openPlan(design))).toMatch(/# last$/);
  expect(textOf(design)).toBe(textOf(stored));
});

test("a block loses a replaced name that its ID made unnecessary", () => {
  const design = withBlock('rename "Ledger"@ledger to Mall');
  expect(fileOf(design)).toContain("@ledger");
  expect(fileOf(rename("ledger", "Books")(design))).not.toContain("Ledger");
});
