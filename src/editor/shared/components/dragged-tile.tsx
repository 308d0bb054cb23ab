import { MousePointer2 } from "lucide-react";
import type { ReactElement } from "react";
import { ComponentTile } from "./component-tile.tsx";
import styles from "./dragged-tile.module.css";

/**
 * An illustration of a tile being dragged to a drop target. The drag starts at the offset that an ancestor sets in
 * `--drag-from-x` and `--drag-from-y`.
 */
export function DraggedTile(): ReactElement {
  return (
    <span className={styles["target"]} aria-hidden="true">
      <span className={styles["dragged"]}>
        <ComponentTile kind="service" size={30} />
        <MousePointer2 className={styles["cursor"]} />
      </span>
    </span>
  );
}
