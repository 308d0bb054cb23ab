import { Focus } from "lucide-react";
import { type JSX, useEffect, useLayoutEffect, useState } from "react";
import { type ActiveFocus, exitFocus } from "#src/editor/shared/active-focus.ts";
import { showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "../canvas-bars.module.css";
import { useCanvasTools } from "../canvas-context.ts";
import { allItemIds, fitToItems } from "../reveal-items.ts";

/** Says what a focus shows, and fits it in the space that the bar leaves. */
export function FocusBar({ subject, extent, layoutKey }: ActiveFocus): JSX.Element {
  const tools = useCanvasTools();
  const { session } = tools;
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs for each new layout.
  useLayoutEffect(() => fitToItems(tools, allItemIds(tools), { maxZoom: 1, isInstant: true }), [tools, layoutKey]);
  // Screen readers announce only the text that a status gets after it mounts.
  const [status, setStatus] = useState("");
  useEffect(() => setStatus(`Showing ${extent} for ${subject}`), [subject, extent]);
  return (
    <section className={styles["bar"]} aria-label="Focus">
      <p className={styles["subject"]}>
        <Focus size={15} />
        <span>
          Focus: <b translate="no">{subject}</b>, <span className={styles["extent"]}>{extent}</span>
        </span>
      </p>
      <button type="button" className={styles["toggle"]} onClick={() => showShareDialog(session, "picture")}>
        Export
      </button>
      <Tooltip content="Show the whole design" shortcut="Escape">
        <button type="button" className={styles["toggle"]} onClick={() => exitFocus(session)}>
          Exit
        </button>
      </Tooltip>
      <HiddenStatus>{status}</HiddenStatus>
    </section>
  );
}
