import type { ReactElement } from "react";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneLink } from "../pane-text.tsx";
import { useQuestionCount } from "../questions/use-questions.ts";
import { countAssumptions, useAssumptions } from "./use-assumptions.ts";

/** Example: "6 assumptions, 1 question". */
export function AssumptionsLink(): ReactElement {
  const session = useSessionCommands();
  const count = countAssumptions(useAssumptions());
  // Without the report, the count would be too low.
  const hasFailed = useSession(analysisStatusOf) === "failed";
  const questions = useQuestionCount();
  return (
    <PaneLink aria-busy={questions.isPending} onClick={() => session.showPage("assumptions")}>
      {hasFailed ? "Assumptions" : formatQuantity(count, "assumption")}
      {questions.count > 0 && `, ${formatQuantity(questions.count, "question")}`}
    </PaneLink>
  );
}
