import { ownerId } from "#src/core/design/replica-set-id.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./component-label.module.css";

interface ComponentLabelProps {
  /** A node ID from the report. A database's replicas get the database's tile. */
  readonly id: string;
  readonly name: string;
}

/** A component's tile and name, truncated to one line. */
export function ComponentLabel({ id, name }: ComponentLabelProps) {
  const node = useSession((state) => state.design.nodes.get(ownerId(id)));
  return (
    <span className={styles["label"]}>
      {node === undefined ? null : <ComponentTile kind={node.kind} node={node} size={20} />}
      <span>
        <bdi className={styles["name"]} title={name} translate="no">
          {name}
        </bdi>
      </span>
    </span>
  );
}
