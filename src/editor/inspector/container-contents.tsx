import { catalog } from "#library/catalog.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { childrenOf, descendantsOf } from "#src/core/design/queries.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

interface ContainerContentsProps {
  readonly design: Design;
  readonly node: DesignNode;
}

export function ContainerContents({ design, node }: ContainerContentsProps) {
  const session = useSessionCommands();
  const children = childrenOf(design, node.id);
  const nestedCount = descendantsOf(design, node.id).length - children.length;
  return (
    <section className={styles["section"]}>
      <h3>Contents</h3>
      {children.length === 0 ? (
        <p className={styles["quiet"]}>This group is empty. Components that you drag into it move and fail with it.</p>
      ) : (
        <ul className={styles["contents"]}>
          {children.map((child) => {
            const Icon = kindIcons.get(child.kind);
            return (
              <li key={child.id}>
                <button type="button" onClick={() => session.select([child.id], [])}>
                  {Icon === undefined ? null : <Icon size={16} />}
                  {child.name ?? child.id}
                  <span className={styles["quiet"]}>{catalog.get(child.kind)?.title ?? child.kind}</span>
                </button>
              </li>
            );
          })}
        </ul>
      )}
      {nestedCount > 0 ? <p className={styles["quiet"]}>Plus {nestedCount} more in nested groups.</p> : null}
    </section>
  );
}
