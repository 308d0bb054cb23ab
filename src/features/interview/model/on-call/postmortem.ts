import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import { describeEffect } from "#src/analysis/what-if/format-effect.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { anomalyThreshold, meanOf, onCallMetricDisplays, readMetric } from "./metric-readings.ts";
import {
  type ExerciseEnding,
  formatClockTime,
  type OnCallView,
  onCallMetrics,
  type Postmortem,
  type Sample,
  tickMs,
} from "./on-call-types.ts";
import { targetName } from "./target-name.ts";

interface IncidentHistory extends Pick<OnCallView, "readings" | "repairs" | "healthySinceMs"> {
  readonly design: Design;
  readonly fault: ScenarioEffect;
  readonly samples: readonly Sample[];
  /** The number of samples taken before the fault started. */
  readonly baselineTicks: number;
  readonly repairedAtMs: number | null;
}

function affectedNodeIds({ design, fault: { target } }: IncidentHistory): readonly string[] {
  const edge = design.edges.get(target ?? "");
  if (edge !== undefined) return [edge.source, edge.target];
  return idsOf([...design.nodes.values()].filter((node) => target === undefined || isTargetedBy(design, node, target)));
}

/**
 * Finds the first metric on these nodes that was anomalous in two consecutive samples. Ties go to the largest
 * deviation.
 */
function findFirstSignal({ samples, baselineTicks }: IncidentHistory, nodeIds: readonly string[]) {
  const baseline = samples.slice(0, baselineTicks);
  const signals = nodeIds.flatMap((nodeId) =>
    onCallMetrics.flatMap((metric) => {
      const one = (tick: number) => samples.slice(tick, tick + 1);
      const isAnomalous = (tick: number) =>
        tick < samples.length && readMetric(baseline, one(tick), nodeId, metric).isAnomalous;
      const tick = samples.findIndex(
        (_, index) => index >= baselineTicks && isAnomalous(index) && isAnomalous(index + 1),
      );
      const deviation = (meanOf(one(tick + 1), nodeId, metric) ?? 0) / anomalyThreshold(baseline, nodeId, metric);
      const { text } = readMetric(baseline, samples.slice(tick, tick + 2), nodeId, metric);
      return tick < 0 ? [] : [{ nodeId, metric, tick, deviation, text }];
    }),
  );
  return signals.toSorted((one, other) => one.tick - other.tick || other.deviation - one.deviation)[0];
}

function describeEnding(ending: ExerciseEnding, { fault, repairedAtMs, healthySinceMs }: IncidentHistory): string {
  const fix =
    fault.type === "traffic"
      ? "Nothing was broken. The fix is to shed the extra load."
      : fault.type === "cold"
        ? "The cache refills over time. Shedding load protects the origin until then."
        : "The fix is to repair the source of the fault.";
  const isRepairable = fault.type !== "traffic" && fault.type !== "cold";
  const repairNote = repairedAtMs === null ? "" : `Your repair finished at ${formatClockTime(repairedAtMs)}. `;
  if (ending === "held")
    return `${repairNote}The system recovered at ${formatClockTime(healthySinceMs ?? 0)}${repairNote === "" && isRepairable ? ", although the fault was never repaired" : ""}.${isRepairable ? "" : ` ${fix}`}`;
  const reasons = {
    time: "The 30-minute limit expired.",
    "given-up": "You ended the exercise.",
    swamped: "The simulation stopped because too many requests were queued.",
  };
  return `${reasons[ending]} ${repairNote === "" ? fix : repairNote.trim()}`;
}

/** Builds the postmortem: the root cause, the first metric that showed it, and which checks were useful. */
export function buildPostmortem(ending: ExerciseEnding, history: IncidentHistory): Postmortem {
  const { design, fault, readings, repairs, baselineTicks } = history;
  const affected = affectedNodeIds(history);
  const signal = findFirstSignal(history, affected) ?? findFirstSignal(history, [...design.nodes.keys()]);
  const metricName = ({ nodeId, metric }: { nodeId: string; metric: keyof typeof onCallMetricDisplays }) =>
    `${nodeName(design, nodeId)} ${onCallMetricDisplays[metric].title.toLowerCase()}`;
  const usefulReadings = readings.filter(({ nodeId, isAnomalous }) => isAnomalous && affected.includes(nodeId));
  const checkCount = formatCountOf(readings.length, "metric");
  const unneededRepairs = repairs
    .filter(({ target }) => target !== fault.target)
    .map(({ target }) => targetName(design, target));
  const summary =
    fault.type === "traffic"
      ? `Traffic surged to ${fault.amount}× normal`
      : fault.type === "partition"
        ? `${targetName(design, fault.target ?? "")} is down`
        : describeEffect(design, fault);
  return {
    ending,
    fault,
    nodeIds: fault.target === undefined ? [] : affected,
    headline: summary.replace(/ is (?=(?:down|flushed|\S+ slower)$)/, " was ").replace(/ fail$/, " failed"),
    sections: [
      {
        title: "Timeline",
        text: `The incident started at ${formatClockTime(baselineTicks * tickMs)}. ${describeEnding(ending, history)}`,
      },
      {
        title: "First signal",
        text:
          signal === undefined
            ? "No component metric was anomalous. The incident was only visible in user-facing metrics."
            : `At ${formatClockTime((signal.tick + 1) * tickMs)}, ${metricName(signal)} changed: ${signal.text}. An alert on this metric would have pointed to the cause.`,
      },
      {
        title: "Your investigation",
        text: [
          readings.length === 0
            ? "You didn't check any metrics."
            : usefulReadings[0] === undefined
              ? `You checked ${checkCount} without finding the fault.`
              : `You checked ${checkCount}. The first to show the fault was ${metricName(usefulReadings[0])}, at ${formatClockTime(usefulReadings[0].atMs)}.`,
          unneededRepairs.length === 0 ? "" : ` ${joinWithAnd(unique(unneededRepairs))} didn't need a repair.`,
        ].join(""),
      },
    ],
  };
}
