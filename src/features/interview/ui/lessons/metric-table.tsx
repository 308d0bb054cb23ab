import { CircleCheck, CircleX } from "lucide-react";
import type { ReactElement } from "react";
import { NO_VALUE } from "#src/core/util/format.ts";
import type { LessonRun, MetricResult } from "#src/features/interview/model/lessons/run-lesson.ts";
import styles from "./lesson.module.css";

interface MetricTableProps {
  readonly before: LessonRun;
  readonly after: LessonRun | undefined;
}

export function MetricTable({ before, after }: MetricTableProps): ReactElement {
  return (
    <table className={styles["metrics"]} aria-label="Results">
      <thead>
        <tr>
          <th scope="col">Metric</th>
          <th scope="col">Goal</th>
          <th scope="col">Before</th>
          <th scope="col">With fix</th>
        </tr>
      </thead>
      <tbody>
        {before.metrics.map((metric, index) => (
          <tr key={metric.label}>
            <th scope="row">{metric.label}</th>
            <td>{metric.goal?.text}</td>
            <MetricCell metric={metric} />
            <MetricCell metric={after?.metrics[index]} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function MetricCell({ metric }: { readonly metric: MetricResult | undefined }): ReactElement {
  if (metric === undefined) return <td>{NO_VALUE}</td>;
  const { text, goal } = metric;
  if (goal === null) return <td>{text}</td>;
  const Icon = goal.isMet ? CircleCheck : CircleX;
  return (
    <td data-met={goal.isMet}>
      <Icon role="img" aria-label={goal.isMet ? "Meets the goal:" : "Misses the goal:"} />
      {text}
    </td>
  );
}
