import type { MouseEvent, ReactNode } from "react";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { useCanvasTools } from "../canvas-context.ts";
import styles from "./rate.module.css";

interface RateButtonProps {
  /** Null shows only the text. */
  readonly edgeId: string | null;
  readonly children: ReactNode;
}

/** A rate in a connection's label. It's no tab stop, because the selected connection has an action for it. */
export function RateButton({ edgeId, children }: RateButtonProps): ReactNode {
  const { canvas } = useCanvasTools();
  if (useIsReadOnly() || edgeId === null) return children;
  function onClick(event: MouseEvent): void {
    event.stopPropagation();
    // A double-click on a connection edits its label, even if the first click put this button under the pointer.
    canvas.setState({ rateEditorId: event.detail > 1 ? null : edgeId });
  }
  return (
    <button
      type="button"
      className={`nodrag nopan ${styles["button"]}`}
      tabIndex={-1}
      title="Change rate"
      aria-haspopup="dialog"
      onClick={onClick}
    >
      {children}
    </button>
  );
}
