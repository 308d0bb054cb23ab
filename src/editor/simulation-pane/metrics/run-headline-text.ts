import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import {
  describeCompletion,
  formatCompletion,
  recentCompletion,
  reportCompletion,
} from "#src/core/metrics/simulation/completion-rate.ts";
import { describeCollapse, formatCollapse } from "#src/core/metrics/simulation/format-collapse.ts";
import type { SimulationComparison } from "#src/core/metrics/simulation/simulation-comparison.ts";
import type { Measured, SimulatedJourney } from "#src/core/results/simulation-report.ts";
import { formatDurationMs, formatMultiple } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { describeEffect } from "#src/core/what-if/format-effect.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { formatFailures } from "../format-failures.ts";
import { formatSimulatedTime } from "../simulation-text.ts";
import { formatAnalyticValue, formatMeasurement } from "./format-measurement.ts";

export interface RunHeadlineText {
  readonly title: string;
  readonly detail: string;
  readonly isWarning: boolean;
}

/** Summarizes a run: completed against offered requests, tail latency, and the conditions of the run. */
export function buildRunHeadline(design: Design, run: SimulationRun, journey: string | null): RunHeadlineText {
  const { report, comparison, config, progress, state } = run;
  if (state === "failed") {
    return { title: "Simulation failed", detail: run.failure ?? "", isWarning: true };
  }
  const conditions = formatConditions(design, run);
  if (report === null) {
    const simulated = `${formatSimulatedTime(progress?.seconds ?? 0)} simulated so far, at ${conditions}`;
    const isLive = config.mode.type === "watch" || state === "running";
    const recent = isLive ? recentCompletion(run.points) : null;
    if (recent?.total.fraction == null) {
      const labels = { running: "Simulating", paused: "Paused", stopped: "Stopped early", done: "Done" };
      return { title: labels[state], detail: `${simulated}.`, isWarning: false };
    }
    const newest = run.points.at(-1)?.journeys ?? [];
    const shown = newest.find(({ id }) => id === journey) ?? newest[0];
    const p99 = shown?.latencyMs.p99 ?? null;
    const p99Of =
      newest.length > 1 && shown !== undefined && p99 !== null ? `, p99 of ${journeyName(design, shown.id)}` : "";
    return {
      title: `${formatCompletion(recent.total)}${p99 === null ? "" : `, p99 ${formatDurationMs(p99)}`}`,
      detail: `${state === "paused" ? "Paused. " : ""}${describeCompletion(design, recent)} ${simulated}; metrics of the last few seconds${p99Of}.`,
      isWarning: recent.total.status !== "ok",
    };
  }
  const completion = reportCompletion(report);
  const shown = itemById(report.journeys, journey) ?? report.journeys[0];
  const tail = shown === undefined ? null : findTailLatency(shown);
  const latency = tail === null ? "" : `, ${tail.name} ${formatMeasurement(tail.measured, "ms")}`;
  const summary = `${formatCompletion(completion.total)}${latency}`;
  const { collapse } = report;
  return {
    title: collapse === undefined ? summary : formatCollapse(collapse),
    detail: [
      collapse === undefined ? "" : `${describeCollapse(design, collapse)} ${summary}. `,
      `${describeCompletion(design, completion)} Simulated ${formatSimulatedTime(report.seconds)}`,
      report.replications === 1 ? "" : ` × ${report.replications} runs`,
      ` at ${conditions}`,
      report.journeys.length > 1 && shown !== undefined && tail !== null
        ? `; ${tail.name} of ${journeyName(design, shown.id)}`
        : "",
      formatAnalyticSuffix(comparison, shown?.id, tail),
      ".",
    ].join(""),
    isWarning: collapse !== undefined || completion.total.status !== "ok",
  };
}

/** For example: "2× peak load, scenario “Black Friday”, what-if “Redis is down”". */
export function formatConditions(design: Design, run: SimulationRun): string {
  const { load, scenario, whatIf } = run.config.options;
  const failures = scenario === null ? (run.config.title ?? formatFailures(design, run.effects)) : null;
  return [
    `${formatMultiple(load)} peak load`,
    ...(failures === null ? [] : [`“${failures}”`]),
    ...(run.config.fixedDesign === undefined ? [] : ["with a fix"]),
    ...(scenario === null ? [] : [`scenario “${design.scenarios.get(scenario)?.name ?? scenario}”`]),
    ...(whatIf === undefined ? [] : [`what-if “${whatIf.map((effect) => describeEffect(design, effect)).join(", ")}”`]),
  ].join(", ");
}

export interface TailLatency {
  readonly name: "p99" | "p95" | "p50";
  readonly measured: Measured;
}

/** Returns p99, or the highest percentile that has enough samples. */
export function findTailLatency({ latencyMs }: SimulatedJourney): TailLatency | null {
  for (const name of ["p99", "p95", "p50"] as const) {
    const measured = latencyMs[name];
    if (measured.value !== null) return { name, measured };
  }
  return null;
}

function formatAnalyticSuffix(
  comparison: SimulationComparison | null,
  journey: string | undefined,
  tail: TailLatency | null,
): string {
  const row = comparison?.rows.find(({ part, figure }) => part.id === journey && figure === tail?.name);
  if (row === undefined || row.theory === null || tail === null) return "";
  return `; the analytic model predicts ${formatAnalyticValue(row.theory, tail.measured, "ms")}`;
}
