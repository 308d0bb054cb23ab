import { Maximize, Minus, Plus, Workflow } from "lucide-react";
import type { ReactNode } from "react";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useAction, useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, MenuEntries } from "#src/editor/widgets/menu.tsx";
import styles from "./canvas-controls.module.css";
import { useZoomPercent } from "./react-flow-viewport.ts";

export function CanvasControls() {
  const percent = useZoomPercent();
  return (
    <div className={styles["controls"]} role="toolbar" aria-label="View" data-over-drawing data-yields="player">
      <ActionButton id="zoom-out" icon={<Minus />} />
      <span className={styles["percent"]}>{percent}%</span>
      <ActionButton id="zoom-in" icon={<Plus />} />
      <FitButton className={styles["essential"]} />
      <Menu
        align="end"
        items={<LayoutEntries />}
        trigger={
          <IconButton
            className={styles["essential"]}
            data-action="arrange"
            label="Auto layout"
            icon={<Workflow />}
            size="small"
            shortcut="Shift+T"
            tooltipSide="top"
          />
        }
      />
    </div>
  );
}

function LayoutEntries(): ReactNode {
  const state = useSession((current) => current);
  return <MenuEntries entries={actionEntries(["arrange-right", "arrange-down"], useActions(), state)} />;
}

interface ActionButtonProps {
  readonly id: string;
  readonly icon: ReactNode;
  readonly className?: string | undefined;
}

export function ActionButton({ id, icon, className }: ActionButtonProps) {
  const found = useAction(id);
  if (found === null) return null;
  const { action, disabledReason } = found;
  return (
    <IconButton
      className={className}
      data-action={id}
      label={action.name}
      icon={icon}
      size="small"
      shortcut={action.shortcuts[0]}
      tooltipSide="top"
      aria-disabled={disabledReason !== null}
      onClick={() => disabledReason === null && action.run()}
    />
  );
}

export function FitButton({ className }: Pick<ActionButtonProps, "className">) {
  return <ActionButton id="fit" icon={<Maximize />} className={className} />;
}
