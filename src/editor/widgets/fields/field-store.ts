import { createContext, useContext, useEffect, useEffectEvent, useSyncExternalStore } from "react";
import type { FieldDraft } from "#src/core/util/field-draft.ts";
import { addListener, callAll } from "#src/core/util/listeners.ts";

/** Tracks which field is being edited, and stores drafts: typed text that hasn't been accepted. */
export interface FieldStore {
  /** Starts an edit. All changes until `leave` form one undo step. */
  enter(field: string): void;
  leave(field: string): void;
  /** Returns a function that reverts the edit to this point, and returns true if that changed anything. */
  checkpoint?(): () => boolean;
  getDraft(key: string): FieldDraft | undefined;
  setDraft(key: string, draft: FieldDraft | null): void;
  /**
   * Returns a token that changes whenever rejected input might have become valid. Null while such input must not be
   * revalidated.
   */
  version(): object | null;
  /** Calls the listener when a draft might have changed. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void;
}

/** Creates an in-memory store whose drafts last until the page reloads. */
function createPageFieldStore(): FieldStore {
  const drafts = new Map<string, FieldDraft>();
  const listeners = new Set<() => void>();
  return {
    enter() {},
    leave() {},
    version: () => null,
    getDraft: (key) => drafts.get(key),
    setDraft(key, draft) {
      if (draft === null) drafts.delete(key);
      else drafts.set(key, draft);
      callAll(listeners);
    },
    subscribe: (listener) => addListener(listeners, listener),
  };
}

export const pageFieldStore = createPageFieldStore();

export const FieldStoreContext = createContext<FieldStore>(pageFieldStore);

/**
 * Identifies the item that the enclosed fields edit, such as a node ID. A field's draft is stored under this ID plus
 * its label.
 */
export const FieldScope = createContext("");

/** Stores uncommitted text as a draft, so that it survives unmounting. Pass null to discard it. */
export function useDraftText(key: string): readonly [text: string, setText: (text: string | null) => void] {
  const fieldStore = useContext(FieldStoreContext);
  const text = useSyncExternalStore(fieldStore.subscribe, () => fieldStore.getDraft(key)?.text ?? "");
  return [text, (next) => fieldStore.setDraft(key, next === null ? null : { text: next, over: "", reason: "" })];
}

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

/** True in read-only areas, where selects and switches appear disabled. */
export const FieldsLocked = createContext(false);

export function useIsDisabled(isDisabled = false): boolean {
  return useContext(FieldsLocked) || isDisabled;
}
