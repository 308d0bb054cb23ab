import { type JSX, useState } from "react";
import { catalog } from "#library/catalog.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

const pageSize = 12;

/** Lists components. Clicking one selects it. */
export function NodeList({ nodes }: { readonly nodes: readonly DesignNode[] }): JSX.Element {
  const session = useSessionCommands();
  const [limit, setLimit] = useState(pageSize);
  return (
    <ul className={styles["list"]}>
      {nodes.slice(0, limit).map((node) => (
        <li key={node.id}>
          <button type="button" onClick={() => session.select([node.id], [])}>
            <ComponentTile kind={node.kind} node={node} size={20} />
            <span>{recordName(node)}</span>
            <span className={styles["quiet"]}>{catalog.get(node.kind)?.title}</span>
          </button>
        </li>
      ))}
      {nodes.length > limit ? (
        <li>
          <button type="button" className={styles["link"]} onClick={() => setLimit(limit + 4 * pageSize)}>
            Show more ({nodes.length - limit})
          </button>
        </li>
      ) : null}
    </ul>
  );
}
