import type { ReactElement } from "react";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { findPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import type { ThrownCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useEvaluation, useInterview, usePaths } from "../interview-context.ts";
import { useRecovery } from "./use-failure-marks.ts";

/** Shows live whether the design survives the active curveball. */
export function CurveballStatus({ thrown }: { readonly thrown: ThrownCurveball }): ReactElement | null {
  const { curveball, recoveredAtMs } = thrown;
  const { log, round } = useInterview();
  const { isFresh } = useEvaluation();
  const latest = useRecovery(curveball.id);
  const isUnconfirmed = usePaths().some(needsConfirmation);
  // A repair counts only after a check of its confirmed routes, so the failure must last until then.
  const isPending = latest?.holds === true && !isUnconfirmed && !isFresh && recoveredAtMs === null;
  const result = isPending ? null : latest;
  const passes = result?.holds === true && !isUnconfirmed;
  const feedback = findPrediction(round, curveball)?.asked.worked;
  const status = isUnconfirmed ? "Confirm the changed route to check your fix." : describeStatus(result, feedback);
  return (
    <>
      <Bubble>
        <span role="status">{status}</span>
      </Bubble>
      <Replies>
        <Button
          size="small"
          disabled={isPending}
          variant={passes ? "primary" : "default"}
          onClick={() => log.add({ type: "over", ball: curveball.id })}
        >
          {passes ? "Continue" : "Move on"}
        </Button>
      </Replies>
    </>
  );
}

/** Doesn't repeat the `feedback` on the prediction, which is just above. */
function describeStatus(result: Recovery | null, feedback: string | undefined): string {
  if (result === null) return "Checking your design…";
  const found = `${result.found}.`;
  const handled = joinNonEmpty(["Your design handles this", result.scope], " ");
  const next = result.holds ? `${handled}.` : "Fix it on the canvas.";
  return joinNonEmpty([found !== feedback && found, next], " ");
}
