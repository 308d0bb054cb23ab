// @vitest-environment dom
import { act, screen } from "@testing-library/react";
import { afterEach, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { acceptProposal, removeProposal } from "#src/analysis/proposals/proposal-commands.ts";
import type { Decision, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { withoutCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import { indexById } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { loadLogos } from "#src/editor/shared/components/use-logo.ts";
import { embeddedDesignFile, setShareExtra } from "#src/editor/shared/shared-design.ts";
import { formats } from "#src/io/formats/formats.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { packLink, unpackDesign } from "#src/io/share-link/link.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click } from "#tests/support/dom/user.ts";
import { markdownOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { sharedReportContext } from "../report-context.ts";
import { ProposalOptions } from "./proposal-options.tsx";
import { ShareDialog } from "./share-dialog.tsx";

const text = `users 500/s -> api -> postgres
proposal "Plain" { api -> redis }
proposal "Replace the billing vendor" {
  note "Confidential until March."
  api -> new billing service
}`;
const secret = /billing vendor|Confidential/;
const accepted = applyCommand(withLayout(sketchFrom(text)), acceptProposal, { id: "plain", date: "2027-01-04" });

const copying: Decision = {
  id: "decision",
  title: "Plain",
  status: "accepted",
  date: "2027-01-04",
  alternatives: [{ title: "Replace the billing vendor", text: "Confidential until March." }],
  listsProposals: true,
};
const written: Decision = {
  id: "one-db",
  status: "accepted",
  date: "2027-01-04",
  title: "One database",
  alternatives: [{ title: "Use shards" }],
};
const older: Design = { ...accepted, decisions: indexById([copying, written]) };
const olderWithoutProposals = applyCommand(older, removeProposal, { id: "replace-the-billing-vendor" });

const previewText = (): string => screen.getByRole<HTMLTextAreaElement>("textbox", { name: "Export preview" }).value;

async function openOptions(design: Design): Promise<Session> {
  const { session } = await renderEditor(design, { children: <ProposalOptions tab="report" /> });
  await act(() => waitForState(session, ({ report }) => report !== null));
  act(() => setShareExtra(session, "design", true));
  return session;
}

afterEach(() => localStorage.clear());

function reportBlocks(session: Session, isFull: boolean) {
  return buildReport(sharedReportContext(session, isFull) ?? expect.unreachable(), { isFull }).blocks;
}

test.each([
  ["after accepting another", accepted],
  ["that a decision lists", older],
  ["that a decision lists, and that was deleted", olderWithoutProposals],
])("a proposal %s leaves only with Include proposals", async (_, design) => {
  const session = await openOptions(design);
  await screen.findByText("No proposals are included.");
  const linked = valueOrNull(unpackDesign(packLink(design, { include: ["notes"] }), kindDirectory));
  expect(printDesignFile(linked ?? expect.unreachable())).not.toMatch(secret);
  for (const isFull of [false, true]) expect(JSON.stringify(reportBlocks(session, isFull))).not.toMatch(secret);
  expect(embeddedDesignFile(session)).toContain("Plain");
  expect(embeddedDesignFile(session)).not.toMatch(secret);

  await click("switch", "Include proposals");
  await screen.findByText(/Replace the billing vendor\.$/, { selector: "p" });
  expect(markdownOf(reportBlocks(session, true))).toMatch(secret);
  expect(embeddedDesignFile(session)).toMatch(secret);
  for (const isFull of [false, true]) expect(markdownOf(reportBlocks(session, isFull))).not.toMatch(/Rejected alt/);
});

test("an alternative that the author wrote is shared without the proposals", async () => {
  const session = await openOptions(older);
  expect(embeddedDesignFile(session)).toContain("Use shards");
  expect(markdownOf(reportBlocks(session, false))).toContain("Alternative considered: Use shards.");
});

test.each(["draw.io", "Excalidraw"])("an export to %s has no copied proposal", async (tool) => {
  // Loading the writer and the icons on demand can take longer than the poll.
  const format = formats.find(({ title }) => title === tool);
  const input = { design: older, report: null, logos: await loadLogos(older) };
  await Promise.all([format?.write(input), format?.describeLosses?.(input)]);
  await renderEditor(older, { children: <ShareDialog initialTab="tools" extraTabs={[]} /> });
  await click("radio", tool);
  await click("switch", "Include editable design");
  await expect.poll(previewText).toContain("Use shards");
  expect(previewText()).not.toMatch(secret);
});

test("copies are also removed from a proposal that adds the decision", () => {
  const proposal = { id: "p", name: "P", change: { decisions: { records: [{ id: copying.id, after: copying }] } } };
  const design: Design = { ...accepted, decisions: new Map(), proposals: indexById([proposal]) };
  expect(printDesignFile(withoutCopiedProposals(design))).not.toMatch(secret);
});
