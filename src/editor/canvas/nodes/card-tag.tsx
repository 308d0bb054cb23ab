import { useNodeId } from "@xyflow/react";
import { memo, type ReactElement, useLayoutEffect, useMemo } from "react";
import { cardScales, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { type TagAppearance, tagShapeOf } from "#src/analysis/appearance/card-status.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { tagBox } from "#src/core/design/geometry/card-decorations.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { registerTag } from "../edges/sync-card-decorations.ts";
import styles from "./card-tag.module.css";

/** The size is the card's. */
interface CardTagProps extends TagAppearance, Size {
  readonly id: string;
  readonly level: NodeDetailLevel;
  readonly isContained: boolean;
  readonly hasStep: boolean;
  /** The distance by which a tag below the card moves down. */
  readonly drop?: number;
}

export const CardTag = memo(function CardTag(props: CardTagProps): ReactElement {
  const { text, tone, level, hasStep } = props;
  // A drag that copies shows each node twice, under two IDs.
  const id = useNodeId() ?? props.id;
  const session = useSessionCommands();
  const { width, height, below } = tagShapeOf(props, level, props.isContained, props.drop);
  const shape = useMemo(() => ({ width, height, below }), [width, height, below]);
  useLayoutEffect(() => registerTag(session, id, shape), [session, id, shape]);
  const card = { x: 0, y: 0, width: props.width, height: props.height };
  const { x, y } = tagBox(card, shape, { hasStep, compactFontSize: cardScales[level].fontSize });
  return (
    <span className={styles["tag"]} style={{ left: x, top: y, width, height }} data-tag={tone}>
      {text}
    </span>
  );
});
