import { createSaver, type Saver, type SaverOptions } from "./autosaver.ts";
import type { SaveState } from "./session.ts";

interface TrashAwareSaverOptions extends SaverOptions {
  readonly isTrashed: boolean;
  /** The state until the saver first reports one. */
  readonly initialState: SaveState;
  readonly currentId: () => string;
}

const message = "This design is in the trash. Restore it to edit it.";

/**
 * Creates a saver that's read-only while its design is in the trash. It still saves the edits that it accepted before
 * it learned of the move, and that save restores the design.
 */
export function createTrashAwareSaver(options: TrashAwareSaverOptions): Saver {
  /** Set while the design is in the trash. Later changes, such as an automatic layout, must not restore it. */
  let trashed = options.isTrashed ? options.current() : null;
  let saveState = options.initialState;

  function currentState(): SaveState {
    if (trashed === null) return saveState;
    const hasUnsavedEdits =
      saveState.state === "read-only" ? saveState.hasUnsavedEdits === true : saveState.state !== "saved";
    return { state: "read-only", message, isTrashed: true, hasUnsavedEdits };
  }

  const reportState = (): void => options.onStateChange(currentState());

  const saver = createSaver({
    ...options,
    current: () => trashed ?? options.current(),
    onStateChange(next) {
      saveState = next;
      reportState();
    },
  });

  const unsubscribe = options.storage.onWrite(({ id, trashedAtMs }) => {
    const isTrashed = trashedAtMs !== null;
    if (id !== options.currentId() || isTrashed === (trashed !== null)) return;
    if (isTrashed) options.onLosingLock();
    trashed = isTrashed ? options.current() : null;
    reportState();
    saver.scheduleSave();
  });

  reportState();

  return {
    ...saver,
    isReadOnly: () => trashed !== null || saver.isReadOnly(),
    async close() {
      await saver.close();
      unsubscribe();
    },
  };
}
