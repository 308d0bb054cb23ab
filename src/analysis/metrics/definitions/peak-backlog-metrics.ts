import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { fluidLimit, metricsOf } from "./metric-definition.ts";

export const peakBacklogMetrics = metricsOf<PeakBacklogReport>()({
  overloadMs: {
    title: "time above capacity",
    unit: "time",
    formula:
      "The time in a daily cycle, or in a burst of average length, during which the arrival rate exceeds capacity",
    exactness: fluidLimit,
  },
  maxBacklog: {
    title: "max backlog",
    unit: "rounded",
    formula: "The arrivals that exceed capacity, summed over the time above capacity",
    exactness: fluidLimit,
  },
  maxDelayMs: {
    title: "max queueing delay",
    unit: "time",
    formula: "max backlog / capacity",
    exactness: fluidLimit,
  },
  drainMs: {
    title: "time to drain",
    unit: "time",
    nullText: "never",
    formula:
      "The time after the peak until spare capacity clears the backlog. If the mean arrival rate exceeds capacity, it never does.",
    exactness: fluidLimit,
  },
  cycleMs: {
    title: "time between peaks",
    unit: "time",
    formula: "The period of a daily cycle, or the mean burst length divided by the fraction of time in bursts",
  },
});
