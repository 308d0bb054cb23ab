import type { ReactElement } from "react";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneLink } from "../pane-text.tsx";
import { useQuestionCount } from "../questions/use-questions.ts";
import { countAssumptions, useAssumptions } from "./use-assumptions.ts";

/** Example: "6 assumptions, 1 question". */
export function AssumptionsLink(): ReactElement {
  const session = useSessionCommands();
  const count = countAssumptions(useAssumptions());
  const questions = useQuestionCount();
  return (
    <PaneLink aria-busy={questions.isPending} onClick={() => session.showPage("assumptions")}>
      {formatQuantity(count, "assumption")}
      {questions.count > 0 && `, ${formatQuantity(questions.count, "question")}`}
    </PaneLink>
  );
}
