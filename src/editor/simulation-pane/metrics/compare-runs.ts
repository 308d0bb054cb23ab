import type {
  Measured,
  SimulatedJourney,
  SimulatedNode,
  SimulationReport,
} from "#src/core/results/simulation-report.ts";
import type { MetricUnit } from "./format-measurement.ts";

/** One metric compared across two runs. */
export interface RunDifference {
  readonly subject: { readonly type: "journey" | "node"; readonly id: string };
  readonly metric: string;
  readonly unit: MetricUnit;
  readonly before: Measured;
  readonly now: Measured;
  /** The current run's value minus the previous run's. Null if either is missing. */
  readonly difference: number | null;
  /** Whether the confidence intervals overlap. It's `unknown` if either run has no interval. */
  readonly verdict: "apart" | "overlap" | "unknown";
}

/** Compares the metrics of every journey and node that's in both runs. */
export function compareRuns(before: SimulationReport, current: SimulationReport): readonly RunDifference[] {
  const journeys = current.journeys.flatMap((journey) => {
    const previous = before.journeys.find(({ id }) => id === journey.id);
    return previous === undefined ? [] : journeyDifferences(previous, journey);
  });
  const nodes = current.nodes.flatMap((node) => {
    const previous = before.nodes.find(({ id }) => id === node.id);
    return previous === undefined || node.servers === null || previous.servers === null
      ? []
      : nodeDifferences(previous, node);
  });
  return [...journeys, ...nodes];
}

function journeyDifferences(before: SimulatedJourney, current: SimulatedJourney): readonly RunDifference[] {
  const subject = { type: "journey", id: current.id } as const;
  const rate = (of: SimulatedJourney, name: "completedPerSecond" | "errorRate"): Measured => ({
    value: of[name],
    halfWidth95: of.intervals[name],
  });
  return [
    differenceOf(
      subject,
      "throughput",
      "perSecond",
      rate(before, "completedPerSecond"),
      rate(current, "completedPerSecond"),
    ),
    differenceOf(subject, "error rate", "ratio", rate(before, "errorRate"), rate(current, "errorRate")),
    ...(["mean", "p50", "p99"] as const).map((name) =>
      differenceOf(
        subject,
        name === "mean" ? "mean latency" : name,
        "ms",
        before.latencyMs[name],
        current.latencyMs[name],
      ),
    ),
  ];
}

function nodeDifferences(before: SimulatedNode, current: SimulatedNode): readonly RunDifference[] {
  const subject = { type: "node", id: current.id } as const;
  const measure = (of: SimulatedNode, name: "utilization" | "queueLength"): Measured => ({
    value: of[name],
    halfWidth95: of.intervals[name],
  });
  return [
    differenceOf(subject, "utilization", "ratio", measure(before, "utilization"), measure(current, "utilization")),
    differenceOf(subject, "queue length", "count", measure(before, "queueLength"), measure(current, "queueLength")),
  ];
}

function differenceOf(
  subject: RunDifference["subject"],
  metric: string,
  unit: MetricUnit,
  before: Measured,
  current: Measured,
): RunDifference {
  const difference = before.value === null || current.value === null ? null : current.value - before.value;
  return { subject, metric, unit, before, now: current, difference, verdict: verdictOf(before, current, difference) };
}

function verdictOf(before: Measured, current: Measured, difference: number | null): RunDifference["verdict"] {
  if (difference === null || before.halfWidth95 === null || current.halfWidth95 === null) return "unknown";
  return Math.abs(difference) > before.halfWidth95 + current.halfWidth95 ? "apart" : "overlap";
}
