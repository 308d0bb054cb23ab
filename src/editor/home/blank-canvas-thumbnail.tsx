import type { ReactElement } from "react";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { DraggedTile } from "#src/editor/shared/components/dragged-tile.tsx";
import styles from "./blank-canvas-thumbnail.module.css";

/** Shows a tile being dragged from a miniature palette onto an empty canvas. */
export function BlankCanvasThumbnail(): ReactElement {
  return (
    <span className={styles["canvas"]} aria-hidden="true">
      <span className={styles["palette"]}>
        {["client", "service", "relational-database"].map((kind) => (
          <ComponentTile key={kind} kind={kind} size={22} variant="soft" />
        ))}
      </span>
      <span className={styles["trail"]} />
      <DraggedTile />
    </span>
  );
}
