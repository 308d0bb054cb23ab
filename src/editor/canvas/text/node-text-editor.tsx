import type { CSSProperties, ReactElement } from "react";
import { setDescription } from "#src/analysis/editing/drawing/resize-item.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { withShapeGrowth } from "#src/editor/session/shape-growth.ts";
import { useTextEditing } from "#src/editor/widgets/fields/use-text-editing.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { useSelectedField } from "../use-selected-field.ts";
import styles from "./node-text-editor.module.css";

export type NodeTextField = "name" | "description";

interface NodeTextEditorProps {
  readonly node: DesignNode;
  readonly field: NodeTextField;
  readonly style: CSSProperties;
}

/** Edits a description, or the name of a shape. Unlike `NameEditor`, it reads no types or amounts from the text. */
export function NodeTextEditor({ node, field, style }: NodeTextEditorProps): ReactElement {
  const { canvas, session } = useCanvasTools();
  const { id } = node;
  const isName = field === "name";
  const { text, handlers } = useTextEditing({
    label: `${field} of ${id}`,
    committedText: node[field] ?? "",
    commit: (next) =>
      isName
        ? session.run("Edit text", withShapeGrowth(renameNode), { id, name: next.replaceAll("\n", " ") })
        : session.run("Edit description", setDescription, { id, text: next }),
    onLeave: () => canvas.setState({ renaming: null }),
  });
  const area = useSelectedField<HTMLTextAreaElement>();
  return (
    <span className={styles["field"]} style={style} data-text={text}>
      <textarea
        {...handlers}
        ref={area}
        className="nodrag nopan"
        aria-label={isName ? "Shape text" : "Edit description"}
        dir="auto"
        value={text}
        maxLength={isName ? limits.labelLength : limits.textFieldLength}
        onKeyDown={(event) => {
          const isEnd = event.key === "Enter" && (isName || event.ctrlKey || event.metaKey);
          if (isComposing(event) || (!isEnd && event.key !== "Escape")) return;
          event.preventDefault();
          event.currentTarget.blur();
          focusItem(id);
        }}
      />
    </span>
  );
}
