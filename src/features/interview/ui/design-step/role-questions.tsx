import type { ReactElement } from "react";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { findById } from "#src/core/util/collections.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { openQuestionOf } from "#src/features/interview/model/evaluation/open-question.ts";
import { Bubble, Choices } from "../conversation/bubbles.tsx";
import { useEvaluation, useLog } from "../interview-context.ts";

/** Each choice is a tenth of the one before it. */
const rateChoices = ["On every request", "About 1 in 10 requests", "About 1 in 100", "About 1 in 1,000"];

/**
 * Asks about the next role or call rate that a condition depends on. A role's name hints at the solution, so show this
 * only after every route is confirmed.
 */
export function RoleQuestions(): ReactElement | undefined {
  const log = useLog();
  const design = useDesign();
  const { evaluation } = useEvaluation();
  const open = openQuestionOf(evaluation);
  const role = findById(evaluation?.roles, open?.role);
  if (role !== undefined) {
    const among = [...design.nodes.keys()];
    // The diagram's order doesn't suggest an answer.
    const ids = among.filter((id) => role.candidates.includes(id));
    return ask(`Which component is your ${role.name}?`, [...nodeNames(design, ids), "I don't have one"], (index) =>
      log.add({ type: "role", role: role.id, nodes: ids.slice(index, index + 1), among }),
    );
  }
  const edge = design.edges.get(open?.edge ?? "");
  return (
    edge &&
    ask(
      `How often does ${nodeName(design, edge.source)} call ${nodeName(design, edge.target)}?`,
      rateChoices,
      (index) => log.add({ type: "rate", edge: edge.id, fraction: 1 / 10 ** index }),
    )
  );
}

function ask(question: string, options: readonly string[], onChoose: (index: number) => void): ReactElement {
  return (
    <>
      <Bubble>{question}</Bubble>
      <Choices label={question} options={options} onChoose={onChoose} />
    </>
  );
}
