import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { Staleness } from "#src/core/results/entity-report.ts";
import { explainStaleness, formatStaleness } from "../text/entity-text.ts";
import { metricsOf } from "./metric-definition.ts";

export const stalenessMetrics = metricsOf<Staleness>()({
  ms: {
    title: "staleness",
    unit: "time",
    read: (staleness) => ("ms" in staleness ? staleness.ms : null),
    formula: "mean replication lag + mean time through each queue and its consumer + index refresh interval + TTLs",
    substituted: (staleness, { design }) => `${formatStaleness(staleness)}: ${explainStaleness(design, staleness)}`,
    exactness: approximation(
      "Sum of the delays along the slowest write path",
      "Each component's queueing model. It omits redeliveries and the time to fill a connection's batch",
    ),
  },
});
