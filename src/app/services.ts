import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { snoozeMs } from "#src/editor/session/backup-reminder.ts";
import { hasEditsAtRisk } from "#src/editor/session/has-edits-at-risk.ts";
import type { DesignStorage } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import { createStorageHealth } from "#src/editor/session/storage-health.ts";
import { openBrowserStorage } from "#src/editor/storage/browser-storage.ts";
import { createWriterLock } from "#src/editor/storage/writer-lock.ts";
import { persistBackupReminder } from "#src/features/backup/storage/backup-reminder-storage.ts";
import { createBackgroundAnalyzer } from "./background-analyzer.ts";
import { writeHostedRoom } from "./collaboration/hosted-rooms.ts";
import { type DesignOverlay, navigate } from "./route.ts";

export const clock = { nowMs: () => Date.now() };

/**
 * The designs that are open in this tab. `sessions.ts`, which is lazy-loaded with the editor, opens and closes them.
 */
export const openDesigns = {
  session: null as Session | null,
  /**
   * The editor session for a design that another browser or window stores. Guests and interviewers can edit it if the
   * host allows.
   */
  mirror: null as Session | null,
  /** Resolves after the previously open design is saved and its lock is released. */
  closing: Promise.resolve(),
  /** Designs that haven't been saved yet, by the temporary ID in their URL. */
  unstored: new Map<string, Design>(),
  /**
   * Sessions that the user left with unsaved edits. They retry saving, and reopening the design resumes the session.
   */
  parked: new Map<string, OpenDesign>(),
};

/** Returns the session that this tab has open, or null if the current screen has no design. */
export function currentSession(): Session | null {
  return openDesigns.session ?? openDesigns.mirror;
}

export const health = createStorageHealth();
persistBackupReminder(health);

export const lock = createWriterLock(navigator.locks);

const browserStorage = openBrowserStorage({
  kinds: kindDirectory,
  clock,
  health,
  flush: async () => openDesigns.session?.flush(),
  onDataLoss: () => openDesigns.session?.forceSave(),
});

export const { connection } = browserStorage;

export const storage: DesignStorage = {
  ...browserStorage.storage,
  async remove(id) {
    const removed = await browserStorage.storage.remove(id);
    if (removed.ok) writeHostedRoom(id, null);
    return removed;
  },
};

/** Saves a new design and returns its ID. If saving fails, the design gets a temporary ID and a recovery note. */
export async function addDesign(design: Design): Promise<string> {
  const created = await storage.create(design);
  if (created.ok) return created.value.id;
  const id = `unstored-${crypto.getRandomValues(new Uint32Array(1))[0] ?? 0}`;
  openDesigns.unstored.set(id, design);
  storage.writeRecoveryNote(id, design, 1);
  return id;
}

const analyzeInBackground = createBackgroundAnalyzer(clock);

/** Analyzes an unopened design for the home page. Resolves to null if it can't be analyzed. */
export async function analyze(design: Design, load?: number): Promise<AnalysisReport | null> {
  const response = await analyzeInBackground(design, load);
  return "report" in response ? response.report : null;
}

/** Saves a new design and opens it. */
export async function openAsNew(design: Design, overlay?: DesignOverlay): Promise<void> {
  const id = await addDesign(design);
  navigate({ screen: "design", id, ...definedFields({ overlay }) });
}

export interface OpenDesign {
  readonly session: Session;
  close(): void;
}

/** Flushes pending writes so that the next read from storage is up to date. */
export async function flushOpenDesign(): Promise<void> {
  await openDesigns.closing;
  await openDesigns.session?.flush();
}

/** Saves the open design and those that were left unsaved. Returns false if closing the page would lose edits. */
export async function saveOpenDesigns(): Promise<boolean> {
  await openDesigns.closing;
  const sessions = liveSessions();
  await Promise.all(sessions.map((session) => session.flush()));
  const states = sessions.map(({ store }) => store.getState().saveState);
  return !states.some((each) => hasEditsAtRisk(each) || ["unsaved", "saving"].includes(each.state));
}

function liveSessions(): readonly Session[] {
  const parked = [...openDesigns.parked.values()].map(({ session }) => session);
  return openDesigns.session === null ? parked : [openDesigns.session, ...parked];
}

export function recordBackupTime(): void {
  health.setState({ backup: { savedAtMs: clock.nowMs(), putOffUntilMs: null } });
}

export function snoozeBackupReminder(): void {
  const { savedAtMs } = health.getState().backup;
  health.setState({ backup: { savedAtMs, putOffUntilMs: clock.nowMs() + snoozeMs } });
}

/** Saves open designs whenever the page might be about to close. */
export function flushWhenHidden(): void {
  const leave = () => {
    for (const session of liveSessions()) session.saveBeforeUnload();
  };
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "hidden") leave();
  });
  document.addEventListener("freeze", leave);
  window.addEventListener("pagehide", leave);
  window.addEventListener("beforeunload", (event) => {
    leave();
    // Prompt only if edits would be lost, because unnecessary prompts train users to ignore them.
    if (liveSessions().some(({ store }) => hasEditsAtRisk(store.getState().saveState))) event.preventDefault();
  });
}
