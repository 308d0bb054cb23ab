import { Play } from "lucide-react";
import { type ReactElement, useState } from "react";
import { findById } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { awaitsPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import {
  deepDiveChecklist,
  deepDiveFields,
  deepDiveHints,
  isDeepDiveLocked,
} from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { hintEvent, nextHintLevel } from "#src/features/interview/model/hints/hints.ts";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import {
  formatRecovery,
  type PromptState,
  type ThrownCurveball,
} from "#src/features/interview/model/round/prompt-state.ts";
import { deepDiveStep } from "#src/features/interview/model/round/step-state.ts";
import { HintPanel } from "../hints/hint-panel.tsx";
import { useCandidateSession, useInterview } from "../interview-context.ts";
import { focusCard } from "../prompt-card/card-focus.ts";
import { EntryField } from "../step-parts/entry-field.tsx";
import { LockAndCompare } from "../step-parts/lock-and-compare.tsx";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import steps from "../steps/steps.module.css";
import { DeepDiveAnswer } from "./deep-dive-answer.tsx";

/** The candidate's work on one topic: the written answer, hints, the test of the diagram, and the model answer. */
export function DeepDiveForm({ deepDive }: { readonly deepDive: DeepDive }): ReactElement {
  const { log, round } = useInterview();
  const step = deepDiveStep(deepDive.id);
  const isLocked = isDeepDiveLocked(round, deepDive.id);
  const thrown = round.curveballs.get(deepDive.curveball ?? "");
  const isUntested = deepDive.curveball !== undefined && !round.isLed && !showsPass(round, thrown);
  // A remote candidate has no hint texts.
  const canRequestHint = !isLocked && deepDive.hints.question !== "";
  return (
    <>
      {deepDiveFields.map((field) => (
        <EntryField key={field.id} step={step} multiline {...field} />
      ))}
      <HintPanel
        item={step}
        nextLevel={canRequestHint ? nextHintLevel(round, step) : null}
        solutionCost="This topic then won't count toward your level. Another can replace it."
        onRequest={(level) => log.add(hintEvent(deepDiveHints(deepDive), level))}
      />
      <DeepDiveTest deepDive={deepDive} />
      <LockAndCompare
        step={step}
        {...(isUntested && { hint: "Pass the test before you lock." })}
        modelAnswer={() => (deepDive.answer.length === 0 ? null : <DeepDiveAnswer {...deepDive} />)}
        checklist={deepDiveChecklist(deepDive)}
      />
    </>
  );
}

/** Asks for the diagram edit, and runs the topic's curveball against it if the topic has one. */
function DeepDiveTest({ deepDive }: { readonly deepDive: DeepDive }): ReactElement | null {
  const { interviewer } = useCandidateSession();
  const { log, recording, round } = useInterview();
  const [hasFailedToStart, setHasFailedToStart] = useState(false);
  const thrown = round.curveballs.get(deepDive.curveball ?? "");
  const curveball = thrown?.curveball ?? findById(recording.question.curveBalls, deepDive.curveball);
  if (curveball === undefined || (round.isLed && thrown === undefined))
    return isDeepDiveLocked(round, deepDive.id) ? null : (
      <HelpText>If your choice changes the design, update the diagram before you lock.</HelpText>
    );

  async function run(id: string): Promise<void> {
    // An unanswered follow-up question would block the curveball. It's asked again later.
    interviewer.dismissQuestion();
    if (thrown !== undefined) log.add({ type: "curve-ball", ball: thrown.curveball, effects: thrown.effects });
    const hasStarted = thrown !== undefined || (await interviewer.throwCurveball(id));
    setHasFailedToStart(!hasStarted);
    if (hasStarted) focusCard();
  }

  const status = hasFailedToStart
    ? "The test needs a confirmed route for each journey, and the component that it affects."
    : describeTest(round, thrown, recording.question);
  return (
    <StepSection title="Test" note="Computed">
      <p>{curveball.says}</p>
      <div className={steps["actions"]}>
        {!round.isLed && thrown?.endedAtMs !== null && (
          <Button size="small" icon={<Play />} onClick={() => void run(curveball.id)}>
            {thrown === undefined ? "Run test" : "Run again"}
          </Button>
        )}
        <HelpText role="status">{status}</HelpText>
      </div>
    </StepSection>
  );
}

const showsPass = (round: PromptState, thrown: ThrownCurveball | undefined): boolean =>
  thrown?.recoveredAtMs != null && !awaitsPrediction(round, thrown.curveball);

function describeTest(round: PromptState, thrown: ThrownCurveball | undefined, question: Question): string {
  if (thrown === undefined) return "Update your diagram, and then test it.";
  if (showsPass(round, thrown)) return `Passed. ${capitalize(formatRecovery(thrown, question))}.`;
  return thrown.endedAtMs === null ? "Running. Continue at the top of this pane." : "Not passed yet.";
}
