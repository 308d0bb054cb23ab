import { type ReactElement, useRef, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, serviceRowName } from "#src/core/design/names.ts";
import { setCellRate } from "#src/core/editing/rates/set-cell-rate.ts";
import { type Operation, type TrafficCell, trafficTableOf } from "#src/core/paths/traffic-table.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";

interface ServiceRateFieldProps {
  readonly source: string;
  readonly serviceId: string;
  readonly operation: Operation;
  readonly cell: TrafficCell;
}

function totalOf(design: Design, source: string): number {
  return trafficTableOf(design).find((client) => client.source === source)?.totalPerSecond ?? 0;
}

/** Only a client with guessed rates has a total that the user expects to stay. */
function hasGuesses(design: Design, source: string): boolean {
  const lines = trafficTableOf(design).find((client) => client.source === source)?.lines ?? [];
  return lines.some(({ cells }) => Object.values(cells).some(({ isGuess }) => isGuess));
}

/**
 * Edits the reads or writes that a client sends to a service. It applies the rate on Enter or blur, because a
 * half-typed number could change the client's total. Enter also confirms a guess.
 */
export function ServiceRateField({ source, serviceId, operation, cell }: ServiceRateFieldProps): ReactElement {
  const session = useSessionCommands();
  const name = useSession(
    ({ design }) => cell.journey?.name ?? serviceRowName(design, { source, operation }, serviceId),
  );
  const shown = roundToDigits(cell.ratePerSecond, cell.isGuess ? 3 : 6);
  // Undefined means not edited, and null means cleared.
  const [draft, setDraft] = useState<number | null>();
  const isCanceled = useRef(false);

  function apply(ratePerSecond: number | null | undefined): void {
    setDraft(undefined);
    if (ratePerSecond === undefined) return;
    const before = totalOf(session.getDesign(), source);
    const keepsTotal = hasGuesses(session.getDesign(), source);
    const args = { source, serviceId, operation, ratePerSecond };
    if (!session.runOrNotify(`Change rate of ${name}`, setCellRate, args)) return;
    const design = session.getDesign();
    const after = totalOf(design, source);
    if (!keepsTotal || before === 0 || Math.abs(after - before) <= 1e-6 * before) return;
    const change = `${after > before ? "grew" : "fell"} from ${formatRateOf(before)} to ${formatRateOf(after)}`;
    session.notify("info", `The total of ${nodeName(design, source)} ${change}.`, { label: "Undo", run: session.undo });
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
        label={`Rate of ${name}${cell.isGuess ? " (guessed)" : ""}`}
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
