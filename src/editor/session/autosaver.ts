import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type {
  Clock,
  DesignStorage,
  LoadedDesign,
  SaveExtras,
  StorageError,
  UnsavedEdits,
  WriterLock,
} from "./ports.ts";
import type { SaveState } from "./session.ts";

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
  /** Called with the stored design if another tab might have changed it while this session was read-only. */
  readonly onReloaded: (design: Design) => void;
}

export interface Saver {
  scheduleSave(): void;
  /** Saves immediately. Resolves when all edits so far are saved or the save fails. */
  flush(): Promise<void>;
  /** Starts a save synchronously, for use when the page is hidden or unloads. */
  saveBeforeUnload(): void;
  /** Marks the design as unsaved and saves it again. Call this if the browser might have lost its storage. */
  forceSave(): void;
  isReadOnly(): boolean;
  /** Reloads the design that another tab saved. Does nothing if this tab is the writer or has unsaved edits. */
  refresh(): Promise<void>;
  takeOver(): Promise<void>;
  close(): Promise<void>;
}

const lockedMessage = "This design is being edited in another tab. Take over to edit it here.";
const lockLostMessage = "Another tab took over editing this design. Take over to continue here.";

/**
 * Autosaves the open design. The state is "saved" only after the transaction with the current revision commits. If a
 * save fails, the edits stay in memory and the save is retried.
 */
export function createSaver(options: SaverOptions): Saver {
  const { storage, clock } = options;
  let { designId, isStored } = options;
  let storedRevision = options.storedRevision;
  const openedRevision = options.current().revision;
  let savedRevision = options.isStored && options.unsaved === undefined ? openedRevision : Number.NaN;
  let lockHandle: LockHandle | null = null;
  let readOnlyReason: string | null = null;
  let dueAtMs: number | null = null;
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
    dueAtMs = null;
    firstChangeMs = null;
  }

  function becomeReadOnly(message: string, canTakeOver = true): void {
    readOnlyReason = message;
    cancelTimer();
    options.onStateChange({ state: "read-only", message, canTakeOver });
  }

  function adoptLock(newHandle: LockHandle): void {
    lockHandle = newHandle;
    readOnlyReason = null;
    void newHandle.lost.then(() => {
      if (lockHandle !== newHandle || closed) return;
      lockHandle = null;
      becomeReadOnly(lockLostMessage);
    });
  }

  async function saveAsNewRecord(reason: "conflict" | "vanished", design: Design): Promise<StorageError | null> {
    const name = reason === "conflict" ? `${design.name} (conflicted copy)` : design.name;
    const created = await storage.create({ ...design, name }, isStored ? undefined : designId);
    if (!created.ok) return created.problem;
    lockHandle?.release();
    lockHandle = null;
    designId = created.value.id;
    isStored = true;
    storedRevision = created.value.revision;
    startedRevision = storedRevision;
    const newHandle = await options.lock.acquire(designId, false);
    if (newHandle !== null) adoptLock(newHandle);
    options.onMoved(designId, reason, name);
    return null;
  }

  async function saveOnce(): Promise<void> {
    const { design, revision } = options.current();
    options.onStateChange({ state: "saving" });
    startedRevision = Math.max(startedRevision, storedRevision + 1);
    const lossCountBefore = storageLossCount;
    const fieldEdit = options.getFieldEdit();
    const goesOn = fieldEdit !== null && fieldEdit === savedFieldEdit;
    const extras = { ...options.extras(), ...(goesOn && { replacesPreviousVersion: goesOn }) };
    const saved = await storage.save(designId, design, storedRevision, extras);
    let error = saved.ok ? null : saved.problem;
    if (error?.code === "conflict") error = await saveAsNewRecord("conflict", design);
    else if (error?.code === "not-found") error = await saveAsNewRecord("vanished", design);
    if (saved.ok) storedRevision = Math.max(storedRevision, saved.value.revision);
    savedFieldEdit = saved.ok ? fieldEdit : null;
    if (error !== null) {
      handleSaveError(error);
      return;
    }
    retryMs = firstRetryMs;
    // If the browser lost its storage during the save, treat this revision as unsaved.
    savedRevision = storageLossCount === lossCountBefore ? revision : Number.NaN;
    options.onStateChange(isDirty() ? { state: "unsaved" } : { state: "saved", atMs: clock.nowMs() });
  }

  function handleSaveError(error: StorageError): void {
    if (error.code === "newer-version") {
      becomeReadOnly(error.message, false);
      return;
    }
    options.onStateChange({ state: "failed", message: error.message });
    if (!closed) schedule(retryMs);
    retryMs = Math.min(retryMs * 2, maxRetryMs);
  }

  /** Saves one revision at a time until no unsaved edits remain. Stops at the first failure. */
  function saveUntilClean(): Promise<void> {
    cancelTimer();
    runningSave ??= (async () => {
      await ready;
      while (isDirty() && readOnlyReason === null) {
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
    if (!isDirty() || readOnlyReason !== null || closed || revision === unloadSaveRevision) return;
    const extras = { ...options.extras(), baseRevision: storedRevision };
    if (lockHandle === null || !isStored) {
      const noteRevision = isStored ? Math.max(startedRevision, storedRevision) + 1 : 1;
      storage.writeRecoveryNote(designId, design, noteRevision, extras);
      void saveUntilClean();
      return;
    }
    startedRevision = Math.max(startedRevision, storedRevision) + 1;
    unloadSaveRevision = revision;
    const lossCountBefore = storageLossCount;
    savedFieldEdit = null;
    const pendingSave = storage
      .saveBeforeUnload(designId, design, startedRevision, extras)
      .then((saved) => {
        // If this save fails and the page stays open, the next regular save retries it.
        if (!saved.ok || storageLossCount !== lossCountBefore) return;
        storedRevision = Math.max(storedRevision, saved.value.revision);
        savedRevision = revision;
        options.onStateChange(isDirty() ? { state: "unsaved" } : { state: "saved", atMs: clock.nowMs() });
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
        becomeReadOnly(lockedMessage);
      }
    })
    // If locks are unavailable, the revision check in each save still prevents a silent overwrite.
    .catch(() => {});

  options.unsaved?.claim();
  if (isDirty()) schedule(0);

  function applyLoaded({ design, summary }: LoadedDesign): void {
    storedRevision = summary.revision;
    startedRevision = storedRevision;
    options.onReloaded(design);
    savedRevision = options.current().revision;
  }

  return {
    scheduleSave() {
      if (readOnlyReason !== null || closed) return;
      const nowMs = clock.nowMs();
      if (runningSave === null) options.onStateChange({ state: "unsaved" });
      firstChangeMs ??= nowMs;
      const latestMs = firstChangeMs + maxWaitMs;
      dueAtMs = Math.min(nowMs + debounceMs, latestMs);
      // Clamp the delay, so that setting the clock back can't postpone the save.
      schedule(clamp(dueAtMs - nowMs, 0, debounceMs));
    },
    async flush() {
      // Save up to twice, because a save that was already running might not include the newest edits.
      await saveUntilClean();
      if (isDirty() && readOnlyReason === null && !closed && timer === null) await saveUntilClean();
    },
    saveBeforeUnload,
    forceSave() {
      storageLossCount += 1;
      if (readOnlyReason !== null || closed) return;
      savedRevision = Number.NaN;
      options.onStateChange({ state: "unsaved" });
      schedule(0);
    },
    isReadOnly: () => readOnlyReason !== null,
    async refresh() {
      if (readOnlyReason === null || isDirty() || closed) return;
      const loaded = await storage.load(designId);
      if (!loaded.ok || readOnlyReason === null || isDirty() || closed) return;
      if (loaded.value.summary.revision !== storedRevision) applyLoaded(loaded.value);
    },
    async takeOver() {
      await ready;
      if (lockHandle !== null) return;
      const acquired = await options.lock.acquire(designId, true);
      if (acquired === null) return;
      const loaded = await storage.load(designId);
      if (!loaded.ok) {
        acquired.release();
        // Don't offer another takeover, because loading would fail the same way. The user must reload the page.
        becomeReadOnly(loaded.problem.message, false);
        return;
      }
      const unsavedEdits = isDirty();
      adoptLock(acquired);
      const { design, unsaved } = loaded.value;
      if (unsaved !== undefined && (!unsavedEdits || isEmpty(diffDesigns(design, options.current().design)))) {
        unsaved.claim();
        applyLoaded(loaded.value);
        savedRevision = Number.NaN;
        handleSaveError({ code: "unavailable", message: unsaved.message });
      } else if (loaded.value.summary.revision === storedRevision) {
        options.onStateChange(unsavedEdits ? { state: "unsaved" } : { state: "saved", atMs: clock.nowMs() });
        if (unsavedEdits) schedule(0);
      } else if (unsavedEdits) {
        // Both tabs changed the design. The scheduled save detects the conflict and keeps both versions.
        schedule(0);
      } else {
        applyLoaded(loaded.value);
        options.onStateChange({ state: "saved", atMs: loaded.value.summary.savedAtMs });
      }
    },
    async close() {
      await saveUntilClean();
      closed = true;
      cancelTimer();
      lockHandle?.release();
      lockHandle = null;
    },
  };
}
