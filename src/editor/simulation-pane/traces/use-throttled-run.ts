import { useEffect, useRef, useState } from "react";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { startTimer } from "#src/editor/widgets/schedule.ts";

/** Faster updates add no information and delay input handling. */
const throttleMs = 800;

/**
 * Throttles run updates to about one per second. A new run, a state change, a report, or the first data point shows
 * immediately.
 */
export function useThrottledRun(run: SimulationRun): SimulationRun {
  const [shown, setShown] = useState(run);
  const shownAtMs = useRef(0);
  const isFirst = shown.points.length === 0 && run.points.length > 0;
  const skipsThrottle =
    isFirst || shown.number !== run.number || shown.state !== run.state || shown.report !== run.report;
  useEffect(() => {
    const waitMs = skipsThrottle ? 0 : shownAtMs.current + throttleMs - performance.now();
    return startTimer(
      () => {
        shownAtMs.current = performance.now();
        setShown(run);
      },
      Math.max(0, waitMs),
    );
  }, [run, skipsThrottle]);
  return skipsThrottle ? run : shown;
}
