import { useState } from "react";
import { formatSensitivityInterval } from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import { hasTraffic } from "#src/core/compile/has-traffic.ts";
import { totalUserCount } from "#src/core/compile/journey-rates.ts";
import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { computeEstimates } from "#src/core/planning/estimates/compute-estimates.ts";
import { formatCount, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCachedSensitivity, useHasRanges } from "../assumptions/use-sensitivity.ts";
import { InitialRateField } from "../overview/initial-rate-field.tsx";
import { SectionBlock } from "../section-block.tsx";
import { TabFrame } from "../tab-frame.tsx";
import styles from "../tabs.module.css";
import { JourneyRates } from "./journey-rates.tsx";

export function TrafficOverview() {
  const design = useSession((state) => state.design);
  // Keep the field mounted while it has focus, because typing the first digit already sets a rate.
  const [isEditing, setEditing] = useState(false);
  if (!hasTraffic(design) || isEditing) {
    return (
      <TabFrame
        title="Set the expected traffic"
        detail={<p>Enter a request rate to see each component's load and the bottleneck.</p>}
      >
        <InitialRateField design={design} onEditingChange={setEditing} />
        null
      </TabFrame>
    );
  }
  return (
    <TabFrame title={formatPeakTraffic(design)} detail={<p>Peak load (1×), with all journeys at their peak.</p>}>
      <SectionBlock title="Request rates and SLOs" to="journeys">
        <JourneyRates design={design} />
      </SectionBlock>
      <SectionBlock title="Traffic estimate" to="capacity-estimate">
        <p className={styles["quiet"]}>{describeTrafficEstimate(design)}</p>
      </SectionBlock>
      <SectionBlock title="Uncertainty" to="sensitivity">
        <UncertaintySummary />
      </SectionBlock>
    </TabFrame>
  );
}

function formatPeakTraffic(design: Design): string {
  const rate = totalPeakRate(design);
  const users = totalUserCount(design);
  const terms = [
    ...(rate === 0 ? [] : [formatRateOf(rate)]),
    ...(users === 0 ? [] : [users === 1 ? "1 user" : `${formatNumber(users)} users`]),
  ];
  return terms.join(" and ");
}

function describeTrafficEstimate(design: Design): string {
  const { dailyActiveUsers, requestsPerUserPerDay } = design.requirements;
  const rows = computeEstimates(design.requirements, null).flatMap((group) => group.rows);
  const peak = rows.find(({ id }) => id === "peak-rate");
  if (peak === undefined || dailyActiveUsers === undefined || requestsPerUserPerDay === undefined) {
    return "Enter daily users and requests per user to estimate rates, storage, and servers.";
  }
  return `${formatCount(dailyActiveUsers)} daily users × ${formatNumber(requestsPerUserPerDay)} requests each gives a peak of ${peak.text}.`;
}

function UncertaintySummary() {
  const hasRanges = useHasRanges();
  const { sensitivity, isCurrent } = useCachedSensitivity();
  const load = sensitivity?.metrics[0];
  const interval = load === undefined || !isCurrent ? null : formatSensitivityInterval(load);
  return (
    <p className={styles["quiet"]}>
      {interval !== null
        ? `Given your input ranges, the design saturates at ${interval} peak load (90% interval).`
        : hasRanges
          ? "Some inputs are ranges. Open Sensitivity to see how they affect the results."
          : "All inputs are treated as exact. Open Sensitivity to see which matter most."}
    </p>
  );
}
