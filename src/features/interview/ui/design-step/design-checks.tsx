import { type ReactElement, useState } from "react";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { locateProblem } from "#src/editor/shared/problem-list.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import type { RouteQuestion } from "#src/features/interview/model/conversation/route-question.ts";
import {
  confirmPathEvent,
  confirmPlacementEvents,
  needsConfirmation,
  type PathState,
} from "#src/features/interview/model/evaluation/confirmations.ts";
import { changePhase } from "#src/features/interview/state/change-phase.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useInterview, usePaths } from "../interview-context.ts";
import { KeyIdeaPrompt } from "./key-idea-prompt.tsx";
import { PlacementList } from "./placement-list.tsx";
import { RoleQuestions } from "./role-questions.tsx";
import { RouteList } from "./route-list.tsx";
import { UnusedConnections } from "./unused-connections.tsx";

interface DesignChecksProps {
  /** The question about an unused connection, if it's due. */
  readonly unused: RouteQuestion | undefined;
}

/** Asks how to read the diagram, one question at a time: unused connections, routes, stores, roles, rates, and key ideas. */
export function DesignChecks({ unused }: DesignChecksProps): ReactElement {
  const { round } = useInterview();
  const paths = usePaths();
  // A route that's settled stops following the diagram, so the questions wait until the diagram is done.
  const [isDone, setIsDone] = useState(false);
  const pending = paths.filter(needsConfirmation);
  const isDrawing = round.phase === "draw";
  if (round.isLed || round.phase === "ask") return <DiagramError />;

  function nextQuestion(): ReactElement {
    if (unused && (isDone || !isDrawing)) return <UnusedConnections {...unused} />;
    if (!isDrawing && pending.length === 0)
      return (
        <>
          <RoleQuestions />
          <KeyIdeaPrompt />
        </>
      );
    return <RouteConfirmation paths={isDrawing ? paths : pending} onDone={unused && (() => setIsDone(true))} />;
  }

  return (
    <>
      <DiagramError />
      {nextQuestion()}
    </>
  );
}

interface RouteConfirmationProps {
  readonly paths: readonly PathState[];
  /** Set if questions about unused connections must come before the confirmation. */
  readonly onDone: (() => void) | undefined;
}

function RouteConfirmation({ paths, onDone }: RouteConfirmationProps): ReactElement {
  const { log, recording, round } = useInterview();
  const session = useSessionCommands();
  const pending = paths.filter(needsConfirmation);
  const task =
    recording.question.kind === "repair"
      ? "Find the cause, and change the design to prevent it."
      : "Draw a high-level design that serves each request.";

  const confirmLabel = pending.length > 0 ? "Confirm and continue" : "Start deep dives";

  function confirm(): void {
    const design = session.getDesign();
    const placements = confirmPlacementEvents(recording, design, round);
    for (const { journey } of pending) log.add(confirmPathEvent(design, journey));
    for (const event of placements) log.add(event);
    selectJourney(session, null);
    changePhase(session, log, "deepen");
  }

  return (
    <>
      <Bubble>
        {pending.length > 0
          ? "When you're done drawing, check how I read your diagram. Click a route to correct it."
          : task}
      </Bubble>
      {paths.length > 0 && <RouteList paths={paths} />}
      {paths.every(({ path }) => path !== null) && <PlacementList />}
      {paths.some(({ path }) => path !== null) && (
        <Replies>
          <Button variant="primary" onClick={onDone ?? confirm}>
            {onDone ? "Done drawing" : confirmLabel}
          </Button>
        </Replies>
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
