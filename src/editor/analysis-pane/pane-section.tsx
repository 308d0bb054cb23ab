import { ChevronDown } from "lucide-react";
import { type ReactNode, Suspense, useEffect, useId, useRef } from "react";
import { type AnalysisSection, pageTitle } from "#src/editor/session/pane-pages.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./pane-section.module.css";

interface PaneSectionProps {
  readonly id: AnalysisSection;
  readonly count?: number;
  /** Content after the heading, such as column titles, a link, or a short summary. */
  readonly aside?: ReactNode;
  /** A collapsible section starts collapsed, and mounts its content only while it's expanded. */
  readonly isCollapsible?: boolean;
  readonly children: ReactNode;
}

const expandedSlice = defineSlice<Partial<Record<AnalysisSection, boolean>>>(() => ({}));

/** A section of an analysis tab. `session.showPage(id)` expands it, scrolls to it, and focuses its heading. */
export function PaneSection({ id, count, aside, isCollapsible = false, children }: PaneSectionProps) {
  const session = useSessionCommands();
  const headingId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  const isExpanded = useUi(expandedSlice, (expanded) => expanded[id] === true) || !isCollapsible;
  const request = useSession(({ requestedPage }) => (requestedPage?.page === id ? requestedPage : null));
  useEffect(() => {
    if (request === null) return;
    uiStore(session).set(expandedSlice, { ...uiStore(session).get(expandedSlice), [id]: true });
    heading.current?.focus({ preventScroll: true });
    // Wait for the expanded content, which determines how far the tab can scroll.
    const frame = requestAnimationFrame(() => heading.current?.scrollIntoView({ block: "start" }));
    return () => cancelAnimationFrame(frame);
  }, [session, id, request]);
  const toggle = () =>
    uiStore(session).set(expandedSlice, { ...uiStore(session).get(expandedSlice), [id]: !isExpanded });
  return (
    <section className={styles["section"]} aria-labelledby={headingId} data-collapsible={isCollapsible || undefined}>
      <header>
        <h3 id={headingId} ref={heading} tabIndex={-1}>
          {isCollapsible ? (
            <button type="button" aria-expanded={isExpanded} onClick={toggle}>
              {pageTitle(id)}
            </button>
          ) : (
            pageTitle(id)
          )}
        </h3>
        {count === undefined ? null : <span className={styles["count"]}>{count}</span>}
        <div className={styles["aside"]}>{aside}</div>
        {isCollapsible ? <ChevronDown size={16} aria-hidden="true" data-expanded={isExpanded} /> : null}
      </header>
      {isExpanded ? <Suspense>{children}</Suspense> : null}
    </section>
  );
}

/** The padded column that contains a tab's sections. */
export function TabBody({ children }: { readonly children: ReactNode }) {
  return <div className={styles["body"]}>{children}</div>;
}
