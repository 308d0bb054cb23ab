import { useCallback, useRef, useSyncExternalStore } from "react";
import { isReportOutdated } from "#src/editor/session/analysis-status.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSessionCommands } from "../ui-store/use-session.ts";

const indicatorDelayMs = 150;

const isReportStale = (state: SessionState): boolean => state.analysisFailure === null && isReportOutdated(state);

/** True if the displayed metrics have been stale for more than 150 ms. A faster analysis causes no extra render. */
export function useComputing(): boolean {
  const { store } = useSessionCommands();
  const isLate = useRef(false);
  const subscribe = useCallback(
    (notify: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const set = (value: boolean) => {
        isLate.current = value;
        notify();
      };
      const check = () => {
        if (isReportStale(store.getState())) {
          timer ??= setTimeout(set, indicatorDelayMs, true);
          return;
        }
        clearTimeout(timer);
        timer = undefined;
        set(false);
      };
      check();
      const unsubscribe = store.subscribe(check);
      return () => {
        unsubscribe();
        clearTimeout(timer);
      };
    },
    [store],
  );
  return useSyncExternalStore(subscribe, () => isLate.current);
}
