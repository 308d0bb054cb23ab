import { Pause, Play } from "lucide-react";
import { useMemo } from "react";
import { useStore } from "zustand";
import { formatPercent } from "#src/core/util/format.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { formatClockTime, maxExerciseMs } from "#src/features/interview/model/on-call/on-call-types.ts";
import type { OnCall } from "#src/features/interview/state/on-call.ts";
import bar from "../interview-header.module.css";
import styles from "./on-call.module.css";

interface OnCallBarProps {
  readonly onCall: OnCall;
  readonly onNewIncident: () => void;
  readonly onLeave: () => void;
}

export function OnCallBar({ onCall, onNewIncident, onLeave }: OnCallBarProps) {
  const { view, isPaused, problem } = useStore(onCall.store);
  const isOver = problem !== null || view?.postmortem != null;
  const name = useSession(({ design }) => design.name);
  const reveal = useMemo(
    (): Action => ({
      id: "reveal",
      name: "Reveal root cause",
      group: "view",
      shortcuts: ["Shift+R"],
      isIrreversible: true,
      run: () => onCall.perform({ type: "give-up" }),
    }),
    [onCall],
  );
  useRegisteredActions(useMemo(() => [reveal], [reveal]));
  return (
    <header className={bar["frame"]}>
      <div className={bar["row"]}>
        <h1>On call for {name}</h1>
        <p className={styles["clock"]}>
          {view !== null && (
            <>
              <b role="timer">{formatClockTime(view.nowMs)}</b> of {formatClockTime(maxExerciseMs)}
              {!isOver && (isPaused ? ", paused" : ", at up to 10× speed")}
              {view.load < 1 && ` · off-peak, at ${formatPercent(view.load, { digits: 2 })} of peak load`}
            </>
          )}
        </p>
        {isOver ? (
          <Button size="small" variant="primary" onClick={onNewIncident}>
            New incident
          </Button>
        ) : (
          <Button
            size="small"
            variant={isPaused ? "primary" : "default"}
            icon={isPaused ? <Play /> : <Pause />}
            disabled={view === null}
            onClick={() => onCall.pause(!isPaused)}
          >
            {isPaused ? "Run" : "Pause"}
          </Button>
        )}
        {!isOver && (
          <Button size="small" aria-keyshortcuts="Shift+R" disabled={view === null} onClick={reveal.run}>
            {reveal.name}
          </Button>
        )}
        <Button size="small" onClick={onLeave}>
          Back to design
        </Button>
      </div>
    </header>
  );
}
