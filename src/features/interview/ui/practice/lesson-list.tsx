import type { ReactElement } from "react";
import home from "#src/editor/home/designs.module.css";
import { lessons } from "#src/features/interview/model/lessons/lessons.ts";
import styles from "./practice.module.css";

export interface LessonListProps {
  readonly lessonHrefOf: (lessonId: string) => string;
}

export function LessonList({ lessonHrefOf }: LessonListProps): ReactElement {
  return (
    <div className={styles["panel"]}>
      <p className={home["note"]}>Watch a design fail, and choose the fix.</p>
      <ol className={styles["lessons"]} aria-label="Lessons">
        {lessons.map(({ id, topic, title }) => (
          <li key={id} className={home["card"]}>
            <a className={home["open"]} href={lessonHrefOf(id)}>
              <span className={styles["custom"]}>
                <strong>{topic}</strong> <span>{title}</span>
              </span>
            </a>
          </li>
        ))}
      </ol>
    </div>
  );
}
