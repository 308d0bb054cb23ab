import { type ReactElement, useState } from "react";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { findDesignHints } from "#src/features/interview/model/hints/design-hints.ts";
import type { Phase } from "#src/features/interview/model/questions/question.ts";
import { phasePlans, stepHeading, stepsOf } from "#src/features/interview/model/round/phases.ts";
import { ApiTables, EntityTables } from "../data-model/tables.tsx";
import { DesignChecks } from "../design-step/design-checks.tsx";
import { useEvaluation, useInterview, usePaths } from "../interview-context.ts";
import { Checklist } from "../step-parts/checklist.tsx";
import { StepSection } from "../step-parts/step-section.tsx";
import { StepSummary } from "../steps/step-summary.tsx";
import styles from "../steps/steps.module.css";
import { ConsoleDeepDives } from "./console-deep-dives.tsx";
import { ConsoleHints } from "./console-hints.tsx";

/** Shows the candidate's answer in one step beside the model answer. Viewing another step doesn't move the candidate. */
export function ConsoleStep(): ReactElement {
  const { recording, round } = useInterview();
  const [phase, setPhase] = useState(round.phase);
  const steps = stepsOf(recording);
  return (
    <div className={styles["content"]}>
      <header className={styles["heading"]}>
        <h2>{stepHeading(recording, phase)}</h2>
        <SelectField
          label="Step to view"
          hideLabel
          value={phase}
          options={steps.map((step) => ({
            value: step.phase,
            label: `${phasePlans[step.phase].title}${step.phase === round.phase ? " (current)" : ""}`,
          }))}
          onChange={setPhase}
        />
      </header>
      {phase === steps[0]?.phase && <p>{recording.question.asks}</p>}
      <StepView phase={phase} />
    </div>
  );
}

function StepView({ phase }: { readonly phase: Phase }): ReactElement {
  const design = useDesign();
  const { question } = useInterview().recording;
  const { answer } = question;
  switch (phase) {
    case "entities":
      return (
        <>
          <EntityTables design={design} answer={answer} />
          <Checklist step={phase} items={answer?.entityChecklist ?? []} />
        </>
      );
    case "api":
      return (
        <>
          <ApiTables design={design} answer={answer} />
          <Checklist step={phase} items={answer?.apiChecklist ?? []} />
        </>
      );
    case "draw":
      return (
        <>
          <DesignChecks />
          <DesignGuidance phase={phase} />
        </>
      );
    case "deepen":
    case "break":
      return (
        <>
          <DesignChecks isPendingOnly />
          {phase === "deepen" && deepDivesOf(question).length > 0 ? (
            <ConsoleDeepDives />
          ) : (
            <DesignGuidance phase={phase} />
          )}
        </>
      );
    default:
      return <StepSummary phase={phase} />;
  }
}

function DesignGuidance({ phase }: { readonly phase: Phase }): ReactElement {
  const { recording, round } = useInterview();
  const { evaluation } = useEvaluation();
  const paths = usePaths();
  const hints = evaluation === null ? null : findDesignHints({ recording, evaluation, paths }, round);
  const { traps } = recording.question;
  return (
    <>
      {hints !== null && <ConsoleHints hints={hints} canGive={phase === round.phase} />}
      {traps.length > 0 && (
        <StepSection title="Common mistakes">
          <ul className={styles["checklist"]}>
            {traps.map((trap) => (
              <li key={trap}>{trap}</li>
            ))}
          </ul>
        </StepSection>
      )}
    </>
  );
}
