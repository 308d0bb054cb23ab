import { nodeName } from "#src/core/design/names.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { TabFrame } from "../tab-frame.tsx";

/** Shows the highest utilization while a large design's first full report is still being computed. */
export function PreliminarySummary() {
  const design = useSession((state) => state.design);
  const nodeLoads = useSession((state) => state.nodeMetrics);
  const [busiest] = [...nodeLoads.values()].sort((one, other) => other.offeredUtilization - one.offeredUtilization);
  if (busiest === undefined) return null;
  return (
    <TabFrame
      title={`${nodeName(design, busiest.id)} has the highest utilization: ${formatPercent(busiest.offeredUtilization)}`}
      isWarning={busiest.saturated}
      detail="Computing latency, limits, cost, and risks."
    >
      null
    </TabFrame>
  );
}
