import { useEffect, useRef } from "react";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";

/** Shows each session notice once, as a toast. */
export function useNotices(): void {
  const notice = useSession((state) => state.notice);
  const session = useSessionCommands();
  const showToast = useToast();
  const shown = useRef(notice?.serial ?? 0);
  useEffect(() => {
    if (notice === null || notice.serial === shown.current) return;
    shown.current = notice.serial;
    const { text, tone, action } = notice;
    showToast({
      message: text,
      tone: tone === "problem" ? "over" : "neutral",
      ...(action && { actionLabel: action.label, onAction: action.run }),
      ...((action?.run === session.undo || action?.isForLastStep) && {
        signal: untilNextStep(session),
        durationMs: 10_000,
      }),
    });
  }, [notice, session, showToast]);
}

/** Aborts at the next edit or undo, after which a toast's Undo would revert something else. */
function untilNextStep({ store }: Session): AbortSignal {
  const controller = new AbortController();
  const unsubscribe = store.subscribe((state, previous) => {
    if (!hasChanged(state, previous, ["undoLabel", "redoLabel"])) return;
    controller.abort();
    unsubscribe();
  });
  return controller.signal;
}
