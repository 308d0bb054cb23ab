import { type ReactElement, useRef, useState } from "react";
import type { Operation, TrafficCell } from "#src/analysis/paths/traffic-table.ts";
import { journeyLabel, serviceRowLabel } from "#src/core/design/names.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { applyCellRate } from "#src/editor/shared/journeys/apply-cell-rate.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { useLabelsWithDrafts } from "#src/editor/widgets/fields/use-text-editing.ts";

interface ServiceRateFieldProps {
  readonly source: string;
  readonly serviceId: string;
  readonly operation: Operation;
  readonly cell: TrafficCell;
}

/**
 * Edits the reads or writes that a client sends to a service. It applies the rate on Enter or blur, because a
 * half-typed number could add a journey or change a guess. Enter also confirms a guess.
 */
export function ServiceRateField({ source, serviceId, operation, cell }: ServiceRateFieldProps): ReactElement {
  const session = useSessionCommands();
  // A typed rate is its service's, even if it leaves nothing for the others.
  const journeyId = cell.journey?.serviceRates === undefined ? cell.journey?.id : undefined;
  const name = useSession(({ design }) =>
    journeyId === undefined
      ? serviceRowLabel(design, { source, operation }, serviceId)
      : journeyLabel(design, journeyId),
  );
  const shown = roundToDigits(cell.ratePerSecond, cell.isGuess ? 3 : 6);
  // Undefined means not edited, and null means cleared.
  const [draft, setDraft] = useState<number | null>();
  const isCanceled = useRef(false);

  const label = `Rate of ${name}${cell.isGuess ? " (guessed)" : ""}`;
  const isInvalid = useLabelsWithDrafts([label]).length > 0;

  function apply(ratePerSecond: number | null | undefined): void {
    // The 12 of "12x" isn't what the user meant.
    if (isInvalid && !isCanceled.current) return;
    setDraft(undefined);
    if (ratePerSecond === undefined) return;
    const problem = applyCellRate(session, `Change rate of ${name}`, { source, serviceId, operation, ratePerSecond });
    if (problem !== null) session.notify("problem", problem);
  }

  return (
    <div
      onKeyDownCapture={(event) => {
        const { key, target } = event;
        // The browser's own undo would replay old keystrokes into the applied value.
        if (draft === undefined && key.toLowerCase() === "z" && (event.ctrlKey || event.metaKey)) {
          consumeEvent(event);
          if (event.shiftKey) session.redo();
          else session.undo();
        }
        isCanceled.current = key === "Escape";
        const isUntouched = target instanceof HTMLInputElement && Number(target.value) === shown;
        if (key === "Enter") apply(draft === undefined && cell.isGuess && isUntouched ? shown : draft);
      }}
    >
      <CompactNumberField
        label={label}
        unit="req/s"
        isUnitHidden
        min={0}
        value={draft === undefined ? shown : draft}
        isTentative={cell.isGuess}
        disabled={useIsReadOnly()}
        onCommit={setDraft}
        onClear={() => setDraft(null)}
        onFocusChange={(isFocused) => {
          if (!isFocused) apply(isCanceled.current ? undefined : draft);
          isCanceled.current = false;
        }}
      />
    </div>
  );
}
