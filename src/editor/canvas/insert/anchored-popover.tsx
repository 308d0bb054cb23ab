import type { ReactNode } from "react";
import type { Box } from "#src/core/design/geometry/box.ts";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { useCanvasTools } from "../canvas-context.ts";
import styles from "./ghost-preview.module.css";

interface AnchoredPopoverProps {
  readonly label: string;
  /** Anchor box, in canvas units. The popover opens below it, or above if there's more space. */
  readonly box: Box;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function AnchoredPopover({ label, box, onClose, children }: AnchoredPopoverProps) {
  const { view } = useCanvasTools();
  const { x, y } = view.toClient(box);
  const zoom = view.zoom();
  const style = { left: x, top: y, width: box.width * zoom, height: box.height * zoom };
  return (
    <Popover
      open
      onOpenChange={(isOpen) => isOpen || onClose()}
      label={label}
      anchor={<span className={styles["corner"]} style={style} aria-hidden="true" />}
    >
      {children}
    </Popover>
  );
}
