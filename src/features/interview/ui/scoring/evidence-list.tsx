import { useState } from "react";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { Evidence } from "#src/features/interview/model/rubric/evidence.ts";
import { ConditionRow } from "../condition-results.tsx";
import shared from "../interview.module.css";

interface EvidenceListProps {
  readonly evidence: readonly Evidence[];
  /** Shows each row's details without requiring a click. */
  readonly showsDetails?: boolean;
  /** Seeks the playback to a time. Omitted while the interview is in progress. */
  readonly onGoTo?: ((atMs: number) => void) | undefined;
}

/** Clicking a row seeks to its time, highlights its components, and shows its details. */
export function EvidenceList({ evidence, showsDetails = false, onGoTo }: EvidenceListProps) {
  const session = useSessionCommands();
  const [expandedId, setExpandedId] = useState<string | null>(null);
  useOutline(evidence.find(({ id }) => id === expandedId)?.at);
  return (
    <ul className={shared["verdicts"]}>
      {evidence.map(({ id, holds, says, when, found, atMs, supposed }) => (
        <ConditionRow
          key={id}
          passed={holds}
          label={says}
          aside={when}
          subtitle={showsDetails ? found : undefined}
          isOpen={expandedId === id}
          onClick={() => {
            setExpandedId(expandedId === id ? null : id);
            if (expandedId !== id) onGoTo?.(atMs);
          }}
        >
          {!showsDetails && found}
          {supposed.length > 0 && (
            <Button
              size="small"
              onClick={() => {
                onGoTo?.(atMs);
                session.setWhatIfEffects(supposed);
              }}
            >
              Show on canvas
            </Button>
          )}
        </ConditionRow>
      ))}
    </ul>
  );
}
