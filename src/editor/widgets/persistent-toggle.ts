import { useSyncExternalStore } from "react";
import { addListener, callAll } from "#src/core/util/listeners.ts";
import { readStoredText, writeStoredText } from "./stored-text.ts";

/** An on/off preference that's persisted on this device. */
export interface PersistentToggle {
  readonly isOn: () => boolean;
  readonly toggle: () => void;
  readonly subscribe: (listener: () => void) => () => void;
}

/** @param nonDefaultValue The string that's stored while the toggle differs from its default. */
export function createPersistentToggle(key: string, isOnByDefault: boolean, nonDefaultValue: string): PersistentToggle {
  const listeners = new Set<() => void>();
  let isChanged: boolean | null = null;
  function read(): boolean {
    isChanged ??= readStoredText(key) === nonDefaultValue;
    return isChanged;
  }
  return {
    isOn: () => read() !== isOnByDefault,
    toggle() {
      isChanged = !read();
      writeStoredText(key, isChanged ? nonDefaultValue : null);
      callAll(listeners);
    },
    subscribe: (listener) => addListener(listeners, listener),
  };
}

export function useToggleValue({ isOn, subscribe }: PersistentToggle): boolean {
  return useSyncExternalStore(subscribe, isOn);
}
