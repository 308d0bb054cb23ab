import { type ReactNode, useEffect, useState, useTransition } from "react";
import { findById } from "#src/core/util/collections.ts";
import { createActionRegistry, sessionActions } from "#src/editor/session/actions.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { hidesRisksSlice } from "#src/editor/shared/risks/use-risks.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import type { OpenEditor } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { PageBar } from "#src/editor/widgets/page-bar.tsx";
import type { Lesson, LessonFix } from "#src/features/interview/model/lessons/lesson.ts";
import { lessons } from "#src/features/interview/model/lessons/lessons.ts";
import type { LessonRun } from "#src/features/interview/model/lessons/run-lesson.ts";
import { LessonPane } from "#src/features/interview/ui/lessons/lesson-pane.tsx";
import { practiceTabStore } from "#src/features/interview/ui/practice/practice-tab.ts";
import { createLessonEngine, type LessonEngine } from "#src/features/interview/workers/lesson-engine.ts";
import styles from "../application.module.css";
import { navigate } from "../route.ts";
import { openAsNew } from "../services.ts";
import { openMirrorSession } from "../sessions.ts";
import { StatusScreen } from "../status-screen.tsx";
import { prewarmAnalysisWorker } from "../workers/start-analysis-worker.ts";
import { CanvasFrame } from "./canvas-frame.tsx";
import { LessonStage } from "./lesson-stage.tsx";

interface OpenLesson {
  readonly lesson: Lesson;
  readonly engine: LessonEngine;
  readonly editor: OpenEditor;
  readonly before: LessonRun;
}

export function LessonScreen({ id }: { readonly id: string }): ReactNode {
  const lesson = findById(lessons, id);
  const [open, setOpen] = useState<OpenLesson | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  useEffect(() => (lesson === undefined ? undefined : openLesson(lesson, setOpen, setFailure)), [lesson]);
  if (lesson === undefined)
    return (
      <StatusScreen title="Can't find this lesson">Choose one under Five-minute practice, in Practice.</StatusScreen>
    );
  if (failure !== null)
    return (
      <StatusScreen title="Can't run this lesson">{`Reload the page to try again. Cause: ${failure}`}</StatusScreen>
    );
  if (open === null) return <div className={styles["opening"]}>Loading lesson…</div>;
  return (
    <EditorProvider editor={open.editor}>
      <LessonView {...open} onFailure={setFailure} />
    </EditorProvider>
  );
}

/** Solves the lesson's design, and opens it in a read-only session. Returns a cleanup function. */
function openLesson(
  lesson: Lesson,
  onOpen: (open: OpenLesson) => void,
  onFailure: (reason: string) => void,
): () => void {
  const engine = createLessonEngine();
  prewarmAnalysisWorker();
  let isClosed = false;
  let closeSession = (): void => {};
  void engine.call("run", { lesson, fix: null }).then((run) => {
    if (isClosed) return;
    if (!run.ok) return onFailure(run.problem);
    const { session, close } = openMirrorSession("lesson", run.value.design, "This design is read-only here");
    closeSession = close;
    uiStore(session).set(hidesRisksSlice, true);
    const actions = createActionRegistry(sessionActions(session));
    onOpen({ lesson, engine, editor: { session, actions }, before: run.value });
  });
  return () => {
    isClosed = true;
    engine.dispose();
    closeSession();
  };
}

function showLessons(): void {
  practiceTabStore.setState("lessons", true);
  navigate({ screen: "home", page: "practice" });
}

function LessonView({
  lesson,
  engine,
  before,
  onFailure,
}: OpenLesson & { onFailure(reason: string): void }): ReactNode {
  const [chosen, setChosen] = useState<LessonFix | null>(null);
  const [tried, setTried] = useState<ReadonlyMap<LessonFix, LessonRun>>(new Map());
  const [isSaving, startSaving] = useTransition();
  const after = chosen === null ? undefined : tried.get(chosen);
  const next = lessons[lessons.indexOf(lesson) + 1] ?? null;

  async function choose(fix: LessonFix | null): Promise<void> {
    setChosen(fix);
    if (fix === null || tried.has(fix)) return;
    const run = await engine.call("run", { lesson, fix });
    if (run.ok) setTried((earlier) => new Map(earlier).set(fix, run.value));
    else onFailure(run.problem);
  }

  function openInEditor(): void {
    if (!isSaving) startSaving(() => openAsNew((after ?? before).design, lesson.event?.type));
  }

  return (
    <CanvasFrame
      title={lesson.topic}
      top={
        <PageBar>
          <Button onClick={showLessons}>All lessons</Button>
        </PageBar>
      }
      below={<LessonStage lesson={lesson} before={before} after={after} />}
      side={
        <LessonPane
          lesson={lesson}
          before={before}
          tried={tried}
          chosen={chosen}
          next={next}
          onChoose={(fix) => void choose(fix)}
          onOpenInEditor={openInEditor}
          onNext={() => (next === null ? showLessons() : navigate({ screen: "lesson", id: next.id }))}
        />
      }
      sideName="Lesson"
    />
  );
}
