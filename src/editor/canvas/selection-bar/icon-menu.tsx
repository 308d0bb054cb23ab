import { Shapes } from "lucide-react";
import { type ReactElement, Suspense, useState } from "react";
import type { DesignNode } from "#src/core/design/document.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { isContainerKind } from "../canvas-store.ts";
import styles from "./selection-bar.module.css";

const IconPicker = lazyComponent(async () => (await import("./icon-picker.tsx")).IconPicker, FailedOverlay);

function canShowIcon({ shape, outline, kind }: DesignNode): boolean {
  return shape === undefined && (outline === undefined || isContainerKind(kind));
}

/** Opens the icon grid for the selected cards and containers. */
export function IconMenu({ selected }: { readonly selected: readonly StyledItem[] }): ReactElement | null {
  const [isOpen, setOpen] = useState(false);
  const nodes = selected.flatMap((item) => ("kind" in item && canShowIcon(item) ? item : []));
  if (nodes.length === 0) return null;
  const trigger = <IconButton label="Icon" icon={<Shapes />} size="small" tooltipSide="top" />;
  return (
    <Popover label="Icon" trigger={trigger} open={isOpen} onOpenChange={setOpen} className={styles["iconPopover"]}>
      <Suspense fallback="Loading icons…">
        <IconPicker nodes={nodes} onClose={() => setOpen(false)} />
      </Suspense>
    </Popover>
  );
}
