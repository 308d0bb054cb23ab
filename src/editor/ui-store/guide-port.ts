import { useEffect, useState } from "react";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, uiStore, useUi } from "./ui-store.ts";

export interface GuideLink {
  readonly id: string;
  readonly title: string;
}

export interface GuideIndex {
  /** Pages that help choose between technologies. */
  readonly choicePages: readonly GuideLink[];
  pagesAbout(kind: string): readonly GuideLink[];
  /** Returns matching pages, best first. `match` is "named" if the query is one of the page's names. */
  pagesFor(query: string): readonly { readonly page: GuideLink; readonly match: "named" | "about" | "loose" }[];
}

/** Lets the editor link to pages of the system design guide without importing the guide's code. */
export interface GuidePort {
  /** Returns null until `loadIndex` has succeeded. */
  cachedIndex(): GuideIndex | null;
  loadIndex(): Promise<GuideIndex>;
  openPage(id: string): void;
}

/** Null on screens that have no guide. */
export const guidePortSlice = defineNullableSlice<GuidePort>();

export function openGuidePage(session: Session, id: string): void {
  uiStore(session).get(guidePortSlice)?.openPage(id);
}

/** Loads the index on first use. Returns null while it loads, if loading fails, or if the screen has no guide. */
export function useGuideIndex(): GuideIndex | null {
  const guide = useUi(guidePortSlice);
  const [index, setIndex] = useState(guide?.cachedIndex() ?? null);
  useEffect(() => {
    guide?.loadIndex().then(setIndex, () => setIndex(null));
  }, [guide]);
  return guide === null ? null : index;
}
