import type { ReactElement } from "react";
import { type Topic, topics } from "#src/features/interview/model/questions/question.ts";
import { candidate, specOf } from "#src/features/interview/model/recording/recording.ts";
import { estimateUnitFormats } from "#src/features/interview/model/round/estimates.ts";
import { answerForTopic, topicTitles } from "#src/features/interview/model/round/topics.ts";
import { replyTo } from "#src/features/interview/model/steps/match-topics.ts";
import { useInterview } from "../interview-context.ts";
import { useDelivery } from "../room/use-delivery.ts";
import styles from "./console.module.css";
import { ConsoleButton } from "./console-button.tsx";

export function FactList(): ReactElement {
  const { numbers } = useInterview().recording.question;
  return (
    <>
      {topics.map((topic) => (
        <Fact key={topic} topic={topic} />
      ))}
      {numbers.map(({ id, asks, unit, value, from }) => (
        <p key={id}>
          <b>Expected estimate</b> {asks}: {estimateUnitFormats[unit].format(value)} ({from})
        </p>
      ))}
      <p>If no fact answers a question, reply in your own words.</p>
    </>
  );
}

/** Offers the fact that matches the candidate's last message, until someone replies. */
export function SuggestedFact(): ReactElement | null {
  const { recording } = useInterview();
  const last = recording.events.findLast(({ type }) => ["message", "topic", "asked"].includes(type));
  const reply = last?.type === "message" && last.by === candidate ? replyTo(last.text, recording) : null;
  return reply?.type === "topic" ? <Fact topic={reply.topic} action="Send as reply" /> : null;
}

function Fact({ topic, action }: { readonly topic: Topic; readonly action?: string }): ReactElement | null {
  const { log, recording } = useInterview();
  const { isDelivered } = useDelivery();
  const { question } = recording;
  const sent = recording.events.find((event) => event.type === "topic" && event.topic === topic);
  const answer = answerForTopic(topic, question, specOf(recording));
  if (answer === null) return null;
  return (
    <fieldset className={styles["offer"]} aria-label={topicTitles[topic]}>
      <p>
        <b>
          {topicTitles[topic]}
          {question.facts[topic]?.isDecisive && " (key fact)"}
        </b>{" "}
        {answer}
      </p>
      {sent ? (
        <small>{sent.by === candidate || isDelivered(sent) ? "Sent" : "Not delivered yet"}</small>
      ) : (
        <ConsoleButton onClick={() => log.add({ type: "topic", topic })}>{action ?? "Send"}</ConsoleButton>
      )}
    </fieldset>
  );
}
