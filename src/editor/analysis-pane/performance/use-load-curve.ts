import { useEffect } from "react";
import type { LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Computes the load curve while the calling component is mounted. Returns null until the curve is ready. */
export function useLoadCurve(): readonly LoadCurvePoint[] | null {
  const session = useSessionCommands();
  useEffect(() => session.subscribeToCurve(), [session]);
  return useSession((state) => state.curve);
}
