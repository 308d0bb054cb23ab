import type { ReactElement, ReactNode } from "react";
import { locateProblem } from "#src/editor/shared/problem-list.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { useLog, usePaths } from "../interview-context.ts";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import { PathList } from "./path-list.tsx";
import { RoleQuestions } from "./role-questions.tsx";
import { UnusedConnections } from "./unused-connections.tsx";

interface DesignChecksProps {
  /** Shows only what's waiting for an answer, for the steps after the high-level design. */
  readonly isPendingOnly?: boolean;
  readonly children?: ReactNode;
}

/** Shows the routes, and then the roles. `children` follow once no route is waiting for confirmation. */
export function DesignChecks({ isPendingOnly = false, children }: DesignChecksProps): ReactElement {
  const log = useLog();
  const paths = usePaths();
  const pending = paths.filter(needsConfirmation);
  const confirmedCount = paths.filter(({ status }) => status === "confirmed").length;
  const changedCount = paths.filter(({ status }) => status === "changed").length;
  const isStillDrawing = !isPendingOnly && log.by === candidate && confirmedCount < paths.length;
  return (
    <>
      <VisuallyHidden>
        <span aria-live="polite">{changedCount > 0 && `Changed routes to confirm again: ${changedCount}.`}</span>
      </VisuallyHidden>
      <DiagramError />
      {(!isPendingOnly || pending.length > 0) && (
        <StepSection title="Routes" note={`${confirmedCount} of ${paths.length} confirmed`}>
          {isPendingOnly && <HelpText>Questions, curveballs, and scores wait for these routes.</HelpText>}
          <PathList paths={isPendingOnly ? pending : paths} />
        </StepSection>
      )}
      {confirmedCount > 0 && pending.length === 0 && (
        <>
          <UnusedConnections />
          {!isStillDrawing && <RoleQuestions showsAnswers={!isPendingOnly} />}
          {children}
        </>
      )}
    </>
  );
}

/** Shows the first error that prevents analysis. It isn't a hint, so it costs nothing. */
function DiagramError(): ReactElement | null {
  const session = useSessionCommands();
  const problem = useSession(({ analysisProblems }) => analysisProblems[0]);
  const design = useDesign();
  if (problem === undefined) return null;
  const location = locateProblem(design, problem.path);
  return (
    <Banner
      tone="over"
      title="The diagram has an error"
      actions={
        location && (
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
