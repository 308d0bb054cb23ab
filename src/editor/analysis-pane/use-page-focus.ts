import { type RefObject, useEffect, useLayoutEffect, useRef } from "react";
import type { PanePage } from "#src/editor/session/session.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isDetailPage } from "./pages.ts";

/**
 * Manages focus on navigation, because the clicked link unmounts with its page. Opening a detail page focuses its back
 * link, and going back focuses the link that opened it.
 */
export function usePageFocus(page: PanePage): RefObject<HTMLDivElement | null> {
  const { store } = useSessionCommands();
  const pane = useRef<HTMLDivElement>(null);
  const hadFocus = useRef(false);
  const currentPage = useRef(page);
  useEffect(
    () =>
      store.subscribe((now, before) => {
        // Record the focus now. Store subscribers run before React renders, so the clicked link is still mounted.
        if (now.requestedPage !== before.requestedPage)
          hadFocus.current = pane.current?.contains(document.activeElement) ?? false;
      }),
    [store],
  );
  useLayoutEffect(() => {
    const previousPage = currentPage.current;
    currentPage.current = page;
    if (previousPage === page || !hadFocus.current) return;
    const linkSelector = isDetailPage(page) ? '[data-way="back"]' : `[data-page="${previousPage}"]`;
    // No link leads back from the Assumptions tab, so focus the tab itself.
    const selector =
      page === "assumptions" && document.activeElement === document.body
        ? '[role="tab"][aria-selected="true"]'
        : linkSelector;
    pane.current?.querySelector<HTMLElement>(selector)?.focus();
  }, [page]);
  return pane;
}
