import { ChevronLeft } from "lucide-react";
import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import { chapters, findGuidePage } from "#src/features/guide/model/contents.ts";
import { searchGuide } from "#src/features/guide/model/search-guide.ts";
import styles from "./guide.module.css";
import { type GuideView, showGuide } from "./guide-view.ts";
import { PageLink } from "./page-link.tsx";
import { PageView } from "./page-view.tsx";

interface GuideProps {
  readonly view: GuideView;
  readonly inspector: ReactNode;
  readonly onAdd: (design: Design) => void;
}

const maxResults = 6;

/** Renders the guide: a search field, links to the search results or the chapter's pages, and the current page. */
export function Guide({ view, inspector, onAdd }: GuideProps) {
  const session = useSessionCommands();
  const hasSelection = useSession((state) => state.selectedNodes.size + state.selectedEdges.size > 0);
  // The query and the selected page reset when `view` changes.
  const [local, setLocal] = useState({ view, query: "", chosen: view.page });
  const { query, chosen: selectedPage } = local.view === view ? local : { query: "", chosen: view.page };
  const results = useMemo(
    () =>
      searchGuide(query)
        .slice(0, maxResults)
        .map(({ page }) => page),
    [query],
  );
  const page = findGuidePage(selectedPage) ?? results[0];
  const isSearching = query.trim() !== "";
  const navPages = isSearching ? results : (chapters.find(({ pages }) => page && pages.includes(page))?.pages ?? []);
  const frame = useRef<HTMLElement>(null);
  useEffect(() => {
    // Wait for the menu or dialog that opened the guide to restore its focus.
    return startTimer(
      () => frame.current?.querySelector<HTMLElement>(view.page === null ? "input" : "h2")?.focus(),
      30,
    );
  }, [view]);

  function close(): void {
    const pane = frame.current?.closest("[data-region]");
    showGuide(session, null);
    const find = (selector: string): HTMLElement | null | undefined => pane?.querySelector(selector);
    requestAnimationFrame(() =>
      (find("[data-region=inspector] button") ?? find("[role=tab][aria-selected=true]"))?.focus(),
    );
  }

  return (
    <div className={styles["frame"]}>
      <section ref={frame} className={styles["guide"]} aria-label="Guide">
        <div className={styles["bar"]}>
          {page === undefined ? null : (
            <Button
              variant="quiet"
              size="small"
              icon={<ChevronLeft size={16} />}
              aria-label="Guide: all pages"
              onClick={() => showGuide(session, { page: null })}
            >
              Guide
            </Button>
          )}
          <SearchField
            label="Search the guide"
            placeholder="caching, slow queries, CAP"
            value={query}
            onChange={(text) => setLocal({ view, query: text, chosen: null })}
            inputProps={{
              onKeyDown: (event) => {
                if (event.key === "Enter") frame.current?.querySelector("h2")?.focus();
                if (event.key === "Escape" && query === "") close();
              },
            }}
          />
          <Button variant="quiet" size="small" aria-label="Close guide" onClick={close}>
            Close
          </Button>
        </div>
        <HiddenStatus>{isSearching ? `Results: ${results.length}. ${page?.title ?? ""}` : ""}</HiddenStatus>
        {navPages.length < 2 ? null : (
          <nav className={styles["beside"]} aria-label={isSearching ? "Search results" : "Pages in this chapter"}>
            {navPages.map(({ id, label, title }) => (
              <button
                key={id}
                type="button"
                title={title}
                aria-current={id === page?.id ? "page" : undefined}
                onClick={() => setLocal({ view, query, chosen: id })}
              >
                {label}
              </button>
            ))}
          </nav>
        )}
        {page === undefined ? (
          <TableOfContents hasNoResults={isSearching} />
        ) : (
          <PageView key={page.id} page={page} onAdd={onAdd} />
        )}
      </section>
      {hasSelection ? inspector : null}
    </div>
  );
}

function TableOfContents({ hasNoResults }: { readonly hasNoResults: boolean }) {
  return (
    <div className={styles["page"]}>
      <header>
        <h2 tabIndex={-1}>{hasNoResults ? "No matching pages" : "System design guide"}</h2>
        <p>Search for a component, problem, or question, or choose a page.</p>
      </header>
      {chapters.map(({ title, pages }) => (
        <div key={title}>
          <h3>{title}</h3>
          <ul className={styles["chapter"]}>
            {pages.map(({ id }) => (
              <li key={id}>
                <PageLink to={id} />
              </li>
            ))}
          </ul>
        </div>
      ))}
      <p>For code samples, configuration, and shell commands, see each product's documentation.</p>
    </div>
  );
}
