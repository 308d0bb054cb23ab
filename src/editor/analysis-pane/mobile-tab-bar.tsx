import { analysisTabs, pageTitle } from "#src/editor/session/pane-pages.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./mobile-tab-bar.module.css";

/** Shows the analysis tabs below the canvas on small touch screens. Tapping a tab opens it over the canvas. */
export function MobileTabBar() {
  const session = useSessionCommands();
  return (
    <nav className={styles["row"]} aria-label="Analysis tabs">
      {analysisTabs.map((id) => (
        <button key={id} type="button" onClick={() => session.showPage(id)}>
          {pageTitle(id)}
        </button>
      ))}
    </nav>
  );
}
