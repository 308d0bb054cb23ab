import { errorMessageOf } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { fileStatusSlice } from "#src/editor/ui-store/file-status.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { InvalidFileError } from "./file-content.ts";
import { findActiveLink } from "./file-links.ts";
import { disconnectedMessage } from "./request-file.ts";
import { type SyncOptions, syncFile } from "./sync-file.ts";

const pollIntervalMs = 250;

/** Syncs a design with its file until the signal aborts. Only the tab that can edit the design does so. */
export function followFile(session: Session, options: SyncOptions): void {
  const ui = uiStore(session);
  const { signal } = options;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let fileName = "";

  async function sync(): Promise<void> {
    const { designId, saveState } = session.getState();
    // Another tab can renew the token.
    const link = findActiveLink(designId);
    if (link === undefined || saveState.state === "read-only") return ui.set(fileStatusSlice, null);
    fileName = link.name;
    try {
      const synced = await syncFile(session, link, options);
      if (synced === session.getStored()) ui.set(fileStatusSlice, { label: `Saved to ${link.name}` });
    } catch (error) {
      const problem = errorMessageOf(error);
      const label = `${problem === disconnectedMessage ? "Disconnected from" : "Not saved to"} ${link.name}`;
      ui.set(fileStatusSlice, { label: error instanceof InvalidFileError ? `Error in ${link.name}` : label, problem });
    }
  }

  async function poll(): Promise<void> {
    await navigator.locks.request("plimsoll.watched-file", sync);
    if (!signal.aborted) timer = setTimeout(poll, pollIntervalMs);
  }

  // Flush first, so that the session learns whether another tab has the lock for saving this design.
  void session.flush().then(poll);
  const unsubscribe = session.onChange(() => {
    const status = ui.get(fileStatusSlice);
    if (status && !status.problem) ui.set(fileStatusSlice, { label: `Saving to ${fileName}` });
  });
  signal.addEventListener("abort", () => {
    unsubscribe();
    clearTimeout(timer);
    // Saves the last edit.
    void poll();
  });
}
