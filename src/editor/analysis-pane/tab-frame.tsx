import type { ReactNode } from "react";
import type { TopLevelPage } from "#src/editor/session/session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PageLink } from "./page-link.tsx";
import { detailPagesOf } from "./pages.ts";
import styles from "./tabs.module.css";

interface TabFrameProps {
  /** One sentence without a final period. */
  readonly title: string;
  readonly detail?: ReactNode;
  readonly isWarning?: boolean;
  readonly children: ReactNode;
}

/** Lays out a tab's main page as a headline above its sections. */
export function TabFrame({ title, detail, isWarning = false, children }: TabFrameProps) {
  return (
    <div className={styles["place"]}>
      <header className={styles["answer"]} data-warning={isWarning}>
        <h2>{isolateRtl(title)}</h2>
        {detail === undefined ? null : <div>{detail}</div>}
      </header>
      {children}
    </div>
  );
}

/** Links to all of a tab's detail pages. Used when there are no results, so no section links to them. */
export function DetailPageLinks({ tab }: { readonly tab: TopLevelPage }) {
  return (
    <ul className={styles["pages"]} aria-label="Pages">
      {detailPagesOf(tab).map((page) => (
        <li key={page}>
          <PageLink to={page} />
        </li>
      ))}
    </ul>
  );
}
