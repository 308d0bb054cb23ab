import { type KeyboardEvent, type ReactElement, useRef } from "react";
import { valueOrNull } from "#src/core/util/result.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { phaseAfter } from "#src/features/interview/model/round/phases.ts";
import { entryText } from "#src/features/interview/model/round/step-state.ts";
import { withheldPlaceholder } from "#src/features/interview/model/round/topics.ts";
import {
  assessEstimates,
  decisionId,
  estimateChecklist,
} from "#src/features/interview/model/steps/assess-estimates.ts";
import { deferredId } from "#src/features/interview/model/steps/disclosures.ts";
import { initialRate } from "#src/features/interview/model/steps/features.ts";
import { parseEstimate } from "#src/features/interview/model/steps/parse-estimate.ts";
import { useInterview } from "../interview-context.ts";
import { describeEstimate } from "../prompt-card/estimate-field.tsx";
import { EntryField } from "../step-parts/entry-field.tsx";
import { LockAndCompare } from "../step-parts/lock-and-compare.tsx";
import type { StepProps } from "../step-parts/step-section.tsx";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import { AssessmentList } from "./assessment-list.tsx";
import { ClarifyingQuestions } from "./clarifying-questions.tsx";
import styles from "./steps.module.css";

/** Checks all estimates together, because revealing one answer would give away the others. */
export function EstimationStep({ ownJourneys }: StepProps): ReactElement {
  const { log, recording, round } = useInterview();
  const fields = useRef<HTMLDivElement>(null);
  const { numbers } = recording.question;
  if (numbers.length === 0 && !ownJourneys) return <p>This question needs no estimates. Continue to the next step.</p>;
  const isLocked = round.locked.has("numbers");

  function submit(): boolean {
    const typed = log.store.getState().round;
    const estimates = numbers.map(({ id, unit }) => ({
      id,
      parsed: parseEstimate(entryText(typed, "numbers", id), unit),
    }));
    const invalidIndex = estimates.findIndex(({ parsed }) => !parsed.ok);
    if (invalidIndex !== -1) fields.current?.querySelectorAll("input")[invalidIndex]?.focus();
    else for (const { id, parsed } of estimates) log.add({ type: "number", number: id, value: valueOrNull(parsed) });
    return invalidIndex === -1;
  }

  function defer(): void {
    log.add({ type: "entry", step: "numbers", id: deferredId, text: "yes" });
    log.add({ type: "phase", phase: phaseAfter(recording, "numbers") ?? "draw" });
  }

  function focusNextField(event: KeyboardEvent): void {
    if (isComposing(event) || event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    const all = [...event.currentTarget.querySelectorAll<HTMLElement>("input, textarea")];
    all[all.indexOf(event.target) + 1]?.focus();
  }

  return (
    <>
      <HelpText>
        {ownJourneys
          ? `Open each journey to estimate its peak rate, which starts at ${initialRate} req/s.`
          : "Enter a number or a calculation. An estimate within 2× counts as correct."}
      </HelpText>
      {ownJourneys}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: The handler only moves focus between the fields inside. */}
      <div ref={fields} className={styles["stack"]} onKeyDown={focusNextField}>
        {numbers.map(({ id, asks, unit }) => (
          <EntryField
            key={id}
            step="numbers"
            id={id}
            label={asks}
            describe={(text, isTyping) => (isLocked ? {} : describeEstimate(text, unit, isTyping))}
          />
        ))}
        <EntryField
          step="numbers"
          id={decisionId}
          label="What the numbers decide"
          placeholder="Whether one database is enough, for example"
          multiline
        />
      </div>
      <LockAndCompare
        step="numbers"
        label="Lock estimates"
        onLock={submit}
        checklist={recording.steps === undefined ? [] : estimateChecklist}
        otherAction={
          !round.isLed && (
            <Button variant="quiet" onClick={defer}>
              Estimate later
            </Button>
          )
        }
      >
        {numbers.some(({ from }) => from === withheldPlaceholder) ? (
          <p role="status">Your interviewer hasn't shared the answers yet.</p>
        ) : (
          <AssessmentList assessments={assessEstimates(recording, round, true)} />
        )}
        <HelpText>
          {ownJourneys
            ? "Your design is evaluated at your own rates."
            : "Your design is evaluated at the correct rates, so a wrong estimate doesn't affect it."}
        </HelpText>
      </LockAndCompare>
      {!isLocked && (
        <StepSection title="Facts">
          <ClarifyingQuestions />
        </StepSection>
      )}
    </>
  );
}
