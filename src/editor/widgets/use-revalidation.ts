import { useContext, useEffect, useEffectEvent, useSyncExternalStore } from "react";
import { FieldStoreContext } from "./field-store.ts";

/** Calls `retry` whenever the design changes while a value is rejected, because a change elsewhere can make the value valid. */
export function useRevalidation(isRejected: boolean, retry: () => void): void {
  const fieldStore = useContext(FieldStoreContext);
  const version = useSyncExternalStore(fieldStore.subscribe, () => (isRejected ? fieldStore.version() : null));
  const onVersion = useEffectEvent(retry);
  useEffect(() => {
    // If another field changed the design since this render, skip revalidation. This field renders again and
    // revalidates with fresh props.
    if (version !== null && version === fieldStore.version()) onVersion();
  }, [fieldStore, version]);
}
