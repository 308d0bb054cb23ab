import { useEffect } from "react";
import { cancelWaitingExports, exportWaitMessage, useIsExportWaiting } from "#src/editor/ui-store/export-wait.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";

/** A shorter wait would only flash the toast. */
const toastDelayMs = 150;

/** Shows a toast with a Cancel button while an export waits for the analysis. */
export function useExportProgress(): void {
  const session = useSessionCommands();
  const isWaiting = useIsExportWaiting();
  const showToast = useToast();
  useEffect(() => {
    if (!isWaiting) return;
    const shown = new AbortController();
    const message = (
      <>
        {exportWaitMessage}
        <ProgressBar label="Computing" value={null} delayMs={0} />
      </>
    );
    const onAction = (): void => cancelWaitingExports(session);
    const toast = { message, actionLabel: "Cancel", onAction, signal: shown.signal };
    const stopTimer = startTimer(() => showToast(toast), toastDelayMs);
    return () => {
      stopTimer();
      shown.abort();
    };
  }, [session, isWaiting, showToast]);
}
