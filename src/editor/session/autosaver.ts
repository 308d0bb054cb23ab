import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { errorMessageOf, succeed } from "#src/core/util/result.ts";
import type {
  Clock,
  DesignStorage,
  LoadedDesign,
  SaveExtras,
  StorageError,
  StorageResult,
  UnsavedEdits,
  WriterLock,
} from "./ports.ts";
import type { SaveState, Session } from "./session.ts";

const debounceMs = 150;
/**
 * The longest that the debounce can delay a save. If the browser is killed during continuous typing, at most 500 ms of
 * input is lost: this delay plus one save.
 */
const maxWaitMs = 400;
const firstRetryMs = 1000;
const maxRetryMs = 30_000;

type LockHandle = NonNullable<Awaited<ReturnType<WriterLock["acquire"]>>>;

export interface SaverOptions {
  readonly designId: string;
  readonly storedRevision: number;
  /** False if the design has no record in storage yet. */
  readonly isStored: boolean;
  readonly unsaved: UnsavedEdits | undefined;
  readonly storage: DesignStorage;
  readonly lock: WriterLock;
  readonly clock: Clock;
  readonly current: () => { readonly design: Design; readonly revision: number };
  readonly extras: () => SaveExtras;
  /** Returns an ID for the user's ongoing edit of an input field, or null if the latest change isn't part of one. */
  readonly getFieldEdit: () => number | null;
  readonly onStateChange: (state: SaveState) => void;
  /** Called if the design was saved as a new record, because the original had a conflict or no longer existed. */
  readonly onMoved: (designId: string, reason: "conflict" | "vanished", name: string) => void;
  /** Called if this tab is read-only and its last edits had a conflict, so they were saved as a separate design. */
  readonly onCopied: (name: string) => void;
  /** Called before this tab becomes read-only because another took over. A change made during the call is saved. */
  readonly onLosingLock: () => void;
  /** Called with the stored design and its editing state if another tab changed them. */
  readonly onReloaded: (design: Design, editing: string | null) => void;
}

type LatestDesign = LoadedDesign & { readonly editing: string | null };

export interface Saver extends Pick<Session, "flush" | "saveBeforeUnload" | "forceSave" | "takeOver" | "close"> {
  scheduleSave(): void;
  isReadOnly(): boolean;
}

const lockedMessage = "This design is being edited in another tab. Take over to edit it here.";
const lockLostMessage = "Another tab took over editing this design. Take over to continue here.";

/**
 * Autosaves the open design. The state is "saved" only after the transaction with the current revision commits. If a
 * save fails, the edits stay in memory and the save is retried. A tab that loses the lock accepts no more edits, but
 * still saves the ones that it accepted.
 */
export function createSaver(options: SaverOptions): Saver {
  const { storage, clock } = options;
  let { designId, isStored } = options;
  let storedRevision = options.storedRevision;
  const openedRevision = options.current().revision;
  let savedRevision = options.isStored && options.unsaved === undefined ? openedRevision : Number.NaN;
  let lockHandle: LockHandle | null = null;
  let readOnly: { readonly message: string; readonly canTakeOver: boolean } | null = null;
  /** The error message of the last save, if it failed. */
  let failure = options.unsaved?.message ?? null;
  let savedAtMs = clock.nowMs();
  let commitCount = 0;
  /** Set from becoming read-only until this tab takes over and saves an edit. Another tab can save until then. */
  let stopWatching: (() => void) | null = null;
  let firstChangeMs: number | null = null;
  let timer: ReturnType<typeof setTimeout> | null = null;
  let runningSave: Promise<void> | null = null;
  let unloadSave: Promise<void> | null = null;
  let unloadSaveRevision = Number.NaN;
  /** The highest storage revision for which a save has started. */
  let startedRevision = storedRevision;
  let retryMs = firstRetryMs;
  let closed = false;
  /** The number of times that the browser has lost its stored data. */
  let storageLossCount = 0;
  /** Identifies the input field edit that was in progress at the last save, if any. */
  let savedFieldEdit: number | null = null;

  const isDirty = () => options.current().revision !== savedRevision;

  /** Derives the state instead of tracking it, so a save that ends late can't hide a takeover. */
  function currentState(): SaveState {
    if (readOnly !== null) {
      const hasUnsavedEdits = readOnly.canTakeOver && isDirty();
      const warning = hasUnsavedEdits && failure !== null ? ` Your latest edits aren't saved. ${failure}` : "";
      return { ...readOnly, state: "read-only", message: readOnly.message + warning, hasUnsavedEdits };
    }
    if (!isDirty()) return { state: "saved", atMs: savedAtMs };
    if (failure !== null) return { state: "failed", message: failure };
    return { state: runningSave === null ? "unsaved" : "saving" };
  }

  const reportState = () => options.onStateChange(currentState());

  function schedule(delayMs: number): void {
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(() => {
      timer = null;
      void saveUntilClean();
    }, delayMs);
  }

  function cancelTimer(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    firstChangeMs = null;
  }

  function becomeReadOnly(message: string, canTakeOver = true): void {
    readOnly = { message, canTakeOver };
    if (!closed) stopWatching ??= storage.watch(() => void refresh());
    reportState();
  }

  function adoptLock(newHandle: LockHandle): void {
    lockHandle = newHandle;
    readOnly = null;
    void newHandle.lost.then(() => {
      if (lockHandle !== newHandle || closed) return;
      lockHandle = null;
      options.onLosingLock();
      becomeReadOnly(lockLostMessage);
      void saveUntilClean();
    });
  }

  async function saveAsNewRecord(reason: "conflict" | "vanished", design: Design): Promise<StorageError | null> {
    const name = reason === "conflict" ? `${designName(design)} (conflicted copy)` : design.name;
    const created = await storage.create({ ...design, name }, isStored && readOnly === null ? undefined : designId);
    if (!created.ok) return created.problem;
    if (reason === "conflict" && readOnly !== null) {
      options.onCopied(name);
      return null;
    }
    lockHandle?.release();
    lockHandle = null;
    designId = created.value.id;
    isStored = true;
    storedRevision = created.value.revision;
    startedRevision = storedRevision;
    const newHandle = await options.lock.acquire(designId, false);
    if (newHandle !== null) adoptLock(newHandle);
    options.onMoved(designId, reason, created.value.name);
    return null;
  }

  async function saveOnce(): Promise<void> {
    const { design, revision } = options.current();
    reportState();
    startedRevision = Math.max(startedRevision, storedRevision + 1);
    const lossCountBefore = storageLossCount;
    const fieldEdit = options.getFieldEdit();
    const goesOn = readOnly === null && fieldEdit !== null && fieldEdit === savedFieldEdit;
    const extras = { ...options.extras(), ...(goesOn && { replacesPreviousVersion: goesOn }) };
    const saved = await storage.save(designId, design, storedRevision, extras);
    let error = saved.ok ? null : saved.problem;
    if (error?.code === "conflict") error = await saveAsNewRecord("conflict", design);
    else if (error?.code === "not-found") error = await saveAsNewRecord("vanished", design);
    if (saved.ok) storedRevision = Math.max(storedRevision, saved.value.revision);
    savedFieldEdit = saved.ok ? fieldEdit : null;
    if (error === null) markSaved(revision, lossCountBefore);
    else handleSaveError(error);
  }

  function markSaved(revision: number, lossCountBefore: number): void {
    // Another tab might have saved the same inherited edits, and then its later edits can follow them.
    if (readOnly === null && !Number.isNaN(savedRevision)) unwatch();
    // If the browser lost its storage during the save, treat this revision as unsaved.
    savedRevision = storageLossCount === lossCountBefore ? revision : Number.NaN;
    savedAtMs = clock.nowMs();
    failure = null;
    retryMs = firstRetryMs;
    commitCount += 1;
    reportState();
    if (stopWatching !== null) void refresh();
  }

  function unwatch(): void {
    stopWatching?.();
    stopWatching = null;
  }

  function handleSaveError(error: StorageError): void {
    if (error.code === "newer-version") {
      becomeReadOnly(error.message, false);
      return;
    }
    failure = error.message;
    reportState();
    if (!closed) schedule(retryMs);
    retryMs = Math.min(retryMs * 2, maxRetryMs);
  }

  /** Saves one revision at a time until no unsaved edits remain. Stops at the first failure. */
  function saveUntilClean(): Promise<void> {
    cancelTimer();
    runningSave ??= (async () => {
      await ready;
      while (isDirty()) {
        const before = savedRevision;
        if (unloadSave !== null) {
          await unloadSave;
          continue;
        }
        await saveOnce().catch((error: unknown) => {
          handleSaveError({ code: "unavailable", message: errorMessageOf(error) });
        });
        if (Object.is(savedRevision, before)) break;
      }
    })().finally(() => {
      runningSave = null;
    });
    return runningSave;
  }

  function saveBeforeUnload(): void {
    const { design, revision } = options.current();
    if (!isDirty() || closed || revision === unloadSaveRevision) return;
    const extras = { ...options.extras(), baseRevision: storedRevision };
    const nextRevision = isStored ? Math.max(startedRevision, storedRevision) + 1 : 1;
    const canWrite = lockHandle !== null && isStored;
    // The unload write detects a conflict only at its own revision. If it would skip one, it could overwrite another
    // tab's save, so prefer a recovery note.
    const needsNote = !canWrite || startedRevision > storedRevision;
    if ((needsNote && storage.writeRecoveryNote(designId, design, nextRevision, extras)) || !canWrite) {
      void saveUntilClean();
      return;
    }
    startedRevision = nextRevision;
    unloadSaveRevision = revision;
    const lossCountBefore = storageLossCount;
    savedFieldEdit = null;
    const pendingSave = storage
      .saveBeforeUnload(designId, design, startedRevision, extras)
      .then((saved) => {
        // If this save fails and the page stays open, the next regular save retries it.
        if (!saved.ok) return;
        storedRevision = Math.max(storedRevision, saved.value.revision);
        markSaved(revision, lossCountBefore);
      })
      .catch(() => {})
      .finally(() => {
        unloadSaveRevision = Number.NaN;
        if (unloadSave === pendingSave) unloadSave = null;
      });
    unloadSave = pendingSave;
    if (runningSave === null) schedule(debounceMs);
  }

  const ready: Promise<void> = options.lock
    .acquire(designId, false)
    .then((acquired) => {
      if (closed) acquired?.release();
      else if (acquired !== null) adoptLock(acquired);
      else {
        // The tab that holds the lock will save the pending edits, so treat them as saved and become read-only.
        if (options.unsaved !== undefined) savedRevision = openedRevision;
        failure = null;
        becomeReadOnly(lockedMessage);
      }
    })
    // If locks are unavailable, the revision check in each save still prevents a silent overwrite.
    .catch(() => {});

  options.unsaved?.claim();
  if (isDirty()) schedule(0);

  /** Loads again if this tab saved during the load, because the result might be older than that save. */
  async function loadLatest(): Promise<StorageResult<LatestDesign>> {
    const before = commitCount;
    const loaded = await storage.load(designId);
    const editing = await storage.loadEditingState(designId);
    if (commitCount !== before) return loadLatest();
    return loaded.ok ? succeed({ ...loaded.value, editing: editing.ok ? editing.value : null }) : loaded;
  }

  /** Shows another tab's edits. If this tab has unsaved edits too, its next save detects the conflict instead. */
  function applyLoaded({ design, summary, unsaved, editing }: LatestDesign): void {
    const inheritsEdits =
      unsaved !== undefined &&
      readOnly === null &&
      (!isDirty() || isEmpty(diffDesigns(design, options.current().design)));
    if (inheritsEdits || (!isDirty() && summary.revision !== storedRevision)) {
      storedRevision = summary.revision;
      startedRevision = storedRevision;
      options.onReloaded(design, unsaved?.editing ?? editing);
      cancelTimer();
      savedRevision = options.current().revision;
    }
    savedAtMs = summary.savedAtMs;
    if (inheritsEdits) {
      unsaved.claim();
      savedRevision = Number.NaN;
      handleSaveError({ code: "unavailable", message: unsaved.message });
    }
    reportState();
  }

  async function refresh(): Promise<void> {
    if (isDirty() || closed) return;
    const loaded = await loadLatest();
    if (loaded.ok && !closed) applyLoaded(loaded.value);
  }

  return {
    scheduleSave() {
      if (readOnly !== null || closed) return;
      const nowMs = clock.nowMs();
      reportState();
      firstChangeMs ??= nowMs;
      // Clamp the delay, so that setting the clock back can't postpone the save.
      schedule(clamp(firstChangeMs + maxWaitMs - nowMs, 0, debounceMs));
    },
    async flush() {
      // Save up to twice, because a save that was already running might not include the newest edits.
      await saveUntilClean();
      if (isDirty() && !closed && timer === null) await saveUntilClean();
    },
    saveBeforeUnload,
    forceSave() {
      storageLossCount += 1;
      if ((readOnly !== null && !isDirty()) || closed) return;
      savedRevision = Number.NaN;
      reportState();
      schedule(0);
    },
    isReadOnly: () => readOnly !== null,
    async takeOver() {
      await saveUntilClean();
      if (lockHandle !== null) return;
      const acquired = await options.lock.acquire(designId, true);
      if (acquired === null) return;
      const loaded = await loadLatest();
      if (!loaded.ok) {
        acquired.release();
        // Don't offer another takeover, because loading would fail the same way. The user must reload the page.
        becomeReadOnly(loaded.problem.message, false);
        return;
      }
      adoptLock(acquired);
      applyLoaded(loaded.value);
    },
    async close() {
      await saveUntilClean();
      closed = true;
      unwatch();
      cancelTimer();
      lockHandle?.release();
      lockHandle = null;
    },
  };
}
