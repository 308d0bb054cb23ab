import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "./ui-store.ts";

/** One function for each export that waits for an analysis. It cancels that export. */
const waitsSlice = defineSlice<readonly (() => void)[]>(() => []);

export const exportWaitMessage = "The export starts when the analysis finishes…";

/** Shows progress until an analysis that an export needs ends. Rejects with an `AbortError` if the user cancels. */
export function withExportProgress<Value>(session: Session, analysis: Promise<Value>): Promise<Value> {
  const ui = uiStore(session);
  return new Promise((resolve, reject) => {
    function end(): void {
      const others = ui.get(waitsSlice).filter((other) => other !== cancel);
      ui.set(waitsSlice, others);
    }
    function cancel(): void {
      end();
      reject(new DOMException("The user canceled the export.", "AbortError"));
    }
    ui.set(waitsSlice, [...ui.get(waitsSlice), cancel]);
    analysis.finally(end).then(resolve, reject);
  });
}

export function cancelWaitingExports(session: Session): void {
  for (const cancel of uiStore(session).get(waitsSlice)) cancel();
}

export function useIsExportWaiting(): boolean {
  return useUi(waitsSlice, (waits) => waits.length > 0);
}
