import { Play } from "lucide-react";
import { isCurrentRun, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { isInProgress, playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";

/** Replays a finished run on the canvas. Hidden if the run is already playing or is out of date. */
export function ReplayButton({ run, onReplay }: { readonly run: SimulationRun; readonly onReplay: () => void }) {
  const playback = usePlaybackCommands();
  const isShown = useUi(playbackSlice, (state) => state.run === run.number);
  const isPlayable = useSession((state) => isCurrentRun(run, state));
  if (isShown || !isPlayable || isInProgress(run) || run.state === "failed") return null;
  return (
    <Button
      size="small"
      icon={<Play size={13} />}
      onClick={() => {
        playback.show(run);
        onReplay();
      }}
    >
      Replay on canvas
    </Button>
  );
}
