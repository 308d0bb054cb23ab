import { Check } from "lucide-react";
import { useRef, useState } from "react";
import { useStore } from "zustand";
import { useAction } from "#src/editor/ui-store/use-session.ts";
import { type Topic, topics } from "#src/features/interview/model/questions/question.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { answerForTopic, topicTitles } from "#src/features/interview/model/round/topics.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import { SingleLineForm } from "../single-line-form.tsx";
import styles from "./card.module.css";

/** Shows the question and its clarifying topics. Every question has the same 12 topics, so the list reveals nothing. */
export function ClarifyingTopics({ log }: { readonly log: InterviewLog }) {
  const { recording } = log.store.getState();
  return (
    <>
      <p className={styles["asks"]}>{recording.question.asks}</p>
      <p className={styles["quiet"]}>Choose a topic to clarify. Each answer is added to the canvas.</p>
      <TopicChoice log={log} />
    </>
  );
}

function TopicChoice({ log }: { readonly log: InterviewLog }) {
  const coveredTopics = useStore(log.store, ({ round }) => round.topics);
  const [lastTopic, setLastTopic] = useState<Topic | null>(null);
  const clickedButton = useRef<HTMLElement | null>(null);
  const fit = useAction("fit");
  const recording = useStore(log.store, (state) => state.recording);
  const answerOf = (topic: Topic) =>
    answerForTopic(topic, recording.question, specOf(recording)) ?? coveredTopics.get(topic)?.taken;

  function askTopic(topic: Topic, assumption?: string): void {
    log.add({ type: "topic", topic, ...(assumption !== undefined && { taken: assumption }) });
    clickedButton.current?.focus();
    requestAnimationFrame(() => fit?.action.run());
  }

  return (
    <>
      <div className={styles["topics"]}>
        {topics.map((topic) => (
          <button
            key={topic}
            type="button"
            aria-pressed={coveredTopics.has(topic)}
            onClick={(event) => {
              clickedButton.current = event.currentTarget;
              setLastTopic(topic);
              if (!coveredTopics.has(topic) && answerOf(topic) !== undefined) askTopic(topic);
            }}
          >
            {topicTitles[topic]}
            {coveredTopics.has(topic) && <Check aria-hidden="true" />}
          </button>
        ))}
      </div>
      <div className={styles["told"]}>
        <p role="status">
          {lastTopic !== null && (answerOf(lastTopic) ?? "This is your decision. Enter your assumption.")}
        </p>
        {lastTopic !== null && answerOf(lastTopic) === undefined && (
          <SingleLineForm
            key={lastTopic}
            label={`Your assumption: ${topicTitles[lastTopic]}`}
            focusOnMount
            onEnter={(text) => askTopic(lastTopic, text)}
          />
        )}
      </div>
    </>
  );
}
