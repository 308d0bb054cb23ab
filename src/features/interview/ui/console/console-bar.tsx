import { Eye, EyeOff } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { useAction, useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useInterview } from "../interview-context.ts";
import { InterviewHeader } from "../interview-header.tsx";
import { PhaseButtons, PhaseRow } from "../toolbar/phase-row.tsx";

interface ConsoleBarProps {
  readonly invite: ReactNode;
  readonly onHome: () => void;
}

export function ConsoleBar({ invite, onHome }: ConsoleBarProps) {
  const { log, recording, round } = useInterview();
  const { isLed, showsMetrics } = round;
  useAutoFit();
  return (
    <InterviewHeader subtitle={recording.level} onHome={onHome}>
      <PhaseRow canChangePhase />
      {!isLed && (
        <Button size="small" variant="primary" onClick={() => log.add({ type: "lead", isLed: true })}>
          Resume leading
        </Button>
      )}
      <Button
        size="small"
        variant="quiet"
        icon={showsMetrics ? <Eye /> : <EyeOff />}
        title={showsMetrics ? undefined : "Counts as a hint, which matters only at staff level"}
        onClick={() => log.add({ type: "figures", shown: !showsMetrics })}
      >
        {showsMetrics ? "Hide metrics from candidate" : "Show metrics to candidate"}
      </Button>
      <PhaseButtons />
      {invite}
    </InterviewHeader>
  );
}

/** Zooms to fit whenever items are added or removed, so the interviewer doesn't have to pan. */
function useAutoFit(): void {
  const count = useSession(({ design }) => canvasItemCount(design));
  const fit = useAction("fit");
  const showAll = useEffectEvent(() => fit?.action.run());
  useEffect(() => {
    if (count === 0) return;
    const frame = requestAnimationFrame(() => showAll());
    return () => cancelAnimationFrame(frame);
  }, [count]);
}
