import type { ReactElement } from "react";
import { riskIcons } from "#src/analysis/appearance/card-icons.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvasTools } from "../canvas-context.ts";
import styles from "./risk-icon.module.css";

interface RiskIconProps {
  readonly id: string;
  readonly severity: Risk["severity"] | null;
  readonly className?: string | undefined;
}

/** Marks a high or critical risk. Clicking opens its risks. Keyboard users open them with Shift+F. */
export function RiskIcon({ id, severity, className }: RiskIconProps): ReactElement | null {
  const { session } = useCanvasTools();
  const icon = severity && riskIcons[severity];
  if (!icon) return null;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={classNames(styles["icon"], className, "nodrag", "nopan")}
      data-severity={severity}
      title={`Show risks (worst: ${severity})`}
      onPointerDown={(event) => event.stopPropagation()}
      onClick={(event) => {
        event.stopPropagation();
        showFindingsOf(session, id);
      }}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path className={styles["outline"]} d={icon.outline} />
        <path className={styles["mark"]} d={icon.mark} />
      </svg>
    </button>
  );
}
