import { type ReactElement, useState } from "react";
import { findById } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { changePaneLayout, sideBySideQuery } from "#src/editor/shared/pane-layout.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { isRiskQuestion } from "#src/features/interview/model/conversation/gap-question.ts";
import { findOpenGap, findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import { isPrediction } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import {
  deepDiveIdOf,
  isApproach,
  isComparison,
  isTopicPrompt,
} from "#src/features/interview/model/deep-dives/branches.ts";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import type { CandidateAnswer, FollowUpQuestion } from "#src/features/interview/model/round/follow-up-question.ts";
import type { Round } from "#src/features/interview/model/round/interview-round.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { topicTitles } from "#src/features/interview/model/round/topics.ts";
import { knownTopics, repliesTo } from "#src/features/interview/model/steps/match-topics.ts";
import { parseEstimate } from "#src/features/interview/model/steps/parse-estimate.ts";
import { Bubble, Choices, Replies } from "../conversation/bubbles.tsx";
import { Composer } from "../conversation/composer.tsx";
import { Transcript } from "../conversation/transcript.tsx";
import { CurveballStatus } from "../curveball/curveball-status.tsx";
import { DesignChecks } from "../design-step/design-checks.tsx";
import { useEvaluation, useInterview, useLog, useRouteQuestion } from "../interview-context.ts";
import { ComparisonStep } from "../topic/comparison-step.tsx";
import { GapStatus } from "./gap-status.tsx";
import { HintButton } from "./hint-button.tsx";
import { PhasePrompt } from "./phase-prompt.tsx";

/** The candidate's side of the conversation. */
export function Conversation(): ReactElement {
  const { log, recording, round } = useInterview();
  const gap = findOpenGap(round);
  const open = gap === null ? findUnansweredQuestion(round) : null;
  const compared =
    open && isComparison(open) ? findById(deepDivesOf(recording.question), deepDiveIdOf(open)) : undefined;
  const typed = open?.answer.type === "choice" || compared ? null : open;
  const coversCanvas = !useMedia(sideBySideQuery);
  const thrown = findActiveCurveball(round);
  const { isFresh } = useEvaluation();
  const routeQuestion = useRouteQuestion();
  // A new connection needs no route if the failure's check accepts it as a repair.
  const unused = thrown === null || isFresh ? routeQuestion : undefined;
  const isFree = open === null && unused === undefined;

  function ask(text: string): void {
    const replies = round.isLed ? [] : repliesTo(text, recording);
    // The other replies contain the question.
    if (replies.every(({ type }) => type === "message")) log.add({ type: "message", text });
    for (const reply of replies) log.add(reply);
  }

  function send(text: string): string | null {
    const isQuestion = /^[^.!\n]*[?？]$/.test(text) && /^\D/.test(text);
    if (gap !== null && !isQuestion && isRiskQuestion(gap)) {
      log.add({ type: "answered", asked: gap.id, value: text });
      return null;
    }
    if (gap !== null && !isQuestion) {
      log.add({ type: "message", text });
      log.add({
        type: "message",
        text: "I can only check what you draw, so show me on the canvas.",
        isAutomatic: true,
      });
      return null;
    }
    if (typed === null || isQuestion) {
      ask(text);
      return null;
    }
    const parsed = typed.answer.type === "number" ? parseEstimate(text, typed.answer.unit) : succeed(text);
    if (!parsed.ok) return parsed.problem;
    // A bare number or a calculation is shown as it was understood.
    const namesUnit = /^[\d.,]+ ?[a-z]+$/i.test(text);
    log.add({ type: "answered", asked: typed.id, value: parsed.value, ...(namesUnit && { text }) });
    return null;
  }

  return (
    <>
      <Transcript>
        {!round.isLed && <TopicPicker key={round.inquiries[0]?.seq} />}
        {open && compared && (
          <ComparisonStep dive={compared} onDone={() => log.add({ type: "answered", asked: open.id, value: "" })} />
        )}
        {open && !compared && <AnswerControls key={open.id} question={open} />}
        {open === null && <DesignChecks unused={unused} />}
        {isFree && thrown !== null && !round.isLed && <CurveballStatus thrown={thrown} />}
        {isFree && gap !== null && <GapStatus asked={gap} />}
        {isFree && gap === null && thrown === null && !round.isLed && <PhasePrompt />}
        {coversCanvas && (
          <Replies>
            <Button onClick={() => changePaneLayout({ isRightFolded: true })}>Show canvas</Button>
          </Replies>
        )}
      </Transcript>
      <Composer label={composerLabel(typed, round)} onSend={send}>
        {!round.isLed && round.phase !== "ask" && !compared && <HintButton />}
      </Composer>
    </>
  );
}

function composerLabel(question: FollowUpQuestion | null, { isLed }: Round): string {
  if (question === null) return isLed ? "Message your interviewer" : "Ask a question";
  return question.answer.type === "number" ? "Enter a number or a calculation" : "Answer in your own words";
}

function AnswerControls({ question }: { readonly question: FollowUpQuestion }): ReactElement {
  const log = useLog();
  const [selected, setSelected] = useState<readonly number[]>([]);
  const { id, text, answer } = question;
  const submit = (value: CandidateAnswer): void => log.add({ type: "answered", asked: id, value });
  const toggle = (index: number): void =>
    setSelected(selected.includes(index) ? selected.filter((other) => other !== index) : [...selected, index]);
  useOutline(isPrediction(question) ? undefined : question.about);
  if (answer.type !== "choice")
    return (
      <Replies>
        {(answer.type === "number" || isTopicPrompt(question)) && (
          <Button size="small" variant="quiet" onClick={() => submit(null)}>
            I don't know
          </Button>
        )}
        {answer.type === "words" && (
          <Button size="small" variant="quiet" onClick={() => submit("")}>
            I answered aloud
          </Button>
        )}
      </Replies>
    );
  if (answer.many)
    return (
      <>
        <Choices label={text} options={answer.options} selected={selected} onChoose={toggle} />
        <Replies>
          <Button onClick={() => submit(selected)}>Submit all that apply</Button>
        </Replies>
      </>
    );
  return (
    <>
      {isApproach(question) && <Bubble>{text}</Bubble>}
      <Choices label={text} options={answer.options} onChoose={(index) => submit([index])} />
    </>
  );
}

/** Questions are matched by keyword, so the candidate can correct the latest match, or pick a topic if none matched. */
function TopicPicker(): ReactElement | null {
  const { log, recording, round } = useInterview();
  const [isOpen, setIsOpen] = useState(false);
  const latest = recording.events.findLast(({ type }) => type !== "design");
  const known = knownTopics(recording);
  if (latest !== round.inquiries[0] || latest?.text === undefined || known.length === 0) return null;
  const isUnmatched = latest.type === "assumption";
  // In the deep dives, a question without a fact is more likely about the design.
  const showsTopics = isOpen || (isUnmatched && round.phase !== "deepen");
  return (
    <Replies>
      {showsTopics ? (
        known.map((topic) => (
          <Button key={topic} size="small" onClick={() => log.add({ type: "topic", topic })}>
            {topicTitles[topic]}
          </Button>
        ))
      ) : (
        <Button size="small" variant="quiet" onClick={() => setIsOpen(true)}>
          {isUnmatched ? "Ask about a requirement" : "Not what I meant"}
        </Button>
      )}
    </Replies>
  );
}
