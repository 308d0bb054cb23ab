import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { LoadSlider } from "#src/editor/widgets/load-slider.tsx";

export function LoadSliderBar() {
  return useSession(shouldShowMetrics) ? <SessionLoadSlider /> : null;
}

function SessionLoadSlider() {
  const session = useSessionCommands();
  const load = useSession((state) => state.load);
  const sustainable = useSession((state) => state.report?.maxLoad ?? null);
  const loadLimit = useSession((state) => state.report?.loadLimit?.load ?? null);
  const isLoadLimitPending = useSession((state) => state.report?.isMaxLoadWithinTargetsPending === true);
  const isComputing = useComputing();
  const peakRate = useSession((state) => totalPeakRate(state.design));
  return (
    <LoadSlider
      load={load}
      peakRate={peakRate === 0 ? null : peakRate}
      sustainable={sustainable}
      loadLimit={loadLimit}
      pending={isComputing ? "the remaining metrics" : isLoadLimitPending ? "the load limit" : null}
      onChange={session.setLoad}
      onCommit={session.setLoad}
    />
  );
}
