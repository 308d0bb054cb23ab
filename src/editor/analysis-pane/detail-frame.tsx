import { ChevronLeft } from "lucide-react";
import type { ReactNode } from "react";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { type DetailPage, detailPages, pageTitle } from "./pages.ts";
import styles from "./tabs.module.css";

interface DetailFrameProps {
  readonly page: DetailPage;
  readonly children: ReactNode;
}

export function DetailFrame({ page, children }: DetailFrameProps) {
  const session = useSessionCommands();
  const { tab, title } = detailPages[page];
  return (
    <section className={styles["detail"]} aria-label={title}>
      <div className={styles["way"]}>
        <button type="button" className={styles["link"]} data-way="back" onClick={() => session.showPage(tab)}>
          <ChevronLeft size={14} aria-hidden="true" />
          {pageTitle(tab)}
        </button>
        <span aria-hidden="true">{title}</span>
      </div>
      <div className={styles["body"]}>{children}</div>
    </section>
  );
}
