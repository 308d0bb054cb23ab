import { expect, onTestFinished, test, vi } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { checksum } from "#src/core/util/checksum.ts";
import type { Session } from "#src/editor/session/session.ts";
import { drawInProposal } from "#tests/support/editor/draw-in-proposal.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { printContent } from "./file-content.ts";
import { syncFile } from "./sync-file.ts";

// The real text engine runs in this thread.
vi.mock("#src/app/workers/text-engine.ts", async () => {
  const { editText, showText } = await import("#src/io/live-text/live-text.ts");
  const { currentWording } = await import("#src/io/live-text/current-wording.ts");
  return { currentWording, textEngine: { editText, showText } };
});

const namesIn = ({ nodes }: Design): string => [...nodes.values()].map(({ name }) => name).join();

function openProposal(): Session {
  const text = 'Users (client) 100/s -> Orders (service)\nproposal "Cache" { Orders -> Hot (cache) }';
  const { session } = openEditableSession(withLayout(sketchFrom(text)));
  session.openProposal("cache");
  return session;
}

async function changeFile(session: Session, edit: (text: string) => string, isText = true): Promise<void> {
  const text = await printContent(session.getStored(), isText);
  const file = { id: "file", name: "shop.txt", isText };
  vi.stubGlobal("fetch", async () => Response.json({ ...file, version: "2", text: edit(text) }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const link = { ...file, version: "1", designId: "d", token: "token", printed: checksum(text), printedFormat: 2 };
  const options = { saveCopy: () => expect.unreachable("Only the file changed"), signal: new AbortController().signal };
  expect(await syncFile(session, link, options)).toBe(session.getStored());
}

test("a file's changes reach the current design and the open proposal, as one undo step", async () => {
  const session = openProposal();
  await changeFile(session, (text) =>
    text.replace(/proposal "Cache" \{/, "Orders -> Audit (service)\n$&\n  Orders -> Warm (cache)\n"),
  );
  expect(session.getState().proposalId).toBe("cache");
  expect(namesIn(session.getStored())).toBe("Users,Orders,Audit");
  expect(namesIn(session.getDesign()).split(",").sort().join()).toBe("Audit,Hot,Orders,Users,Warm");
  expect(needsLayout(session.getDesign())).toBe(false);
  session.undo();
  expect(namesIn(session.getDesign())).toBe("Users,Orders,Hot");
});

test("places the open proposal's new components if a design file gives them no position", async () => {
  const session = openProposal();
  const unplaced = sketchFrom('Users (client) 100/s -> Orders (service)\nproposal "Cache" { Orders -> Warm (cache) }');
  await changeFile(session, () => printDesignFile(unplaced), false);
  expect(namesIn(session.getDesign())).toBe("Users,Orders,Warm");
  expect(needsLayout(session.getDesign())).toBe(false);
});

test("opens the current design and says so if the file no longer has the open proposal", async () => {
  const session = openProposal();
  await changeFile(session, (text) => text.replace(/proposal "Cache".*/s, ""));
  const { proposalId, stored, notice } = session.getState();
  expect([proposalId, stored.proposals.size]).toEqual([null, 0]);
  expect(notice?.text).toBe('"Cache" is no longer in shop.txt. This is the current design.');
});

test("a line in a proposal gets its drawing back after a switch to a branch without it", async () => {
  const session = openProposal();
  drawInProposal(session, "Cache");
  const { nodes, images } = session.getDesign();
  const branch = await printContent(session.getStored(), true);
  await changeFile(session, (text) => text.replace(/proposal "Cache".*/s, 'proposal "Cache" { Orders x3 }'));
  await changeFile(session, () => branch);
  expect(session.getDesign().nodes.get("hot")).toEqual(nodes.get("hot"));
  expect(session.getDesign().images).toEqual(images);
});

test("a proposal gets its drawing back after a switch to a branch without it", async () => {
  const session = openProposal();
  drawInProposal(session, "Cache");
  const original = session.getStored();
  const branch = await printContent(original, true);
  await changeFile(session, (text) => text.replace(/proposal "Cache".*/s, "Orders -> Audit (service)"));
  await changeFile(session, () => branch);
  const { proposals, images } = session.getStored();
  expect({ proposals, images }).toEqual({ proposals: original.proposals, images: original.images });
});
