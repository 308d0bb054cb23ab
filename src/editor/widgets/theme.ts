import { useSyncExternalStore } from "react";
import { useMedia } from "./use-media.ts";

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

function watchTheme(listener: () => void): () => void {
  const observer = new MutationObserver(listener);
  observer.observe(document.documentElement, { attributeFilter: ["data-theme"] });
  return () => observer.disconnect();
}

/** Returns a key that changes when the theme changes, so that callers can read the tokens again. */
export function useThemeVersion(): string {
  const choice = useSyncExternalStore(watchTheme, () => document.documentElement.dataset["theme"]);
  return `${choice} ${useMedia("(prefers-color-scheme: dark)")}`;
}
