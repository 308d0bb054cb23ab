import { analysisTabs } from "#src/editor/session/pane-pages.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./mobile-tab-bar.module.css";
import { RiskCountBadge } from "./risks/risk-count-badge.tsx";

/** Shows the analysis tabs below the canvas on small touch screens. Tapping a tab opens it over the canvas. */
export function MobileTabBar() {
  const session = useSessionCommands();
  return (
    <nav className={styles["row"]} aria-label="Analysis tabs">
      {analysisTabs.map(({ id, label }) => (
        <button key={id} type="button" onClick={() => session.showPage(id)}>
          {label}
          {id === "risks" ? <RiskCountBadge /> : null}
        </button>
      ))}
    </nav>
  );
}
