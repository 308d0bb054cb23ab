import { type ReactElement, useState } from "react";
import { nodeName } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import {
  instanceQuestionId,
  maxInstanceQuestions,
  promptedInstanceQuestions,
  sizesToEstimate,
} from "#src/features/interview/model/follow-ups/instance-counts.ts";
import { formatCorrectAnswer, isCorrectAnswer } from "#src/features/interview/model/round/follow-up-question.ts";
import { isSettled, type QuestionState } from "#src/features/interview/model/round/prompt-state.ts";
import { ResultIcon } from "../condition-results.tsx";
import shared from "../interview.module.css";
import { useCandidateSession, useEvaluation, useInterview, usePaths } from "../interview-context.ts";
import { focusCard } from "../prompt-card/card-focus.ts";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import styles from "./design-step.module.css";
import { StatusIcon } from "./path-list.tsx";

/** Lists the components whose instance counts the candidate estimates. Each opens as a question card. */
export function InstanceEstimates(): ReactElement | null {
  const { interviewer } = useCandidateSession();
  const { log, round } = useInterview();
  const design = useDesign();
  const { evaluation } = useEvaluation();
  const [loadingNode, setLoadingNode] = useState<string | null>(null);
  const isComplete = usePaths().every(({ status }) => status === "confirmed");
  if (!isComplete || evaluation === null || round.isLed || evaluation.roles.some(({ isUnclear }) => isUnclear))
    return null;
  const promptedNodes = promptedInstanceQuestions(round).flatMap(({ asked }) => asked.about);
  const nodes = unique([...promptedNodes, ...sizesToEstimate(evaluation.sizes).map(({ node }) => node)])
    .slice(0, maxInstanceQuestions)
    .filter((node) => design.nodes.has(node));
  if (nodes.length === 0) return null;

  async function ask(node: string, question: QuestionState | undefined): Promise<void> {
    interviewer.dismissQuestion();
    // Asking a settled question again only shows its answer.
    if (question !== undefined && isSettled(question)) log.add({ type: "asked", asked: question.asked });
    else {
      setLoadingNode(node);
      await interviewer.askQuestion(instanceQuestionId(node));
      setLoadingNode(null);
    }
    focusCard();
  }

  return (
    <StepSection title="Instance counts" note="Computed">
      <HelpText>
        Estimate how many instances these components need. Within 2× counts as correct. The Journeys tab has the request
        rates.
      </HelpText>
      <ul className={shared["verdicts"]}>
        {/* Use the diagram's order, because sorting by size would hint at the answers. */}
        {[...design.nodes.keys()]
          .filter((node) => nodes.includes(node))
          .map((node) => {
            const question = round.questions.get(instanceQuestionId(node));
            const answer = question?.answered?.value;
            const isAnswered = question !== undefined && answer !== undefined;
            return (
              <li key={node} className={shared["verdict"]}>
                <button type="button" className={styles["row"]} onClick={() => void ask(node, question)}>
                  {isAnswered ? (
                    <ResultIcon passed={isCorrectAnswer(question.asked, answer)} />
                  ) : (
                    <StatusIcon status="unconfirmed" />
                  )}
                  <span translate="no">{nodeName(design, node)}</span>{" "}
                  {isAnswered ? (
                    <small>
                      {typeof answer === "number" && `${formatCount(answer)} estimated, `}
                      {formatCorrectAnswer(question.asked)} needed
                    </small>
                  ) : (
                    <small data-action>{loadingNode === node ? "Loading…" : "Estimate"}</small>
                  )}
                </button>
              </li>
            );
          })}
      </ul>
    </StepSection>
  );
}
