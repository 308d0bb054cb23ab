import type { DesignSummary, StorageResult } from "#src/editor/session/ports.ts";

/**
 * Calls the listener with the design list immediately and whenever `listeners` are notified. Rapid changes are
 * coalesced.
 */
export function watchDesigns(
  list: () => Promise<StorageResult<readonly DesignSummary[]>>,
  listeners: Set<() => void>,
  listener: (designs: readonly DesignSummary[]) => void,
): () => void {
  let isReading = false;
  let isStale = false;
  const refresh = () => {
    isStale = true;
    if (isReading) return;
    isReading = true;
    void readAndNotify().finally(() => {
      isReading = false;
    });
  };
  const readAndNotify = async () => {
    while (isStale) {
      isStale = false;
      const result = await list();
      if (result.ok && listeners.has(refresh)) listener(result.value);
    }
  };
  listeners.add(refresh);
  refresh();
  return () => listeners.delete(refresh);
}
