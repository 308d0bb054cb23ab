import type { ReactElement } from "react";
import { journeyName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { findPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import type { ThrownCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useInterview, usePaths } from "../interview-context.ts";
import { useRecovery } from "./use-failure-marks.ts";

/** Shows live whether the design survives the active curveball. If a person leads, they move on. */
export function CurveballStatus({ thrown: { curveball } }: { readonly thrown: ThrownCurveball }): ReactElement | null {
  const { log, round } = useInterview();
  const result = useRecovery(curveball.id);
  const isUnconfirmed = usePaths().some(needsConfirmation);
  const passes = result?.holds === true && !isUnconfirmed;
  const feedback = findPrediction(round, curveball)?.asked.worked;
  const design = useDesign();
  const journey = curveball.journey && journeyName(design, curveball.journey);
  return (
    <>
      <Bubble>
        <span role="status">
          {isUnconfirmed ? "Confirm the changed route to check your fix." : describeStatus(result, feedback, journey)}
        </span>
      </Bubble>
      {!round.isLed && (
        <Replies>
          <Button
            size="small"
            variant={passes ? "primary" : "default"}
            onClick={() => log.add({ type: "over", ball: curveball.id })}
          >
            {passes ? "Continue" : "Move on"}
          </Button>
        </Replies>
      )}
    </>
  );
}

/** Doesn't repeat the `feedback` on the prediction, which is just above. */
function describeStatus(result: Recovery | null, feedback: string | undefined, journey: string | undefined): string {
  if (result === null) return "Checking your design…";
  const found = `${result.found}.`;
  const next = result.holds ? "Your design handles this." : "Fix it on the canvas.";
  // A failure can require more than the scope did.
  const requirement = result.holds === false && journey && `From now on, ${journey} must survive this.`;
  return joinNonEmpty([found !== feedback && found, requirement, next], " ");
}
