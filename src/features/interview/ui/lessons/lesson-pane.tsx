import { type ReactElement, useEffect, useRef } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import type { Lesson, LessonFix } from "#src/features/interview/model/lessons/lesson.ts";
import type { LessonRun } from "#src/features/interview/model/lessons/run-lesson.ts";
import styles from "./lesson.module.css";
import { MetricTable } from "./metric-table.tsx";

interface LessonPaneProps {
  readonly lesson: Lesson;
  readonly before: LessonRun;
  /** The result of each fix that the student has tried. */
  readonly tried: ReadonlyMap<LessonFix, LessonRun>;
  readonly chosen: LessonFix | null;
  /** Null after the last lesson. */
  readonly next: Lesson | null;
  readonly onChoose: (fix: LessonFix | null) => void;
  readonly onOpenInEditor: () => void;
  readonly onNext: () => void;
}

export function LessonPane(props: LessonPaneProps): ReactElement {
  const { lesson, before, tried, chosen, next, onChoose } = props;
  const after = chosen === null ? undefined : tried.get(chosen);
  const isSolved = [...tried.values()].some(({ meetsGoal }) => meetsGoal);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <>
      <div className={styles["pane"]}>
        <header>
          <p className={styles["topic"]}>{lesson.topic}</p>
          <h1 ref={heading} tabIndex={-1}>
            {lesson.title}
          </h1>
          <p>{lesson.situation}</p>
        </header>
        <MetricTable before={before} after={after} />
        <fieldset className={styles["fixes"]}>
          <legend>Which fix meets the goal?</legend>
          {lesson.fixes.map((fix) => (
            <button
              key={fix.title}
              type="button"
              aria-pressed={fix === chosen}
              onClick={() => onChoose(fix === chosen ? null : fix)}
            >
              {fix.title} <Verdict run={tried.get(fix)} />
            </button>
          ))}
        </fieldset>
        <div role="status">
          {chosen !== null && after === undefined && <p>Computing the result…</p>}
          {chosen !== null && after !== undefined && (
            <div key={chosen.title} ref={scrollIntoView} className={styles["why"]} data-met={after.meetsGoal}>
              <h2>{after.meetsGoal ? "Why it works" : "Why it doesn't work"}</h2>
              <p>{chosen.why}</p>
            </div>
          )}
        </div>
      </div>
      <footer className={styles["actions"]}>
        <Button onClick={props.onOpenInEditor}>Open in the editor</Button>
        {isSolved && (
          <Button variant="primary" onClick={props.onNext}>
            {next === null ? "Back to Practice" : "Next lesson"}
          </Button>
        )}
      </footer>
    </>
  );
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function Verdict({ run }: { readonly run: LessonRun | undefined }): ReactElement | null {
  if (run === undefined) return null;
  return <span data-met={run.meetsGoal}>{run.meetsGoal ? "Works" : "Doesn't work"}</span>;
}
