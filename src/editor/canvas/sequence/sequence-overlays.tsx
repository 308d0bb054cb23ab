import { type CSSProperties, type ReactElement, useState } from "react";
import type { SequenceChip, SequenceLayout } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./sequence.module.css";

const boxStyle = ({ x, y, width, height }: Box): CSSProperties => ({ left: x, top: y, width, height });

/** Transparent buttons over the participants. They share one tab stop. */
export function ParticipantButtons({ participants }: Pick<SequenceLayout, "participants">): ReactElement {
  const session = useSessionCommands();
  const [tabStop, setTabStop] = useState(0);
  return (
    <div role="toolbar" aria-label="Participants">
      {participants.map(({ nodeIds, name, box }, index) => (
        <button
          key={nodeIds.join()}
          type="button"
          className={styles["participant"]}
          style={boxStyle(box)}
          aria-label={`Settings of ${name}`}
          tabIndex={index === Math.min(tabStop, participants.length - 1) ? 0 : -1}
          onClick={() => showSettings(session, "nodes", nodeIds[0] ?? "")}
          onFocus={() => setTabStop(index)}
          onKeyDown={(event) => {
            const { previousElementSibling, nextElementSibling } = event.currentTarget;
            const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling }[event.key];
            if (!(next instanceof HTMLElement)) return;
            event.preventDefault();
            next.focus();
          }}
        />
      ))}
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
