import type { ReactElement, ReactNode } from "react";
import { showsNumbers } from "#src/analysis/appearance/card-numbers.ts";
import { hasOwnAlert, tagAppearance, toneOf } from "#src/analysis/appearance/card-status.ts";
import {
  layoutOutlineNumbers,
  outlineMarks,
  outlineNumberMarks,
} from "#src/analysis/appearance/marks/outline-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { type ScreenSize, textLevelOf } from "../detail-levels.ts";
import { Marks } from "../marks.tsx";
import { descriptionId } from "../react-flow-nodes.ts";
import { NameEditor } from "../text/name-editor.tsx";
import { NodeTextEditor, type NodeTextField } from "../text/node-text-editor.tsx";
import { describeNodeForScreenReader } from "../text/screen-reader-text.ts";
import styles from "./card.module.css";
import { CardTag } from "./card-tag.tsx";
import { RiskIcon } from "./risk-icon.tsx";
import { type CardSources, isSketched, useCard } from "./use-card.ts";

interface OutlineCardProps extends Size {
  readonly sources: CardSources;
  readonly size: ScreenSize;
  readonly severity: Risk["severity"] | null;
  readonly hasNumbers: boolean;
  readonly isOnPath: boolean;
  readonly editing: NodeTextField | null;
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/** Renders a component as a plain shape. With Analyze on, the shape shows the component's status and numbers. */
export function OutlineCard(props: OutlineCardProps): ReactElement {
  const { sources, size, severity, isOnPath, editing, width, height } = props;
  const { node, kind } = sources;
  const { id } = node;
  const card = useCard(sources);
  const level = textLevelOf(size);
  const box = { x: 0, y: 0, width, height };
  const marks = outlineMarks(node, box, card, isOnPath, canvasPalette);
  const hasNumbers = size !== "far" && !isSketched(sources) && showsNumbers(card, level, props.hasNumbers);
  const numbers = hasNumbers ? layoutOutlineNumbers(node, box, card, level) : undefined;
  const tag = size === "far" ? null : tagAppearance(card);
  return (
    <div className={classNames(styles["shape"], props.className)} data-outline={node.outline} data-tone={toneOf(card)}>
      <span id={descriptionId(id)} hidden>
        {joinNonEmpty([describeNodeForScreenReader(card, kind, severity), node.description], ", ")}
      </span>
      <svg className={styles["marks"]} aria-hidden="true">
        <Marks marks={editing ? marks.slice(0, 1) : marks} />
        {numbers && (
          <g data-numbers="">
            <Marks marks={outlineNumberMarks(numbers, card, canvasPalette)} />
          </g>
        )}
      </svg>
      {editing === "name" && <NameEditor id={id} name={card.name} className={styles["editor"]} />}
      {editing === "description" && <NodeTextEditor node={node} field={editing} style={{ width }} />}
      {level === "tiny" || hasOwnAlert(card) ? null : (
        <RiskIcon id={id} severity={severity} className={styles["risk"]} />
      )}
      {props.children}
      {tag && (
        <CardTag {...tag} id={id} level={level} width={width} height={height} isContained={false} hasStep={isOnPath} />
      )}
    </div>
  );
}
