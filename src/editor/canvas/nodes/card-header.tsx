import { type CSSProperties, memo, type ReactElement, useContext } from "react";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { recordName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import type { NodeTextField } from "../text/node-text-editor.tsx";
import { KeepsIconsContext } from "../use-detail-level.ts";
import styles from "./card.module.css";
import textStyles from "./card-text.module.css";
import { CardText } from "./card-text.tsx";

interface CardHeaderProps extends Size {
  readonly node: DesignNode;
  readonly caption: string;
  readonly subtitle: string;
  readonly zones?: string | undefined;
  readonly note?: string | undefined;
  readonly data?: string | undefined;
  readonly count?: string | undefined;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly editing: NodeTextField | null;
}

/** The tile, name, description, and size. The tooltip has whatever they omit. */
export const CardHeader = memo(function CardHeader(props: CardHeaderProps): ReactElement {
  const { node, caption, zones, editing } = props;
  const keepsIcon = useContext(KeepsIconsContext);
  const name = recordName(node);
  // An empty description needs a line while it's edited.
  const description = node.description ?? (editing === "description" ? "" : undefined);
  const content = layoutCard({ ...props, name, description }, props, { ...props, keepsIcon });
  const { name: layout, tile, text, caption: visibleCaption, count } = content;
  const isShortened = layout.isShrunk || visibleCaption !== caption;
  const tilePosition = tile ? ({ "--tile-x": `${tile.x}px`, "--tile-y": `${tile.y}px` } as CSSProperties) : undefined;
  const column: CSSProperties = { marginLeft: text.x, textAlign: content.isStacked ? "center" : "left" };
  return (
    <div
      className={styles["header"]}
      style={tilePosition}
      title={isShortened ? joinNonEmpty([name, props.data, caption, zones], "\n") : undefined}
    >
      {tile && <ComponentTile kind={node.kind} node={node} size={tile.width} className={styles["tile"]} />}
      <CardText
        node={node}
        content={content}
        editing={editing}
        style={{ ...column, marginTop: text.y, width: text.width, height: text.height }}
      />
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
