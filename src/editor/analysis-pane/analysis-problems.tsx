import type { Design, Problem } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { locateProblem, type ProblemLocation } from "#src/editor/shared/problem-location.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./analysis-pane.module.css";
import { PaneNote } from "./pane-text.tsx";

const maxProblems = 5;

/** Lists the errors that prevent analysis, each with a link to its settings. */
export function AnalysisProblems() {
  const problems = useSession((state) => state.analysisProblems);
  const design = useSession((state) => state.design);
  if (problems.length === 0) return null;
  return (
    <div className={styles["problems"]}>
      {problems.slice(0, maxProblems).map((problem) => (
        <ProblemBanner key={`${problem.path} ${problem.message}`} design={design} problem={problem} />
      ))}
      {problems.length > maxProblems ? (
        <PaneNote>More errors not shown: {problems.length - maxProblems}</PaneNote>
      ) : null}
    </div>
  );
}

function ProblemBanner({ design, problem }: { readonly design: Design; readonly problem: Problem }) {
  const session = useSessionCommands();
  const location = locateProblem(design, problem.path);
  return (
    <Banner
      tone="over"
      title={
        location === null ? "Can't analyze this design" : `Can't analyze ${formatProblemLocation(design, location)}`
      }
      actions={
        location === null ? null : (
          <Button size="small" onClick={() => showSettings(session, location.table, location.id)}>
            Open settings
          </Button>
        )
      }
    >
      {problem.message} Expected: {problem.expected}.
    </Banner>
  );
}

function formatProblemLocation(design: Design, { table, id }: ProblemLocation): string {
  if (table === "journeys") return journeyName(design, id);
  if (table === "nodes") return nodeName(design, id);
  const edge = design.edges.get(id);
  return edge === undefined ? id : `${nodeName(design, edge.source)} → ${nodeName(design, edge.target)}`;
}
