import { type ReactElement, useRef, useState } from "react";
import { findById } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import {
  deepDiveChecklist,
  deepDiveFields,
  deepDiveHints,
  deepDivesOf,
  findCurrentDeepDive,
  isDeepDiveLocked,
} from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { deepDiveStep, entryText } from "#src/features/interview/model/round/step-state.ts";
import { DeepDiveAnswer } from "../deep-dives/deep-dive-answer.tsx";
import { TopicList } from "../deep-dives/topic-list.tsx";
import { useConsole, useInterview } from "../interview-context.ts";
import { Checklist } from "../step-parts/checklist.tsx";
import { AnswerList, HelpText, ModelAnswerSection, StepSection } from "../step-parts/step-section.tsx";
import steps from "../steps/steps.module.css";
import { ConsoleHints } from "./console-hints.tsx";

/** Follows the candidate's topic. The interviewer can read another one privately, and then start it. */
export function ConsoleDeepDives(): ReactElement | null {
  const console = useConsole();
  const { log, recording, round } = useInterview();
  const heading = useRef<HTMLHeadingElement>(null);
  const [viewed, setViewed] = useState<{ readonly id: string; readonly startCount: number } | null>(null);
  const deepDives = deepDivesOf(recording.question);
  const currentId = round.phase === "deepen" ? findCurrentDeepDive(round)?.id : undefined;
  const startCount = round.startedDeepDives.length;
  const viewedId = viewed?.startCount === startCount ? viewed.id : currentId;
  const deepDive = findById(deepDives, viewedId) ?? deepDives[0];
  if (deepDive === undefined) return null;
  const step = deepDiveStep(deepDive.id);
  const isCurrent = deepDive.id === currentId;
  const isLocked = isDeepDiveLocked(round, deepDive.id);
  const action = isLocked
    ? null
    : isCurrent
      ? {
          label: "Lock answer",
          note: "In progress. Locking makes the answer final.",
          run: () => log.add({ type: "locked", step }),
        }
      : {
          label: "Start deep dive",
          note: "The candidate gets the question, but no hints or answer.",
          run: () => console.startDeepDive(deepDive),
        };
  return (
    <>
      <TopicList
        label="Topics"
        deepDives={deepDives}
        selectedId={deepDive.id}
        showsPrompts={false}
        onSelect={({ id }) => setViewed({ id, startCount })}
      />
      <h3 ref={heading} className={steps["prompt"]} tabIndex={-1}>
        {deepDive.prompt}
      </h3>
      {action !== null && (
        <div className={steps["actions"]}>
          <Button
            key={action.label}
            size="small"
            variant={isCurrent ? "default" : "primary"}
            onClick={() => {
              // Move focus to the heading, so that a repeated key press can't lock a deep dive that just started.
              heading.current?.focus({ preventScroll: true });
              action.run();
            }}
          >
            {action.label}
          </Button>
          <HelpText>{action.note}</HelpText>
        </div>
      )}
      {round.startedDeepDives.some(({ id }) => id === deepDive.id) && (
        <StepSection title="Candidate's answer" note={isLocked ? "Locked" : "Updates as they type"}>
          <AnswerList answers={deepDiveFields.map(({ id, label }) => ({ label, text: entryText(round, step, id) }))} />
        </StepSection>
      )}
      <Checklist step={step} items={deepDiveChecklist(deepDive)} />
      <ConsoleHints hints={deepDiveHints(deepDive)} canGive={isCurrent && !isLocked} />
      <ModelAnswerSection>
        <DeepDiveAnswer {...deepDive} />
      </ModelAnswerSection>
    </>
  );
}
