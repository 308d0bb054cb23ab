import type { Design } from "#src/core/design/document.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { WatchedFile } from "#src/io/files/watched-file.ts";
import { printContent, readContent } from "./file-content.ts";
import { type FileLink, updateLink } from "./file-links.ts";
import { requestFile } from "./request-file.ts";

export interface SyncOptions {
  /** Gets the design that the file replaced, if both had changed. */
  readonly saveCopy: (design: Design) => Promise<void>;
  /** Aborts when the design closes. It can then still be saved, but no longer changed. */
  readonly signal: AbortSignal;
}

const printouts = new WeakMap<Design, { readonly text: string; readonly printed: string }>();

async function print(design: Design, { isText }: FileLink): Promise<{ text: string; printed: string }> {
  const text = printouts.get(design)?.text ?? (await printContent(design, isText));
  return printouts.getOrInsertComputed(design, () => ({ text, printed: checksum(text) }));
}

/**
 * Loads the file if it changed, or else saves the design if that changed.
 * @returns the design that matches the file, or null if either changed again in the meantime
 */
export async function syncFile(
  session: Session,
  link: FileLink,
  { saveCopy, signal }: SyncOptions,
): Promise<Design | null> {
  const { getState } = session.store;

  async function record(synced: Design, version: string): Promise<Design> {
    const { printed } = await print(synced, link);
    await session.flush();
    updateLink(link.id, { version, printed, printedFormat: currentVersion }, getState().saveState.state !== "failed");
    return synced;
  }

  const changed = await requestFile(link);
  const { stored: design, revision } = getState();
  const { text, printed } = await print(design, link);
  const hasEdits = printed !== link.printed;
  if (changed === null) {
    if (!hasEdits) return design;
    const version = await requestFile(link, text);
    return version === null ? null : record(design, version);
  }
  const file: WatchedFile = JSON.parse(changed);
  // The page can close before it gets the response to a save.
  if (file.text.trimEnd() === text.trimEnd()) return record(design, file.version);
  const next = await readContent(design, file, session.getTextHistory("stored"));
  // A design file with comments can differ from the printout and still have the same design.
  if (!file.isText && (await print(next, link)).text === text) return record(design, file.version);
  if (signal.aborted || getState().stored !== design) return null;
  const label = `Load ${link.name}`;
  // The file has the current design, even if a proposal is open.
  const proposal = design.proposals.get(getState().proposalId ?? "");
  const rejection =
    proposal === undefined
      ? session.applyDesign(label, next, `${file.version} ${revision}`)
      : session.runOnStored(label, () => succeed(next), null);
  if (rejection !== null) throw new Error(rejection);
  if (proposal !== undefined) {
    // Opening it again places the components that the file gives no position.
    session.openProposal(proposal.id);
    if (getState().proposalId === null)
      session.notify("info", `"${proposal.name}" is no longer in ${link.name}. This is the current design.`);
  }
  const loaded = getState().stored;
  if (hasEdits) await saveCopy(design);
  return record(loaded, file.version);
}
