import { createStore } from "zustand/vanilla";
import type { Color } from "#src/core/design/document.ts";

export type ImageTheme = "light" | "dark";

interface Preferences {
  /** Null selects the default pen color. */
  readonly penColor: Color | null;
  /**
   * The theme of exported images, independent of the screen theme. It starts light, because most images end up in
   * documents or on paper.
   */
  readonly imageTheme: ImageTheme;
}

/** A global store, so that preferences carry over to the next design. They reset when the page reloads. */
export const preferences = createStore<Preferences>(() => ({ penColor: null, imageTheme: "light" }));
