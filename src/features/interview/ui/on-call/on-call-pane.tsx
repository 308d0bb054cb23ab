import { useEffect, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { journeyName } from "#src/core/design/names.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { nodeNotesSlice, useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { Sparkline } from "#src/editor/widgets/charts/sparkline.tsx";
import { onCallMetricDisplays } from "#src/features/interview/model/on-call/metric-readings.ts";
import {
  formatClockTime,
  type OnCallView,
  type Postmortem,
  resolvedAfterMs,
} from "#src/features/interview/model/on-call/on-call-types.ts";
import { targetName } from "#src/features/interview/model/on-call/target-name.ts";
import type { OnCall } from "#src/features/interview/state/on-call.ts";
import styles from "./on-call.module.css";
import { OnCallActions } from "./on-call-actions.tsx";

/** Shows user impact, the activity log, and the available actions. Shows the postmortem when the exercise ends. */
export function OnCallPane({ onCall }: { readonly onCall: OnCall }) {
  const { view, problem } = useStore(onCall.store);
  if (problem !== null || view === null)
    return (
      <div className={styles["pane"]} role="status">
        <h2>{problem === null ? "No incident yet" : "Can't run the on-call exercise"}</h2>
        <p>{problem ?? "The simulation is starting. An incident will begin shortly."}</p>
      </div>
    );
  const { postmortem, headline, healthySinceMs } = view;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the pane scrolls, and the postmortem has no tabbable elements.
    <div className={styles["pane"]} tabIndex={0}>
      {postmortem === null ? (
        <>
          <header>
            <h2>{headline}</h2>
            <p className={styles["quiet"]} role="status">
              {healthySinceMs === null
                ? "Find and fix the root cause. Select a component to check its metrics."
                : `The incident is resolved if the system stays healthy until ${formatClockTime(healthySinceMs + resolvedAfterMs)}.`}
            </p>
          </header>
          <OnCallActions onCall={onCall} view={view} />
        </>
      ) : (
        <PostmortemView postmortem={postmortem} />
      )}
      <ActivityLog view={view} />
      <UserImpact view={view} />
    </div>
  );
}

function PostmortemView({ postmortem: { headline, sections, nodeIds } }: { readonly postmortem: Postmortem }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  useOutline(nodeIds);
  return (
    <>
      <h2 ref={heading} tabIndex={-1}>
        {headline}
      </h2>
      {sections.map(({ title, text }) => (
        <section key={title}>
          <h3>{title}</h3>
          <p>{text}</p>
        </section>
      ))}
    </>
  );
}

const chart = { width: 140, height: 36 };

function UserImpact({ view }: { readonly view: OnCallView }) {
  const design = useDesign();
  return (
    <section>
      <h3>User impact since 0:00</h3>
      {view.journeys.map(({ id, limits, samples }) => {
        const name = journeyName(design, id);
        const { errorRate = 0, p99Ms = null } = samples.at(-1) ?? {};
        return (
          <div key={id} className={styles["journey"]}>
            <h4>{name}</h4>
            <p>
              <b data-over={errorRate > limits.errorRate}>{formatPercent(errorRate, { digits: 2 })}</b> errors
            </p>
            <p title="p99 latency">
              <b data-over={(p99Ms ?? 0) > limits.p99Ms}>{formatDurationMs(p99Ms, { digits: 2 })}</b>, limit{" "}
              {formatDurationMs(limits.p99Ms, { digits: 2 })}
            </p>
            <Sparkline
              {...chart}
              label={`Error rate of ${name}`}
              values={samples.map((sample) => sample.errorRate)}
              target={limits.errorRate}
            />
            <Sparkline
              {...chart}
              label={`p99 latency of ${name}`}
              values={samples.map((sample) => sample.p99Ms)}
              target={limits.p99Ms}
            />
          </div>
        );
      })}
    </section>
  );
}

function ActivityLog({ view: { readings, repairs, disabledIds, postmortem } }: { readonly view: OnCallView }) {
  const design = useDesign();
  // Memoize by content, because each tick creates new objects.
  const labelsJson = JSON.stringify([
    ...readings.map(({ nodeId, label }) => [nodeId, label]),
    ...disabledIds.map((id) => [id, "out of service"]),
  ]);
  usePublish(
    nodeNotesSlice,
    useMemo(() => new Map<string, string>(JSON.parse(labelsJson)), [labelsJson]),
  );
  const rows = [
    ...readings.map(({ atMs, nodeId, metric, text }) => ({
      atMs,
      of: nodeId,
      says: `${onCallMetricDisplays[metric].title}: ${text}`,
    })),
    ...repairs.map(({ atMs, target }) => ({ atMs, of: target, says: "Repaired" })),
  ].toSorted(descending((sample) => sample.atMs));
  return (
    <section>
      <h3>Activity log</h3>
      {rows.length === 0 && (
        <p className={styles["quiet"]}>{postmortem === null ? "No actions yet." : "No actions taken."}</p>
      )}
      <ol className={styles["done"]} aria-label="Activity log" aria-live="polite">
        {rows.map(({ atMs, of: targetId, says: text }) => (
          <li key={`${atMs} ${targetId} ${text}`}>
            <span className={styles["quiet"]}>{formatClockTime(atMs)}</span>{" "}
            <span>
              <b>{targetName(design, targetId)}</b> · {text}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}
