import { memo, type SyntheticEvent } from "react";
import type { EdgeText } from "#src/core/appearance/edge-text.ts";
import type { Position } from "#src/core/design/document.ts";
import { type ChipShape, chipGap, chipHeight } from "#src/core/design/geometry/chip-shapes.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelPlacement, leaderLineOf } from "#src/core/design/geometry/place-labels.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { GuessChip } from "#src/editor/shared/guess-chip.tsx";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { EdgeLabelPortal } from "../portals.tsx";
import { unitsPerPixel } from "../react-flow-viewport.ts";
import { edgeReport } from "../report-by-id.ts";
import styles from "./edge.module.css";

interface EdgeLabelsProps {
  readonly id: string;
  readonly subject: string;
  readonly text: EdgeText;
  /** Undefined if the label doesn't fit or is empty. */
  readonly placement: LabelPlacement<ChipShape> | undefined;
  readonly midpoint: Position;
  /** Shows the whole label on one line, even if it doesn't fit, followed by the call rate if `hasRate` is set. */
  readonly isExpanded: boolean;
  readonly hasRate: boolean;
  /** Shows the guess chip even if it doesn't fit. */
  readonly isChipPinned: boolean;
  readonly isAlert: boolean;
  readonly isDimmed: boolean;
  readonly onChipOpenChange: (isOpen: boolean) => void;
}

/** A connection's dashed chip for guessed values, and its solid chip for the rest below it. */
export function EdgeLabels(props: EdgeLabelsProps) {
  const { id, subject, text, placement, isExpanded, isAlert, isDimmed } = props;
  const center = placement?.center ?? props.midpoint;
  const pixel = useCanvas((state) => (props.isChipPinned ? unitsPerPixel(1 / state.unitsPerPixel) : 1));
  const { chip, lines = [], scale = pixel, height = 0 } = placement?.shape ?? {};
  const hasChip = text.chip !== "" && !isDimmed && (chip !== undefined || props.isChipPinned);
  const leader = placement === undefined || isDimmed ? null : leaderLineOf(placement);
  const hiddenGuess = text.chip !== "" && (!hasChip || chip?.lines.length === 0) ? `guessed: ${text.chip}` : "";
  const fullLabel = joinNonEmpty([text.label, hiddenGuess], ", ");
  const guessHeight = chip?.height ?? chipHeight * pixel;
  const chipY = center.y - Math.max(0, height - guessHeight) / 2;
  const labelHeight = Math.max(height - guessHeight - chipGap * scale, chipHeight * scale);
  const labelY = hasChip ? chipY + (guessHeight + labelHeight) / 2 + chipGap * scale : center.y;
  const labelScale = isExpanded ? "var(--pixel, 1)" : scale;
  const labelProps = {
    className: classNames(styles["label"], isExpanded && styles["expanded"], isDimmed && styles["dimmed"]),
    style: { transform: `translate(-50%, -50%) translate(${center.x}px, ${labelY}px) scale(${labelScale})` },
    "data-label-of": id,
    "data-state": isAlert ? "over" : undefined,
    translate: "no",
    dir: "auto",
  } as const;
  return (
    <>
      {leader === null ? null : <path className={styles["leader"]} d={roundedPath(leader)} />}
      {hasChip ? (
        <EdgeChip
          id={id}
          subject={subject}
          label={text.chip}
          text={chip?.lines.join("\n") ?? text.chip}
          x={center.x}
          y={chipY}
          scale={chip === undefined ? "var(--pixel, 1)" : String(chip.scale)}
          isAlert={isAlert}
          onOpenChange={props.onChipOpenChange}
        />
      ) : null}
      {(isExpanded ? text.label !== "" || props.hasRate : lines.length > 0) ? (
        <EdgeLabelPortal>
          <div {...labelProps}>
            {!isExpanded ? (
              lines.map((line) => <div key={line}>{line}</div>)
            ) : props.hasRate ? (
              <LabelWithRate id={id} label={fullLabel} />
            ) : (
              text.label
            )}
          </div>
        </EdgeLabelPortal>
      ) : null}
    </>
  );
}

function LabelWithRate({ id, label }: { readonly id: string; readonly label: string }) {
  const analyzed = useSession(({ headline }) => edgeReport(headline, id)?.callsPerSecond);
  const rate = useUi(playbackSlice, ({ live }) => live?.edgeRates.get(id)) ?? analyzed;
  return joinNonEmpty([label, rate === undefined ? "" : formatRateOf(rate)], ", ");
}

interface EdgeChipProps {
  readonly id: string;
  readonly subject: string;
  readonly label: string;
  /** The label with line breaks. */
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly scale: string;
  /** Draws the chip in red, like its connection. */
  readonly isAlert: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
}

/** React events bubble through portals and would otherwise select or rename the connection. */
const stop = (event: SyntheticEvent): void => event.stopPropagation();
const stopPropagationProps = { onClick: stop, onDoubleClick: stop };

/** A chip that shows an edge's inferred values. */
const EdgeChip = memo(function EdgeChip(props: EdgeChipProps) {
  const { id, subject, label, text, x, y, scale, isAlert, onOpenChange } = props;
  // The menu previews the target's utilization, so it opens away from the target's card.
  const targetX = useCanvasTools().canvas.getState().routes.get(id)?.points.at(-1)?.x ?? x;
  return (
    <EdgeLabelPortal>
      <div
        className={`nodrag nopan ${styles["chip"]}`}
        style={{ transform: `translate(-50%, -50%) translate(${x}px, ${y}px) scale(${scale})` }}
        data-chip-of={id}
        data-state={isAlert ? "over" : undefined}
        {...stopPropagationProps}
      >
        {/* The chip isn't a normal tab stop. tab-order.ts focuses it when the user tabs from the selected connection. */}
        <GuessChip
          type="connection"
          record={id}
          subject={subject}
          label={label}
          tabIndex={-1}
          align={targetX < x ? "start" : "end"}
          onOpenChange={onOpenChange}
          onDecided={() => focusItem(id)}
        >
          {text}
        </GuessChip>
      </div>
    </EdgeLabelPortal>
  );
});
