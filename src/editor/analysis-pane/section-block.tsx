import { type ReactNode, useId } from "react";
import type { PanePage } from "#src/editor/session/pane-pages.ts";
import { PageLink } from "./page-link.tsx";
import styles from "./tabs.module.css";

interface SectionBlockProps {
  readonly title: string;
  readonly to: PanePage | readonly PanePage[];
  readonly children: ReactNode;
}

/** A titled section of a tab, with links to its detail pages. */
export function SectionBlock({ title, to, children }: SectionBlockProps) {
  const id = useId();
  const pages = typeof to === "string" ? [to] : to;
  return (
    <section className={styles["block"]} aria-labelledby={id}>
      <header>
        <h3 id={id}>{title}</h3>
        {pages.map((page) => (
          <PageLink key={page} to={page} />
        ))}
      </header>
      {children}
    </section>
  );
}
