import { type CSSProperties, type ReactElement, useState } from "react";
import type { SequenceChip } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { resetRoute } from "#src/analysis/editing/journeys/call-commands.ts";
import { type Box, rightOf } from "#src/core/design/geometry/box.ts";
import { nodeName } from "#src/core/design/names.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { forEachOf } from "./row-commands.ts";
import styles from "./sequence.module.css";
import type { RowDrag } from "./use-row-drag.ts";
import { callName, type SequenceEditor } from "./use-sequence-editor.ts";
import type { SequenceImages } from "./use-sequence-images.ts";

export const boxStyle = ({ x, y, width, height }: Box): CSSProperties => ({ left: x, top: y, width, height });

/** Transparent buttons over the participants. They share one tab stop. */
export function ParticipantButtons({ editor }: { readonly editor: SequenceEditor }): ReactElement {
  const {
    session,
    route = [],
    layout: { participants },
    setPopup,
    edit,
  } = editor;
  const isReadOnly = useIsReadOnly();
  const [tabStop, setTabStop] = useState(0);
  return (
    <div role="toolbar" aria-label="Participants">
      {participants.map(({ nodeIds, name, box }, index) => {
        const listed = nodeIds.flatMap((callerId) => (listedCalls({ route }, callerId) === null ? [] : { callerId }));
        const add = {
          id: "add",
          label: `Add call from ${name}`,
          onSelect: () => setPopup({ type: "add", callerIds: nodeIds }),
        };
        const reset = {
          id: "reset",
          label: "Reset its calls",
          onSelect: () => edit(`Reset the calls of ${name}`, forEachOf(resetRoute, listed)),
        };
        const settings = {
          id: "settings",
          label: "Component settings",
          onSelect: () => showSettings(session, "nodes", nodeIds[0] ?? ""),
        };
        return (
          <Menu
            key={nodeIds.join()}
            items={isReadOnly ? [settings] : [add, ...(listed.length > 0 ? [reset] : []), settings]}
            trigger={
              <button
                type="button"
                className={styles["participant"]}
                style={boxStyle(box)}
                aria-label={name}
                tabIndex={index === Math.min(tabStop, participants.length - 1) ? 0 : -1}
                onFocus={() => setTabStop(index)}
                onKeyDown={(event) => {
                  const { previousElementSibling, nextElementSibling } = event.currentTarget;
                  const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling }[event.key];
                  if (!(next instanceof HTMLElement)) return;
                  event.preventDefault();
                  next.focus();
                }}
              />
            }
          />
        );
      })}
    </div>
  );
}

const minTargetPx = 24;

interface ChipButtonProps {
  readonly chip: SequenceChip;
  readonly zoom: number;
  readonly isTabStop: boolean;
  readonly onToggle: (key: string) => void;
}

export function ChipButton({ chip, zoom, isTabStop, onToggle }: ChipButtonProps): ReactElement | null {
  const { text, box, toggle, isExpanded = false } = chip;
  if (toggle === undefined) return null;
  const height = minTargetPx / zoom;
  return (
    <button
      type="button"
      className={styles["chip"]}
      style={boxStyle({ ...box, y: box.y + (box.height - height) / 2, height })}
      tabIndex={isTabStop ? 0 : -1}
      aria-label={text}
      aria-expanded={isExpanded}
      onClick={() => onToggle(toggle)}
    />
  );
}

interface DraggedRowProps extends RowDrag {
  readonly editor: SequenceEditor;
  readonly images: SequenceImages;
}

export function DraggedRow({ editor: { design, layout }, images, row, y, drop }: DraggedRowProps): ReactElement {
  const { box, arrow, labelBlock } = row;
  const isUp = drop !== null && drop.y < box.y;
  // The row rests against the drop line, so that it hides neither the line nor the call that it passes.
  const top = drop === null ? y - box.height / 2 : drop.y + (isUp ? -box.height - 5 : 7);
  const end = Math.max(arrow.fromX, arrow.toX, ...[labelBlock, ...row.chips].map((each) => rightOf(each.box)));
  return (
    <div className={styles["drag"]} aria-hidden="true">
      {drop && <div className={styles["dropLine"]} style={{ top: drop.y }} />}
      <div className={styles["lifted"]} style={{ top, height: box.height }}>
        <div style={{ marginTop: layout.headerHeight - box.y }}>
          <img alt="" {...images.body} />
          {images.latency && <img alt="" {...images.latency} />}
        </div>
        <p style={{ left: Math.min(end + 16, layout.width - 320) }}>
          {drop === null
            ? `Drag past another call of ${nodeName(design, row.call.caller)}`
            : `Move ${isUp ? "before" : "after"} ${callName(design, drop.sibling)}`}
        </p>
      </div>
    </div>
  );
}
