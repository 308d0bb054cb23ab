import { approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { MetricDefinitions } from "./metric-definition.ts";

/** The limits of a component or of the whole design. */
type RetryLimits = Pick<NodeReport, "retrySafeUpToLoad" | "retryStableUpToLoad" | "timeToCollapseSeconds">;

export const retryMetrics = {
  safeUpToLoad: {
    title: "max load safe from retry storms",
    shortTitle: "Retry-safe load",
    unit: "limit",
    read: ({ retrySafeUpToLoad }) => retrySafeUpToLoad,
    formula:
      "The highest load at which calls × (retries + 1) is below capacity, even if every call uses all its attempts",
    exactness: exact("Hidden capacity: worst-case attempts compared with capacity", "Bronson et al. 2021"),
  },
  stableUpToLoad: {
    title: "load at which a retry storm starts without a trigger",
    shortTitle: "Max stable load",
    unit: "limit",
    read: ({ retryStableUpToLoad }) => retryStableUpToLoad,
    formula:
      "The highest load at which the attempt rate, including the retries that its own timeouts cause, settles below capacity",
    exactness: approximation(
      "Highest load with a stable fixed point of the retry rate, by bisection",
      "Bronson et al. 2021. This is an upper bound, because random bursts can start a retry storm just below it",
    ),
  },
  timeToCollapse: {
    title: "mean time until a random burst starts a retry storm",
    shortTitle: "Time to collapse",
    unit: "roughSeconds",
    read: ({ timeToCollapseSeconds }) => timeToCollapseSeconds ?? null,
    formula:
      "The mean time until random arrivals build a backlog so long that its timeouts cause enough retries to sustain it",
    exactness: approximation(
      "Mean first passage time of the backlog, as a birth-death process",
      "Usually within a factor of 3 of the simulator, because the time is exponentially sensitive to load. Stalls and bursty traffic make it shorter",
    ),
  },
} satisfies MetricDefinitions<RetryLimits>;
