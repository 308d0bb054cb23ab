import { useNodeId } from "@xyflow/react";
import { type CSSProperties, type ReactElement, type ReactNode, useLayoutEffect } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { type IconLayout, iconNameSizes, largestNameSizeOf } from "#src/analysis/appearance/icon-layout.ts";
import { exactTextMarks } from "#src/analysis/appearance/marks/text-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { type Box, bottomOf } from "#src/core/design/geometry/box.ts";
import { iconNameSize } from "#src/core/design/geometry/icon-box.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas } from "../canvas-context.ts";
import { inkValue } from "../edges/edge-line.tsx";
import { registerLabel } from "../edges/sync-card-decorations.ts";
import { Marks } from "../marks.tsx";
import type { NodeTextField } from "../text/node-text-editor.tsx";
import cardStyles from "./card.module.css";
import { CardText } from "./card-text.tsx";
import styles from "./icon-card.module.css";

/** Returns the font size that the names of all icons have at a level of detail. */
export function useIconNameSize(level: NodeDetailLevel, isIcon: boolean): number {
  const wanted = isIcon ? iconNameSizes[level] : iconNameSize;
  return useCanvas(({ groups }) =>
    wanted === iconNameSize ? wanted : Math.min(wanted, largestNameSizeOf(groups.design, kindDirectory.isContainer)),
  );
}

interface IconCardProps {
  readonly node: DesignNode;
  readonly layout: IconLayout;
  readonly hasFill: boolean;
  /** True if a ring shows a selection, a target, or a journey. */
  readonly isMarked: boolean;
  readonly editing: NodeTextField | null;
  readonly metrics: ReactNode;
  /** These attach to the icon, such as the connection handles. */
  readonly children: ReactNode;
}

const styleOf = ({ x, y, width, height }: Box): CSSProperties => ({ left: x, top: y, width, height });

/** A component in the icon style, as `drawIconCard` draws it. Its label has the fill that a card has. */
export function IconCard(props: IconCardProps): ReactElement {
  const { node, layout, hasFill, isMarked, editing, metrics, children } = props;
  const { icon, box, text, align, count, exact } = layout;
  const { x, y, width, height } = layout.visible;
  const session = useSessionCommands();
  // A drag that copies shows each node twice, under two IDs.
  const flowId = useNodeId() ?? node.id;
  useLayoutEffect(
    () => registerLabel(session, flowId, { x, y, width, height }),
    [session, flowId, x, y, width, height],
  );
  const textStyle: CSSProperties = { ...styleOf({ ...text, x: text.x - box.x, y: text.y - box.y }), textAlign: align };
  const ownColors: CSSProperties = {
    color: node.textColor && inkValue(node.textColor),
    background: node.fillColor && inkValue(node.fillColor),
  };
  const drawnText = exact && (
    <svg className={styles["drawn"]} width={text.width} height={text.height} role="presentation">
      <Marks marks={exactTextMarks(exact, "currentColor", canvasPalette)} />
    </svg>
  );
  const iconStyle = { ...styleOf(icon), "--label-height": `${Math.max(0, bottomOf(box) - bottomOf(icon))}px` };
  return (
    <>
      <div
        className={classNames(cardStyles["face"], styles["label"], !hasFill && styles["plain"])}
        style={styleOf(box)}
      >
        <CardText
          node={node}
          content={layout}
          editing={editing}
          drawnText={drawnText}
          className={classNames(
            styles["text"],
            node.fontSize !== undefined && styles["exact"],
            !layout.isBold && styles["regular"],
          )}
          style={hasFill ? textStyle : { ...textStyle, ...ownColors }}
        />
        {metrics}
      </div>
      <div
        className={classNames(styles["icon"], !hasFill && !isMarked && styles["plain"])}
        style={iconStyle}
        data-icon=""
      >
        <ComponentTile
          kind={node.kind}
          node={node}
          size={Math.max(icon.width, icon.height)}
          variant="bare"
          className={classNames(styles["tile"], node.fontSize !== undefined && styles["exact"])}
        />
        {count === "" ? null : <span className={styles["count"]}>{count}</span>}
        {children}
      </div>
    </>
  );
}
