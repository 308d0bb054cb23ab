import {
  AlignCenterHorizontal,
  AlignCenterVertical,
  AlignEndHorizontal,
  AlignEndVertical,
  AlignHorizontalDistributeCenter,
  AlignStartHorizontal,
  AlignStartVertical,
  AlignVerticalDistributeCenter,
  BringToFront,
  Group,
  Lock,
  SendToBack,
} from "lucide-react";
import type { ReactElement } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { ActionButton } from "../canvas-controls.tsx";
import styles from "./selection-bar.module.css";

const iconsByAction = {
  "align-left": AlignStartVertical,
  "align-centre": AlignCenterVertical,
  "align-right": AlignEndVertical,
  "distribute-x": AlignHorizontalDistributeCenter,
  "align-top": AlignStartHorizontal,
  "align-middle": AlignCenterHorizontal,
  "align-bottom": AlignEndHorizontal,
  "distribute-y": AlignVerticalDistributeCenter,
  wrap: Group,
  lock: Lock,
  "layer-front": BringToFront,
  "layer-back": SendToBack,
};

/** Opens the buttons that align, distribute, group, lock, and reorder several items. */
export function ArrangeButton(): ReactElement {
  return (
    <Popover
      label="Arrange"
      side="top"
      className={styles["arrange"]}
      trigger={
        <Button size="small" variant="quiet">
          Arrange
        </Button>
      }
    >
      <Toolbar>
        {Object.entries(iconsByAction).map(([id, Icon]) => (
          <ActionButton key={id} id={id} icon={<Icon />} />
        ))}
      </Toolbar>
    </Popover>
  );
}
