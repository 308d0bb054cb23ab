import { createStore, useStore } from "zustand";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { applyTheme, type ThemeChoice } from "../widgets/theme.ts";
import { useMedia } from "../widgets/use-media.ts";

/** The script that sets the theme before first paint also reads this key. */
const key = "plimsoll.theme";

const store = createStore((): ThemeChoice => {
  const stored = readStoredText(key);
  return stored === "light" || stored === "dark" ? stored : "system";
});

export const themeChoice: () => ThemeChoice = store.getState;

export function chooseTheme(choice: ThemeChoice): void {
  writeStoredText(key, choice === "system" ? null : choice);
  applyTheme(choice);
  store.setState(choice, true);
}

/** The theme commands of the home page's and the editor's command palettes. */
export const themeCommands = (["system", "light", "dark"] as const).map((choice) => ({
  id: `theme-${choice}`,
  label: `Use ${choice} theme`,
  keywords: [`${choice} mode`],
  onRun: () => chooseTheme(choice),
}));

export function useThemeChoice(): ThemeChoice {
  return useStore(store);
}

/** Returns the theme for an image that must match the page. */
export function useImageTheme(): "light" | "dark" {
  const choice = useThemeChoice();
  const isSystemDark = useMedia("(prefers-color-scheme: dark)");
  return choice !== "system" ? choice : isSystemDark ? "dark" : "light";
}
