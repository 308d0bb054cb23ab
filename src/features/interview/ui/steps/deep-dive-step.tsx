import { type ReactElement, useRef } from "react";
import { findById } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import {
  countLockedDeepDives,
  deepDivesOf,
  findCurrentDeepDive,
  isDeepDiveLocked,
  requiredDeepDives,
  startDeepDiveEvent,
} from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import { DeepDiveForm } from "../deep-dives/deep-dive-form.tsx";
import { TopicList } from "../deep-dives/topic-list.tsx";
import { DesignHints } from "../hints/design-hints.tsx";
import { useCandidateSession, useInterview } from "../interview-context.ts";
import { focusCard } from "../prompt-card/card-focus.ts";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import steps from "./steps.module.css";

export function DeepDiveStep(): ReactElement {
  const { log, recording, round } = useInterview();
  const heading = useRef<HTMLHeadingElement>(null);
  const deepDives = deepDivesOf(recording.question);
  if (deepDives.length === 0) return <WithoutTopics />;
  const current = findById(deepDives, findCurrentDeepDive(round)?.id);
  const remaining = requiredDeepDives(recording.question) - countLockedDeepDives(recording.question, round);
  const unlocked = deepDives.filter(({ id }) => !isDeepDiveLocked(round, id));

  function start(deepDive: DeepDive): void {
    if (deepDive.id !== current?.id) log.add(startDeepDiveEvent(deepDive));
    requestAnimationFrame(() => heading.current?.focus());
  }

  return (
    <>
      {current === undefined && (
        <HelpText>
          Pick {remaining} of these {deepDives.length} topics. For each, compare the options, choose one, and update
          your diagram.
        </HelpText>
      )}
      <TopicList
        label="Topics"
        deepDives={deepDives}
        selectedId={current?.id ?? null}
        showsPrompts={current === undefined}
        onSelect={start}
      />
      {current !== undefined && (
        <>
          <h3 ref={heading} className={steps["prompt"]} tabIndex={-1}>
            {current.prompt}
          </h3>
          <DeepDiveForm key={current.id} deepDive={current} />
        </>
      )}
      {current !== undefined && isDeepDiveLocked(round, current.id) && unlocked.length > 0 && (
        <StepSection title="Next topic" note={remaining > 0 ? `Pick ${remaining} more` : "Optional"}>
          <TopicList label="Remaining topics" deepDives={unlocked} selectedId={null} showsPrompts onSelect={start} />
        </StepSection>
      )}
      {remaining <= 0 && !round.isLed && (
        <StepSection title="Stress test" note="Computed">
          <HelpText>Now the interviewer challenges your whole design.</HelpText>
          <PromptButtons />
        </StepSection>
      )}
    </>
  );
}

/** Repair questions, most custom questions, and version 1 recordings have no prepared topics. */
function WithoutTopics(): ReactElement {
  const { isLed, phase } = useInterview().round;
  return (
    <>
      <HelpText>
        {phase === "break"
          ? "Predict the impact of each curveball, and then change your design until it passes."
          : "Answer follow-up questions about your design, and improve it as you go."}
      </HelpText>
      {!isLed && <PromptButtons />}
      <DesignHints />
    </>
  );
}

function PromptButtons(): ReactElement {
  const { interviewer } = useCandidateSession();
  return (
    <div className={steps["actions"]}>
      <Button size="small" onClick={() => void interviewer.askQuestion().then(focusCard)}>
        Get a question
      </Button>
      <Button size="small" onClick={() => void interviewer.throwCurveball().then(focusCard)}>
        Get a curveball
      </Button>
    </div>
  );
}
