import { Suspense } from "react";
import { assertNever } from "#src/core/util/assert-never.ts";
import type { SaveState } from "#src/editor/session/session.ts";
import { browserOnlySlice, fileStatusSlice } from "#src/editor/ui-store/file-status.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./top-bar.module.css";

const LazyBrowserOnlyNote = lazyComponent(async () => (await import("./browser-only-note.tsx")).BrowserOnlyNote);

const timeOfDay = new Intl.DateTimeFormat(undefined, { hour: "2-digit", minute: "2-digit", second: "2-digit" });
const dayAndTime = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short" });

function formatSaveTime(atMs: number): string {
  const savedAt = new Date(atMs);
  const isToday = savedAt.toDateString() === new Date().toDateString();
  return `Saved in this browser ${isToday ? `at ${timeOfDay.format(savedAt)}` : `on ${dayAndTime.format(savedAt)}`}`;
}

function formatSaveState(saveState: SaveState): string {
  switch (saveState.state) {
    case "saved":
      return "Saved locally";
    case "unsaved":
    case "saving":
      return "Saving…";
    case "failed":
      return "Not saved";
    case "lent":
      return saveState.message;
    case "read-only":
      return saveState.isFollowing === true ? saveState.message : "Read-only";
    default:
      return assertNever(saveState, "saveState");
  }
}

/**
 * Shows "Saved locally" only if storage matches the design on screen. Screen readers
 * announce only save problems, because every edit is saved and Ctrl+S shows its own toast.
 */
export function SaveIndicator() {
  const saveState = useSession((state) => state.saveState);
  const isFollowing = saveState.state === "read-only" && saveState.isFollowing === true;
  const hasProblem = saveState.state === "failed" || saveState.state === "read-only";
  const file = useUi(fileStatusSlice);
  const browserOnly = useUi(browserOnlySlice);
  // A banner announces a watched file's problem.
  if (file !== null && !hasProblem)
    return (
      <span className={styles["file"]}>
        <span className={styles["saved"]} data-state={file.problem ? "failed" : "saved"} title={file.label}>
          {file.label}
        </span>
        {browserOnly.length > 0 && !file.problem && (
          <Suspense>
            <LazyBrowserOnlyNote parts={browserOnly} />
          </Suspense>
        )}
      </span>
    );
  return (
    <>
      <span
        className={styles["saved"]}
        data-state={isFollowing ? "following" : saveState.state}
        title={saveState.state === "saved" ? formatSaveTime(saveState.atMs) : undefined}
      >
        {formatSaveState(saveState)}
      </span>
      <HiddenStatus>{hasProblem ? formatSaveState(saveState) : ""}</HiddenStatus>
    </>
  );
}
