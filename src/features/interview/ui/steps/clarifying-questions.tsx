import { type ReactElement, type SubmitEvent, useMemo, useRef, useState } from "react";
import { useStore } from "zustand";
import { limits } from "#src/core/design/limits.ts";
import { definedFields, descending } from "#src/core/util/collections.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import fieldStyles from "#src/editor/widgets/fields/field.module.css";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { useDraftText } from "#src/editor/widgets/fields/field-store.ts";
import { type Topic, topics } from "#src/features/interview/model/questions/question.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { hasStep } from "#src/features/interview/model/round/phases.ts";
import {
  answerForTopic,
  targetsForTopic,
  topicQuestions,
  topicTitles,
} from "#src/features/interview/model/round/topics.ts";
import { matchTopics } from "#src/features/interview/model/steps/match-topics.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import styles from "./clarifying-questions.module.css";
import stepStyles from "./steps.module.css";

type Stage =
  | { readonly is: "typing" | "confirming" | "browsing" }
  /** The question has no fact for this topic, so the candidate makes an assumption. */
  | { readonly is: "assuming"; readonly topic: Topic };

/** Matches a typed question to a topic, which the candidate confirms. Every question has the same 12 topics. */
export function ClarifyingQuestions({ log }: { readonly log: InterviewLog }): ReactElement {
  const session = useSessionCommands();
  const recording = useStore(log.store, (state) => state.recording);
  const revealed = useStore(log.store, ({ round }) => round.topics);
  const spec = useMemo(() => specOf(recording), [recording]);
  const [text, setText] = useDraftText("interview/question");
  const [assumption, setAssumption] = useDraftText("interview/assumption");
  const [stage, setStage] = useState<Stage>({ is: "typing" });
  const [lastTopic, setLastTopic] = useState<Topic | null>(null);
  const container = useRef<HTMLDivElement>(null);
  const question = text.trim();
  const matches = matchTopics(question);

  function show(next: Stage): void {
    setStage(next);
    const selector = next.is === "typing" ? "input" : "fieldset :is(input, button)";
    requestAnimationFrame(() => container.current?.querySelector<HTMLElement>(selector)?.focus());
  }

  function ask(topic: Topic, taken?: string): void {
    if (!revealed.has(topic)) {
      if (taken === undefined && answerForTopic(topic, recording.question, spec) === null) {
        show({ is: "assuming", topic });
        return;
      }
      log.add({
        type: "topic",
        topic,
        ...(question !== "" && { text: question }),
        ...definedFields({ taken }),
      });
      refitDiagram(session);
    }
    setLastTopic(topic);
    setText(null);
    setAssumption(null);
    show({ is: "typing" });
  }

  function submitQuestion(event: SubmitEvent): void {
    event.preventDefault();
    if (question !== "") show({ is: matches.length > 0 ? "confirming" : "browsing" });
  }

  const browse = (label: string) => (
    <button type="button" className={styles["link"]} onClick={() => show({ is: "browsing" })}>
      {label}
    </button>
  );
  return (
    <div ref={container} className={stepStyles["stack"]}>
      <LineForm
        label="Ask the interviewer"
        placeholder={
          recording.question.kind === "repair"
            ? "How much traffic was there?"
            : "How many daily users should I plan for?"
        }
        action="Ask"
        value={text}
        onChange={(value) => {
          setText(value);
          setStage({ is: "typing" });
        }}
        onSubmit={submitQuestion}
      />
      {stage.is === "typing" && browse("Not sure what to ask? Browse the topics")}
      {stage.is === "confirming" && (
        <fieldset className={styles["choices"]}>
          <legend>{matches.length === 1 ? "Is this what you mean?" : "Which of these do you mean?"}</legend>
          {matches.map((topic) => (
            <button key={topic} type="button" className={styles["match"]} onClick={() => ask(topic)}>
              <b>{topicTitles[topic]}</b> {topicQuestions[topic]}
            </button>
          ))}
          {browse("Something else")}
        </fieldset>
      )}
      {stage.is === "browsing" && (
        <fieldset className={styles["choices"]}>
          <legend>
            {question === ""
              ? "Pick a topic to get its answer. At senior level, only questions that you type count."
              : "Which topic is closest to your question?"}
          </legend>
          <div className={styles["topics"]}>
            {topics.map((topic) => (
              <Button
                key={topic}
                size="small"
                pressed={revealed.has(topic)}
                title={topicQuestions[topic]}
                onClick={() => ask(topic)}
              >
                {topicTitles[topic]}
              </Button>
            ))}
          </div>
        </fieldset>
      )}
      {stage.is === "assuming" && (
        <fieldset className={styles["choices"]}>
          <legend>The interviewer leaves this to you.</legend>
          <LineForm
            label={`Your assumption about ${topicTitles[stage.topic].toLowerCase()}`}
            placeholder="No special requirement"
            action="Assume"
            value={assumption}
            onChange={setAssumption}
            onSubmit={(event) => {
              event.preventDefault();
              ask(stage.topic, assumption.trim() || "No special requirement");
            }}
          />
        </fieldset>
      )}
      <FactList log={log} first={lastTopic} />
    </div>
  );
}

interface LineFormProps {
  readonly label: string;
  readonly placeholder: string;
  readonly action: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly onSubmit: (event: SubmitEvent) => void;
}

function LineForm({ label, placeholder, action, value, onChange, onSubmit }: LineFormProps): ReactElement {
  return (
    <form className={styles["line"]} onSubmit={onSubmit}>
      <Field label={label}>
        {(ids) => (
          <span className={fieldStyles["box"]}>
            <input
              {...ids}
              className={fieldStyles["input"]}
              autoComplete="off"
              maxLength={limits.textFieldLength}
              placeholder={placeholder}
              value={value}
              onChange={({ target }) => onChange(target.value)}
            />
          </span>
        )}
      </Field>
      <Button type="submit">{action}</Button>
    </form>
  );
}

interface FactListProps {
  readonly log: InterviewLog;
  /** A topic to move to the top, because the candidate just asked about it, possibly for the second time. */
  readonly first: Topic | null;
}

/** The answers to the clarifying questions, newest first. */
function FactList({ log, first }: FactListProps): ReactElement {
  const recording = useStore(log.store, (state) => state.recording);
  const revealed = useStore(log.store, ({ round }) => round.topics);
  const { question } = recording;
  const spec = specOf(recording);
  const facts = [...revealed.values()].toReversed().toSorted(descending((item) => Number(item.topic === first)));
  return (
    <ul className={styles["facts"]} aria-label="Answers" aria-live="polite">
      {facts.map(({ topic, taken }) => {
        const targets = hasStep(recording, "requirements") ? targetsForTopic(topic, question, spec) : "";
        return (
          <li key={topic} data-latest={topic === first}>
            <b>{topicTitles[topic]}</b>{" "}
            {answerForTopic(topic, question, spec) ??
              (taken === undefined ? "This is up to you." : `Your assumption: ${taken}`)}
            {targets !== "" && <small>{targets}</small>}
          </li>
        );
      })}
    </ul>
  );
}
