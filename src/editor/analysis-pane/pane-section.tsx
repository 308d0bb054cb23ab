import { ChevronDown } from "lucide-react";
import { type ReactNode, Suspense, useEffect, useId, useRef } from "react";
import { type AnalysisSection, pageTitle } from "#src/editor/session/pane-pages.ts";
import { expandedSectionsSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { onNextFrame } from "#src/editor/widgets/schedule.ts";
import styles from "./pane-section.module.css";

interface PaneSectionProps {
  readonly id: AnalysisSection;
  readonly count?: number;
  /** A link directly after the heading, such as "+ Add". */
  readonly action?: ReactNode;
  /** Column titles, a link, or a short summary. It's right-aligned, or follows the heading if that's collapsible. */
  readonly aside?: ReactNode;
  /** A collapsible section starts collapsed, and mounts its content only while it's expanded. */
  readonly isCollapsible?: boolean;
  readonly children: ReactNode;
}

/** Requests that a section has responded to, so that it doesn't take focus again if it remounts. */
const handledRequests = new WeakSet<object>();

/** A section of an analysis tab. `session.showPage(id)` expands it, scrolls to it, and focuses its heading. */
export function PaneSection({ id, count, action, aside, isCollapsible = false, children }: PaneSectionProps) {
  const session = useSessionCommands();
  const headingId = useId();
  const section = useRef<HTMLElement>(null);
  const isExpanded = useUi(expandedSectionsSlice, (expanded) => expanded[id] === true) || !isCollapsible;
  const request = useSession(({ requestedPage }) => (requestedPage?.page === id ? requestedPage : null));
  useEffect(() => {
    if (request === null || handledRequests.has(request)) return;
    uiStore(session).set(expandedSectionsSlice, { ...uiStore(session).get(expandedSectionsSlice), [id]: true });
    // Wait for the expanded content, which determines how far the tab can scroll, and for a closing dialog to restore
    // focus.
    return onNextFrame(() => {
      handledRequests.add(request);
      if (!section.current?.contains(document.activeElement)) {
        section.current?.querySelector("h3")?.focus({ preventScroll: true });
      }
      section.current?.scrollIntoView({ block: "start" });
    });
  }, [session, id, request]);
  const toggle = () =>
    uiStore(session).set(expandedSectionsSlice, { ...uiStore(session).get(expandedSectionsSlice), [id]: !isExpanded });
  return (
    <section
      ref={section}
      className={styles["section"]}
      aria-labelledby={headingId}
      data-expanded={isCollapsible ? isExpanded : undefined}
    >
      <header>
        <h3 id={headingId} tabIndex={-1}>
          {isCollapsible ? (
            <button type="button" aria-expanded={isExpanded} onClick={toggle}>
              {pageTitle(id)}
            </button>
          ) : (
            pageTitle(id)
          )}
        </h3>
        {count === undefined ? null : <span className={styles["count"]}>{count}</span>}
        {action}
        <div className={styles["aside"]}>{typeof aside === "string" ? <AsideText>{aside}</AsideText> : aside}</div>
        {isCollapsible ? <ChevronDown size={14} /> : null}
      </header>
      {isExpanded ? <Suspense>{children}</Suspense> : null}
    </section>
  );
}

/** Text in a section's header, which is cut off if it doesn't fit. */
export function AsideText({ children }: { readonly children: string }) {
  return <span className={styles["summary"]}>{children}</span>;
}

/** The padded column that contains a tab's sections. */
export function TabBody({ children }: { readonly children: ReactNode }) {
  return <div className={styles["body"]}>{children}</div>;
}
