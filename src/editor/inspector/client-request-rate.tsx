import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { formatRate } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector-pane.module.css";

/** Shows a client's total request rate and links to the Traffic page. */
export function SourceRate({ design, node }: { readonly design: Design; readonly node: DesignNode }) {
  const session = useSessionCommands();
  const journeys = [...design.journeys.values()].filter(({ source }) => source === node.id);
  const rate = journeys.reduce((sum, journey) => sum + journeyRatePerSecond(design, journey), 0);
  const label =
    rate === 0
      ? "Set rate"
      : `${formatRate(rate)} in ${journeys.length === 1 ? "1 journey" : `${journeys.length} journeys`}`;
  return (
    <button type="button" className={styles["way"]} onClick={() => session.showPage("journeys")}>
      {label}
    </button>
  );
}
