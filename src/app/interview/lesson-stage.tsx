import { type ReactNode, useEffect } from "react";
import { questionOf, questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { keyBy, maxOf } from "#src/core/util/collections.ts";
import { TimelineChart } from "#src/editor/analysis-pane/what-if/impact-chart.tsx";
import type { Session } from "#src/editor/session/session.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { simulate, useShownRun } from "#src/editor/shared/simulate.ts";
import { SimulationStage } from "#src/editor/simulation-pane/simulation-stage.tsx";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackCommands, playbackSlice } from "#src/editor/ui-store/playback.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { Lesson } from "#src/features/interview/model/lessons/lesson.ts";
import type { LessonRun } from "#src/features/interview/model/lessons/run-lesson.ts";
import styles from "./lesson-stage.module.css";

interface LessonStageProps {
  readonly lesson: Lesson;
  readonly before: LessonRun;
  readonly after: LessonRun | undefined;
}

/** Puts the current run on the canvas, and shows its event over time below. */
export function LessonStage({ lesson, before, after }: LessonStageProps): ReactNode {
  const session = useSessionCommands();
  const run = after ?? before;
  useEffect(() => showRun(session, lesson, run), [session, lesson, run]);
  if (lesson.event?.type === "simulation") return <LessonPlayer />;
  if (lesson.event === undefined || before.impact === null) return null;
  const metric = lesson.metrics.some(({ type }) => type === "backlog") ? "backlog" : "allFailedPerSecond";
  const points = [before, run].flatMap(({ impact }) => impact?.timeline ?? []);
  if (maxOf(points, (point) => point[metric], 0) < 1) return null;
  return (
    <div className={styles["stage"]}>
      <TimelineChart
        before={before.impact}
        after={after?.impact ?? undefined}
        labels={["Before", "With fix"]}
        metric={metric}
        isSpike={questionOf(lesson.event).type === "spike"}
      />
    </div>
  );
}

function showRun(session: Session, { event }: Lesson, { design, marks }: LessonRun): void {
  const change = diffDesigns(session.getStored(), design);
  if (!isEmpty(change)) session.applyRemoteChange(change);
  const title = event?.type === "scenario" ? questionTitle(design, questionOf(event)) : "";
  const nodes = keyBy(marks, ({ node }) => node);
  // Even an empty set of marks hides the first limit, which would make a fixed design look broken.
  if (event?.type === "simulation") play(session);
  else uiStore(session).set(blastRadiusSlice, { title, nodes, cutEdges: new Set<string>() });
  refitDiagram(session);
}

/** Plays a minute in 12 seconds. */
const playbackSpeed = 5;

function play(session: Session): void {
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  simulate(session, [], { speed: isStill ? "max" : playbackSpeed });
}

/** After the run, the player returns to the last burst that overloaded a component, so that the failure stays in view. */
function LessonPlayer(): ReactNode {
  const session = useSessionCommands();
  const report = useShownRun((run) => run.report);
  const isLive = useUi(playbackSlice, (playback) => playback.isLive);
  useEffect(() => {
    const overload = report?.series.findLast(({ nodes }) =>
      nodes.some((node) => isOverloaded(node) && node.arrivalsPerSecond > 0),
    );
    if (report === null || overload === undefined || isLive) return;
    playbackCommands(session).seek(1000 * (overload.second + report.secondsPerPoint));
  }, [session, report, isLive]);
  return (
    <SimulationStage>
      <div className={styles["stage"]}>
        <Button data-simulate-button onClick={() => play(session)}>
          Watch again
        </Button>
      </div>
    </SimulationStage>
  );
}
