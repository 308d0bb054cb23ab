import type { Design } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Limits } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import type { LoadLimit } from "#src/core/results/verdict-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { equallyLoaded } from "./equal-components.ts";
import { formatLoadMultiple, isLimitPending, limitsOf, maxLoadOf } from "./headline-metrics.ts";

/** The one component or set that the canvas tags, and that the answer names. */
export interface FirstLimit extends Pick<LoadLimit, "cause" | "journey"> {
  /** The ID of its row in the report, which can be a database's replicas. */
  readonly node: string;
  /** The IDs of its cards: one component, or the equally loaded members of a set. */
  readonly members: readonly string[];
  /** A multiple of peak load. */
  readonly load: number;
  /** Set if auto-sizing raises every limit, so this one holds only for today's instances. */
  readonly isUnscaled?: true;
}

type Point = Omit<FirstLimit, "members">;

/** Returns null while the limit is being computed, or if no component with traffic has one. */
export function firstLimitOf(design: Design, report: HeadlineReport): FirstLimit | null {
  if (isLimitPending(report)) return null;
  const point = limitPoint(report, limitsOf(report)) ?? pointBeyondScaling(report);
  if (point === null) return null;
  return { ...point, members: equallyLoaded(design, report, point.node).map(ownerId) };
}

/** Formats the limit as a multiple of the report's load, such as "5.5×". */
export function formatLimitMultiple(report: HeadlineReport, { load }: Pick<FirstLimit, "load">): string {
  return formatLoadMultiple({ ...report, load: 1 }, load / report.load);
}

function limitPoint(report: HeadlineReport, limits: Limits): Point | null {
  const { loadLimit, breakingLoads } = limits;
  if (loadLimit === null) return null;
  const load = maxLoadOf(report, limits);
  // An SLO that no load meets, or errors at any load, say nothing about capacity.
  if (load === null || load === 0) return saturationPoint(breakingLoads[0]);
  const { cause, journey } = loadLimit;
  const slowest = findById(report.journeys, journey)?.bottleneck;
  const queueing = breakingLoads.find(({ node }) => node === slowest) ?? breakingLoads[0];
  const node = loadLimit.node ?? queueing?.node;
  return node === undefined ? null : { node, load, cause, journey };
}

function pointBeyondScaling({ withScaling, breakingLoads }: HeadlineReport): Point | null {
  const next = saturationPoint(withScaling?.nextSaturation);
  const today = saturationPoint(breakingLoads[0]);
  return next ?? (today && { ...today, isUnscaled: true });
}

function saturationPoint(point: Pick<Point, "node" | "load"> | undefined): Point | null {
  return point === undefined ? null : { node: point.node, load: point.load, cause: "saturation", journey: null };
}
