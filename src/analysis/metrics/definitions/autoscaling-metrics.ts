import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { DataReport } from "#src/core/results/data-report.ts";
import { fluidLimit, metricsOf } from "./metric-definition.ts";

type Scaling = DataReport["autoscaling"][number];

export const autoscaler = approximation(
  "Steady state of a horizontal autoscaler",
  "Kubernetes documentation, Horizontal Pod Autoscaling; ignores tolerance and scale-down delays",
  10,
);

export const autoscalingMetrics = metricsOf<Scaling>()({
  instances: {
    title: "active instances",
    shortTitle: "Active",
    unit: "count",
    formula:
      "arrival rate / (capacity per instance × target utilization), rounded up, between the min and max instances",
    exactness: autoscaler,
  },
  reactionMs: {
    title: "scale-up delay",
    shortTitle: "Scale-up delay",
    unit: "time",
    formula: "detection time + instance startup time",
  },
  backlog: {
    title: "backlog if load doubles",
    unit: "rounded",
    read: ({ doubling }) => doubling.backlog,
    formula: "(2 × arrival rate − capacity of the active instances) × scale-up delay, or 0 if they handle the load",
    exactness: fluidLimit,
  },
  drainMs: {
    title: "drain time if load doubles",
    unit: "time",
    nullText: "never",
    read: ({ doubling }) => doubling.drainMs,
    formula: "backlog / (capacity after scaling − 2 × arrival rate)",
    exactness: fluidLimit,
  },
});
