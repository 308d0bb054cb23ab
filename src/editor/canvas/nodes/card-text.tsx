import type { CSSProperties, ReactElement } from "react";
import type { DesignNode } from "#src/core/design/document.ts";
import { descriptionFont } from "#src/core/design/geometry/icon-box.ts";
import type { FittedText } from "#src/core/design/geometry/shrink-to-fit.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { NameEditor } from "../text/name-editor.tsx";
import { NodeTextEditor, type NodeTextField } from "../text/node-text-editor.tsx";
import cardStyles from "./card.module.css";
import styles from "./card-text.module.css";
import { DataLine } from "./data-line.tsx";

interface CardTextProps {
  readonly node: DesignNode;
  readonly content: Readonly<Record<"name" | "description" | "data", FittedText>> & { readonly caption?: string };
  readonly editing: NodeTextField | null;
  /** Replaces the name and the description, unless one of them is being edited. */
  readonly drawnText?: ReactElement | undefined;
  readonly className?: string | undefined;
  readonly style: CSSProperties;
}

const descriptionStyle: CSSProperties = {
  fontSize: descriptionFont.size,
  lineHeight: `${descriptionFont.lineHeight}px`,
};

const fontOf = ({ fontSize, lineHeight }: FittedText): CSSProperties => ({ fontSize, lineHeight: `${lineHeight}px` });

/** The name, description, data, and caption of a card or an icon, or the editor that replaces one of them. */
export function CardText({ node, content, editing, drawnText, className, style }: CardTextProps): ReactElement {
  const { description, data, caption } = content;
  const name = recordName(node);
  const drawn = editing === null ? drawnText : undefined;
  return (
    <span className={classNames(styles["text"], className)} style={style}>
      {editing === "name" ? (
        <NameEditor id={node.id} name={name} className={cardStyles["editor"]} />
      ) : (
        <span
          className={styles["name"]}
          data-name={name}
          dir={isRightToLeft(name) ? "rtl" : "ltr"}
          style={fontOf(content.name)}
        >
          {drawn ?? content.name.lines.join("\n")}
        </span>
      )}
      {editing === "description" ? (
        <NodeTextEditor node={node} field={editing} style={descriptionStyle} />
      ) : (
        !drawn &&
        node.description && (
          <span className={styles["description"]} style={fontOf(description)}>
            {description.lines.join("\n")}
          </span>
        )
      )}
      {data.lines.length > 0 && <DataLine nodeId={node.id} text={data.lines.join("\n")} style={fontOf(data)} />}
      {caption ? <span className={styles["caption"]}>{caption}</span> : null}
    </span>
  );
}
