import type { Design } from "#src/core/design/document.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { describeEventGroup, groupEvents } from "../event-text.ts";
import styles from "../results.module.css";

const maxEvents = 30;

/** Lists injected failures and the system's reactions in chronological order. */
export function EventLog({
  design,
  events,
}: {
  readonly design: Design;
  readonly events: readonly SimulationLogEntry[];
}) {
  if (events.length === 0) return null;
  const groups = groupEvents(events);
  const shown = groups.slice(0, maxEvents);
  return (
    <section className={styles["section"]}>
      <h3>Event log</h3>
      <ol className={styles["events"]} aria-label="Event log">
        {shown.map((group, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: The list is append-only.
          <li key={index}>
            <span>{formatDurationMs(group.atSeconds * 1000)}</span>
            <span>{describeEventGroup(design, group)}</span>
          </li>
        ))}
      </ol>
      {groups.length > maxEvents ? <p className={styles["note"]}>and {groups.length - maxEvents} more</p> : null}
    </section>
  );
}
