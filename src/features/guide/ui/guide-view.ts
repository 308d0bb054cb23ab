import type { Session } from "#src/editor/session/session.ts";
import { revealAnalysisPane } from "#src/editor/shared/pane-layout.ts";
import type { GuideIndex, GuidePort } from "#src/editor/ui-store/guide-port.ts";
import { defineNullableSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

export interface GuideView {
  /** The ID of the open page, or null for the table of contents. */
  readonly page: string | null;
}

export const guideViewSlice = defineNullableSlice<GuideView>();

/** Shows the guide in place of the analysis; null closes it. */
export function showGuide(session: Session, view: GuideView | null): void {
  uiStore(session).set(guideViewSlice, view);
  if (view !== null) revealAnalysisPane();
}

let index: GuideIndex | null = null;

async function loadIndex(): Promise<GuideIndex> {
  const { selectionPages, findPagesForKind } = await import("../model/contents.ts");
  const { findStrongGuideMatches } = await import("../model/search-guide.ts");
  index ??= { choicePages: selectionPages, pagesAbout: findPagesForKind, pagesFor: findStrongGuideMatches };
  return index;
}

export function createGuidePort(session: Session): GuidePort {
  return { cachedIndex: () => index, loadIndex, openPage: (page) => showGuide(session, { page }) };
}
