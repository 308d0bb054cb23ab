import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import styles from "./risks/risk-tables.module.css";
import { useHighlight } from "./use-highlight.ts";

interface NodeNamesButtonProps {
  readonly design: Design;
  readonly nodes: readonly string[];
}

/** Shows component names as a button that highlights them on the canvas. */
export function NodeNamesButton({ design, nodes }: NodeNamesButtonProps) {
  const highlight = useHighlight();
  return (
    <button type="button" className={styles["nodeLink"]} onClick={() => highlight(nodes)}>
      {summarizeNames(nodeNames(design, nodes))}
    </button>
  );
}
