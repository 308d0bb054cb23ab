import { type ReactNode, useEffect, useLayoutEffect } from "react";
import { questionOf } from "#src/analysis/what-if/saved-questions.ts";
import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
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
import type { SimulatedMoment } from "#src/features/interview/model/lessons/solve-lesson.ts";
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
  if (run.worstMoment !== null) return <LessonPlayer worstMoment={run.worstMoment} />;
  if (lesson.event?.type !== "scenario" || before.impact === null) return null;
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
  const nodes = keyBy(marks, ({ node }) => node);
  // Even an empty set of marks hides the first limit, which would make a fixed design look broken.
  // Without a title, they have no legend, whose button would clear them.
  if (event?.type === "simulation") play(session);
  else uiStore(session).set(blastRadiusSlice, { title: "", nodes, cutEdges: new Set<string>() });
  refitDiagram(session);
}

/** Plays a minute in 12 seconds. */
const playbackSpeed = 5;

function play(session: Session): void {
  const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
  simulate(session, [], { speed: isStill ? "max" : playbackSpeed });
}

/** Unless the simulation is playing, the canvas shows the moment that the table describes. */
function LessonPlayer({ worstMoment }: { readonly worstMoment: SimulatedMoment }): ReactNode {
  const session = useSessionCommands();
  const report = useShownRun((run) => run.report);
  const isLive = useUi(playbackSlice, (playback) => playback.isLive);
  useEffect(() => {
    if (report !== null && !isLive) playbackCommands(session).seek(worstMoment.atMs);
  }, [session, report, isLive, worstMoment]);
  useLayoutEffect(() => showWithoutPlayback(session, worstMoment), [session, worstMoment]);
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

/**
 * Shows a moment while a run is starting or stopped, in place of the analysis, whose averages hide a burst. Returns a
 * cleanup function.
 */
function showWithoutPlayback(session: Session, { live }: SimulatedMoment): () => void {
  const ui = uiStore(session);
  function show(): void {
    const playback = ui.get(playbackSlice);
    if (playback.live === null) ui.set(playbackSlice, { ...playback, live });
  }
  show();
  return ui.subscribe(playbackSlice, show);
}
