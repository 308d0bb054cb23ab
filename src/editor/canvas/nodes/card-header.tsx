import { memo, type ReactElement } from "react";
import { fitCaption, hasMetricText, layoutName, type NodeDetailLevel } from "#src/core/appearance/card-layout.ts";
import { tileSize } from "#src/core/appearance/tile-shapes.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import styles from "./card.module.css";
import { RiskIcon } from "./risk-icon.tsx";

interface CardHeaderProps {
  readonly node: DesignNode;
  readonly caption: string;
  readonly countBadge: string;
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  /** If true, the caption is a note, which also shows on compact cards. */
  readonly hasNote: boolean;
  readonly severity: Risk["severity"] | null;
  readonly isRenaming: boolean;
}

/** The tile, name, caption, and risk icon. If the caption has no space, a badge shows the machine count. */
export const CardHeader = memo(function CardHeader(props: CardHeaderProps): ReactElement {
  const { node, caption, countBadge, level, isSketch, hasNote, severity, isRenaming } = props;
  const name = recordName(node);
  const options = { level, isSketch, hasRisk: severity !== null };
  const layout = layoutName(name, options);
  const visibleCaption =
    hasNote && level !== "least" && level !== "tiny" ? caption : fitCaption(caption, layout, options);
  const isShortened = layout.isTruncated || visibleCaption !== caption;
  return (
    <div className={styles["header"]} title={isShortened ? joinNonEmpty([name, caption], "\n") : undefined}>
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
      </span>
      {severity === null || !hasMetricText(level) || isRenaming ? null : (
        <RiskIcon id={node.id} severity={severity} className={styles["risk"]} />
      )}
      {hasMetricText(level) && visibleCaption === "" && countBadge !== "" ? (
        <span className={styles["count"]}>{countBadge}</span>
      ) : null}
    </div>
  );
});
