import { useSyncExternalStore } from "react";
import { callAll } from "#src/core/util/listeners.ts";

export type ThemeChoice = "light" | "dark" | "system";

/** Sets the page's theme. "system" follows `prefers-color-scheme`. */
export function applyTheme(choice: ThemeChoice): void {
  if (choice === "system") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = choice;
}

/** Reads an element's computed CSS custom properties, for canvas drawing. Names include the leading dashes. */
export function readTokens<Name extends string>(element: Element, names: readonly Name[]): Record<Name, string> {
  const style = getComputedStyle(element);
  return Object.fromEntries(names.map((name) => [name, style.getPropertyValue(name).trim()])) as Record<Name, string>;
}

let version = 0;
const listeners = new Set<() => void>();

function emitChange(): void {
  version += 1;
  callAll(listeners);
}

let stopWatching: (() => void) | null = null;

function watch(): () => void {
  const system = matchMedia("(prefers-color-scheme: dark)");
  const observer = new MutationObserver(emitChange);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ["data-theme"] });
  system.addEventListener("change", emitChange);
  return () => {
    observer.disconnect();
    system.removeEventListener("change", emitChange);
  };
}

function subscribe(listener: () => void): () => void {
  if (listeners.size === 0) stopWatching = watch();
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) stopWatching?.();
  };
}

/** Returns a counter that increments when the theme changes, so that callers can read the tokens again. */
export function useThemeVersion(): number {
  return useSyncExternalStore(
    subscribe,
    () => version,
    () => 0,
  );
}
