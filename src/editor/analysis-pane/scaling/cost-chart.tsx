import { budgetOf } from "#src/core/design/slo-targets.ts";
import type { ScalingStep } from "#src/core/planning/scaling/scaling-plan.ts";
import { formatMoney, formatMultiple } from "#src/core/util/format.ts";
import { previewLoad, scalingRequestSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { LineChart } from "#src/editor/widgets/line-chart.tsx";
import { logTicks, roundToTwoDigits } from "#src/editor/widgets/slider-scale.ts";
import styles from "./scaling.module.css";

/** Cost grows about linearly within a step. On log axes, that's a curve, so it needs points between the step's ends. */
function costPoints({ fromLoad, toLoad, startingMonthlyCost, monthlyCost }: ScalingStep) {
  if (startingMonthlyCost === null || monthlyCost === null) return [];
  if (toLoad <= fromLoad) return [{ load: toLoad, cost: monthlyCost }];
  const between = logTicks(fromLoad, toLoad, 30).filter((load) => load > fromLoad && load < toLoad);
  const slope = (monthlyCost - startingMonthlyCost) / (toLoad - fromLoad);
  return [fromLoad, ...between, toLoad].map((load) => ({
    load,
    cost: startingMonthlyCost + slope * (load - fromLoad),
  }));
}

/** Charts monthly cost against load, and marks where each step starts. */
export function CostChart({ steps, load }: { readonly steps: readonly ScalingStep[]; readonly load: number }) {
  const session = useSessionCommands();
  const budget = useSession(({ design }) => budgetOf(design));
  const requestedLoad = useUi(scalingRequestSlice, (request) => request?.load);
  const points = steps.flatMap(costPoints).filter(({ cost }) => cost > 0);
  if (points.length < 2 || points[0]?.load === points.at(-1)?.load) return null;
  return (
    <div className={styles["chart"]}>
      <LineChart
        label="Monthly cost by load"
        height={140}
        x={points.map((point) => point.load)}
        series={[{ label: "Cost", tone: "load", values: points.map(({ cost }) => cost) }]}
        xAxis={{ label: "load", scale: "log", format: (value) => formatMultiple(value), min: 1, max: load }}
        yAxis={{ label: "Approximate monthly cost", scale: "log", format: (value) => formatMoney(value) }}
        target={budget === null || budget <= 0 ? undefined : { value: budget, label: `Budget ${formatMoney(budget)}` }}
        markers={[
          ...steps.flatMap(({ fromLoad }, index) =>
            fromLoad > 1 ? [{ x: fromLoad, label: `${index + 1}`, tone: "muted" as const }] : [],
          ),
          ...(requestedLoad === undefined
            ? []
            : [{ x: requestedLoad, label: formatMultiple(requestedLoad), tone: "ink" as const }]),
        ]}
        onPick={(picked) => previewLoad(session, Math.min(load, Math.max(1, roundToTwoDigits(picked))))}
      />
    </div>
  );
}
