import { type ReactElement, useRef, useState } from "react";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { type Hint, solutionLevel } from "#src/features/interview/model/hints/hints.ts";
import { nextHint } from "#src/features/interview/state/next-hint.ts";
import { useCandidateSession, useInterview } from "../interview-context.ts";

/** Gives the next hint. A solution costs its check, so it needs a confirmation. */
export function HintButton(): ReactElement {
  const interview = useCandidateSession();
  const session = useSessionCommands();
  const { log, recording } = useInterview();
  const [solution, setSolution] = useState<Hint | null>(null);
  const isPending = useRef(false);
  const latest = recording.events.at(-1);
  useOutline(latest?.type === "hint" ? latest.at : undefined);

  async function request(): Promise<void> {
    if (isPending.current) return;
    isPending.current = true;
    const hint = await nextHint(session.getDesign(), interview);
    isPending.current = false;
    if (typeof hint === "string") log.add({ type: "message", text: hint, isAutomatic: true });
    else if (hint.level === solutionLevel) setSolution(hint);
    else log.add(hint);
  }

  return (
    <>
      <Tooltip content="Your review counts the hints that you take.">
        <Button variant="quiet" onClick={() => void request()}>
          Hint
        </Button>
      </Tooltip>
      <ConfirmDialog
        open={solution !== null}
        title="Show the solution?"
        confirmLabel="Show solution"
        cancelLabel="Keep trying"
        onConfirm={() => {
          if (solution !== null) log.add(solution);
          setSolution(null);
        }}
        onCancel={() => setSolution(null)}
      >
        This problem then won't count as passed.
      </ConfirmDialog>
    </>
  );
}
