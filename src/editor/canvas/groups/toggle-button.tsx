import { Maximize2, Minimize2 } from "lucide-react";
import type { JSX } from "react";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { focusItem } from "../focus.ts";
import styles from "../nodes/node.module.css";

interface ToggleButtonProps {
  readonly id: string;
  readonly isCollapsed: boolean;
  readonly className?: string | undefined;
  readonly onToggle: () => void;
}

/** Collapses or expands a group. It's not a tab stop, because the group itself takes Shift+E. */
export function ToggleButton({ id, isCollapsed, className, onToggle }: ToggleButtonProps): JSX.Element {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={classNames(styles["toggle"], className, "nodrag", "nopan")}
      title={isCollapsed ? "Expand group" : "Collapse group"}
      aria-keyshortcuts="Shift+E"
      onDoubleClick={(event) => event.stopPropagation()}
      onClick={(event) => {
        event.stopPropagation();
        onToggle();
        focusItem(id);
      }}
    >
      {isCollapsed ? <Maximize2 /> : <Minimize2 />}
    </button>
  );
}
