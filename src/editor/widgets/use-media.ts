import { useCallback, useMemo, useSyncExternalStore } from "react";
import { listen } from "./listen.ts";

/** True if a media query such as "(pointer: coarse)" currently matches. */
export function useMedia(query: string): boolean {
  // Reuse the list, because WebKit can render a page after unloading it, when `matchMedia` returns null.
  const list = useMemo(() => matchMedia(query), [query]);
  const subscribe = useCallback(
    (listener: () => void) => {
      return listen(list, "change", listener);
    },
    [list],
  );
  return useSyncExternalStore(subscribe, () => list.matches);
}
