import { statusLabels } from "#src/core/metrics/simulation/completion-rate.ts";
import { useShownRun } from "#src/editor/shared/simulate.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { describeEventGroup, groupEvents, isInjectedEvent } from "../event-text.ts";

/** Announces each failure and recovery, changes in the requests' status, and the end of the run. */
export function PlayerAnnouncer() {
  const events = useShownRun((run) => run.eventLog) ?? [];
  const isDone = useShownRun((run) => run.state === "done") === true;
  const eventCount = useUi(playbackSlice, ({ live }) => live?.eventCount ?? 0);
  const status = useUi(playbackSlice, ({ live }) => live?.total.status ?? "ok");
  const latest = groupEvents(events.slice(0, eventCount).filter(isInjectedEvent)).at(-1);
  const description = useSession(({ design }) =>
    latest === undefined ? "" : `${describeEventGroup(design, latest)}.`,
  );
  const statusText = status === "ok" ? "" : `Requests are ${statusLabels[status].toLowerCase()}.`;
  return (
    <VisuallyHidden>
      <span role="status">{[description, statusText, isDone ? "Simulation finished." : ""].join(" ").trim()}</span>
    </VisuallyHidden>
  );
}
