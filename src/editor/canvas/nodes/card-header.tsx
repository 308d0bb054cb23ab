import { memo, type ReactElement } from "react";
import { layoutCaption, layoutName, type NodeDetailLevel } from "#src/core/appearance/card-layout.ts";
import { tileSize } from "#src/core/appearance/tile-shapes.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import styles from "./card.module.css";

interface CardHeaderProps {
  readonly node: DesignNode;
  readonly caption: string;
  readonly subtitle: string;
  readonly zones?: string | undefined;
  readonly isSource?: boolean | undefined;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  /** Replaces the subtitle, and also shows on small cards. */
  readonly note?: string | undefined;
  readonly isRenaming: boolean;
}

/** The tile, name, and size. The tooltip has whatever they omit. */
export const CardHeader = memo(function CardHeader(props: CardHeaderProps): ReactElement {
  const { node, caption, zones, level, isSketch, note, isRenaming } = props;
  const name = recordName(node);
  const options = { level, isSketch };
  const layout = layoutName(name, options);
  const hasNote = note !== undefined && level !== "least" && level !== "tiny";
  const [visibleCaption, lastLine] = hasNote ? [note, ""] : layoutCaption(props, layout, options);
  const isShortened = layout.isTruncated || visibleCaption !== caption;
  return (
    <div className={styles["header"]} title={isShortened ? joinNonEmpty([name, caption, zones], "\n") : undefined}>
      {layout.hasTile ? (
        <ComponentTile kind={node.kind} node={node} size={tileSize} className={styles["tile"]} />
      ) : null}
      <span className={styles["text"]}>
        {isRenaming ? (
          <NameEditor id={node.id} name={name} className={styles["editor"]} />
        ) : (
          <span
            className={styles["name"]}
            data-name={name}
            dir={isRightToLeft(name) ? "rtl" : "ltr"}
            style={{ fontSize: layout.fontSize, lineHeight: `${layout.lineHeight}px` }}
          >
            {layout.lines.join("\n")}
          </span>
        )}
        {visibleCaption === "" ? null : <span className={styles["caption"]}>{visibleCaption}</span>}
        {lastLine === "" ? null : <span className={styles["lastLine"]}>{lastLine}</span>}
      </span>
    </div>
  );
});
