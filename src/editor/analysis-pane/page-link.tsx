import { ChevronRight } from "lucide-react";
import type { PanePage } from "#src/editor/session/pane-pages.ts";
import { pageTitle } from "#src/editor/session/pane-pages.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./tabs.module.css";

export function PageLink({ to }: { readonly to: PanePage }) {
  const session = useSessionCommands();
  return (
    <button type="button" className={styles["link"]} data-page={to} onClick={() => session.showPage(to)}>
      {pageTitle(to)}
      <ChevronRight size={14} aria-hidden="true" />
    </button>
  );
}
