import type { ReactNode } from "react";
import { outsideEndsOf } from "#src/analysis/appearance/views/view-members.ts";
import { bottomOf, rightOf } from "#src/core/design/geometry/box.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { useBox, useCanvas } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { CanvasPortal } from "../portals.tsx";
import { addToView } from "./view-commands.ts";
import styles from "./views.module.css";

/** Counts each card's connections that lead outside the view. It's a layer, so that the cards do no work for it. */
export function OutsideCounts(): ReactNode {
  const session = useSessionCommands();
  const outside = useCanvas(() => outsideEndsOf(displayedDesign(session)));
  return (
    <CanvasPortal>
      {Array.from(outside, ([id, ends]) => (
        <OutsideCount key={id} id={id} ends={ends} />
      ))}
    </CanvasPortal>
  );
}

function OutsideCount({ id, ends }: { readonly id: string; readonly ends: readonly string[] }): ReactNode {
  const session = useSessionCommands();
  const box = useBox(id);
  if (box === undefined) return null;
  const design = session.getDesign();
  const count = `${nodeName(design, id)} has ${formatQuantity(ends.length, "connection")} outside this view.`;
  return (
    <div className={`${styles["outside"]} nopan`} style={{ left: rightOf(box), top: bottomOf(box) }} data-chip-of={id}>
      <IconButton
        tabIndex={-1}
        label={`${count} Add ${nodeNames(design, unique(ends)).join(", ")}.`}
        icon={`+${ends.length}`}
        onClick={() => {
          addToView(session, ends);
          focusItem(id);
        }}
      />
    </div>
  );
}
