import { type CSSProperties, memo, type ReactElement, useContext } from "react";
import { descriptionFont, layoutCard } from "#src/analysis/appearance/card-content.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import type { FittedText } from "#src/core/design/geometry/shrink-to-fit.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import { NodeTextEditor, type NodeTextField } from "../text/node-text-editor.tsx";
import { KeepsIconsContext } from "../use-detail-level.ts";
import styles from "./card.module.css";
import textStyles from "./card-text.module.css";
import { DataLine } from "./data-line.tsx";

interface CardHeaderProps extends Size {
  readonly node: DesignNode;
  readonly caption: string;
  readonly subtitle: string;
  readonly zones?: string | undefined;
  readonly data?: string | undefined;
  readonly count?: string | undefined;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly editing: NodeTextField | null;
}

const descriptionStyle: CSSProperties = {
  fontSize: descriptionFont.size,
  lineHeight: `${descriptionFont.lineHeight}px`,
};

const fontOf = ({ fontSize, lineHeight }: FittedText): CSSProperties => ({ fontSize, lineHeight: `${lineHeight}px` });

/** The tile, name, description, and size. The tooltip has whatever they omit. */
export const CardHeader = memo(function CardHeader(props: CardHeaderProps): ReactElement {
  const { node, caption, zones, editing } = props;
  const keepsIcon = useContext(KeepsIconsContext);
  const name = recordName(node);
  // An empty description needs a line while it's edited.
  const description = node.description ?? (editing === "description" ? "" : undefined);
  const cardStyle = node.collapsed ? undefined : node.cardStyle;
  const content = layoutCard({ ...props, name, description, cardStyle }, props, { ...props, keepsIcon });
  const { name: layout, tile, text, data, caption: visibleCaption, count } = content;
  const isShortened = layout.isShrunk || visibleCaption !== caption;
  const tilePosition = tile ? ({ "--tile-x": `${tile.x}px`, "--tile-y": `${tile.y}px` } as CSSProperties) : undefined;
  const column: CSSProperties = { marginLeft: text.x, textAlign: content.isStacked ? "center" : "left" };
  return (
    <div
      className={styles["header"]}
      style={tilePosition}
      title={isShortened ? joinNonEmpty([name, props.data, caption, zones], "\n") : undefined}
    >
      {tile && (
        <ComponentTile
          kind={node.kind}
          node={node}
          size={tile.width}
          variant={cardStyle === "icon" ? "bare" : "solid"}
          className={styles["tile"]}
        />
      )}
      <span
        className={textStyles["text"]}
        style={{ ...column, marginTop: text.y, width: text.width, height: text.height }}
      >
        {editing === "name" ? (
          <NameEditor id={node.id} name={name} className={styles["editor"]} />
        ) : (
          <span
            className={textStyles["name"]}
            data-name={name}
            dir={isRightToLeft(name) ? "rtl" : "ltr"}
            style={fontOf(layout)}
          >
            {layout.lines.join("\n")}
          </span>
        )}
        {editing === "description" ? (
          <NodeTextEditor node={node} field={editing} style={descriptionStyle} />
        ) : (
          description && (
            <span className={textStyles["description"]} style={fontOf(content.description)}>
              {content.description.lines.join("\n")}
            </span>
          )
        )}
        {data.lines.length > 0 && <DataLine nodeId={node.id} text={data.lines.join("\n")} style={fontOf(data)} />}
        {visibleCaption === "" ? null : <span className={textStyles["caption"]}>{visibleCaption}</span>}
      </span>
      {count && (
        <span
          className={textStyles["count"]}
          style={{ left: count.x, top: count.y, width: count.width, lineHeight: `${count.height}px` }}
        >
          {props.count}
        </span>
      )}
    </div>
  );
});
