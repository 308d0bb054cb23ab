import type { SolverJourney, SolverReport } from "#src/core/results/solver-report.ts";

/** The relative tolerance for sums of many fractions. */
const TOLERANCE = 1e-6;

function isClose(first: number, second: number, scale: number): boolean {
  return Math.abs(first - second) <= TOLERANCE * Math.max(Math.abs(scale), 1e-9);
}

/** Returns true if the traffic has a steady state and all of the solver's iterations converged. */
export function hasConverged(report: SolverReport): boolean {
  return report.isUnsolved !== true && !report.warnings.some((warning) => /didn't converge/.test(warning));
}

/** Describes each violation of the invariants that apply to every report. */
export function findReportViolations(report: SolverReport): readonly string[] {
  return [
    ...notFinite(report, "$"),
    ...report.nodes.flatMap((node) => [
      ...unless(node.utilization >= 0 && node.utilization <= 1, `${node.id}: utilization ${node.utilization}`),
      ...unless(node.availability >= 0 && node.availability <= 1, `${node.id}: availability ${node.availability}`),
      ...unless(
        isClose(
          node.completedPerSecond + node.rejectedPerSecond + node.backlogGrowthPerSecond,
          node.arrivalsPerSecond,
          node.arrivalsPerSecond,
        ),
        `${node.id}: ${node.arrivalsPerSecond} arrive, ${node.completedPerSecond} + ${node.rejectedPerSecond} + ${node.backlogGrowthPerSecond} leave`,
      ),
      ...unless(
        [node.completedPerSecond, node.rejectedPerSecond, node.backlogGrowthPerSecond].every((rate) => rate >= 0),
        `${node.id}: negative rate`,
      ),
      ...unless(
        !node.saturated || (node.waitMs.mean === null && node.residenceMs.mean === null && node.queueLength === null),
        `${node.id}: saturated, but has a queueing delay`,
      ),
      ...unless(
        node.saturated ||
          node.capacityPerSecond === null ||
          node.waitMs.mean !== null ||
          // An unsolved report has no queueing delays.
          report.isUnsolved === true,
        `${node.id}: not saturated, but has no queueing delay`,
      ),
      ...unless(
        (node.waitMs.mean ?? 0) <= (node.residenceMs.mean ?? Number.POSITIVE_INFINITY) * (1 + TOLERANCE),
        `${node.id}: queueing delay exceeds latency`,
      ),
    ]),
    ...report.journeys.flatMap(journeyViolations),
    // Check the throughput bounds only if nothing is rejected. Rejected requests finish sooner, even with a fallback.
    ...(hasConverged(report) && report.nodes.every(({ rejectedPerSecond }) => rejectedPerSecond === 0)
      ? report.journeys.flatMap(closedJourneyViolations)
      : []),
    ...unless(
      report.breakingLoads.every(({ load }, index) => load >= (report.breakingLoads[index - 1]?.load ?? 0)),
      "breakingLoads isn't sorted",
    ),
    ...unless(
      report.maxLoadWithinTargets === null ||
        report.maxLoad === null ||
        report.maxLoadWithinTargets <= report.maxLoad * (1 + TOLERANCE),
      "max load within SLOs exceeds max load",
    ),
  ];
}

/**
 * For a fixed number of users, checks that throughput is within its upper bound and every user is thinking or waiting.
 */
function closedJourneyViolations(journey: SolverJourney): readonly string[] {
  const { id, closed, latencyMs, errorRate, offeredPerSecond } = journey;
  if (closed === null || errorRate === null) return [];
  const { users, thinkTimeMs, bounds } = closed;
  const upperBound = bounds?.maxPerSecond ?? Number.POSITIVE_INFINITY;
  const cycleMs = thinkTimeMs + (latencyMs.mean ?? Number.NaN);
  return [
    // Failed requests finish sooner, so the bounds apply only if there are no errors.
    ...unless(
      errorRate > 0 || offeredPerSecond <= upperBound * (1 + TOLERANCE),
      `${id}: ${offeredPerSecond}/s is above the bound ${upperBound}`,
    ),
    ...unless(
      errorRate > 0 || !(cycleMs > 1e-2) || isClose((offeredPerSecond * cycleMs) / 1000, users, users),
      `${id}: ${users} users, but Little's law gives ${(offeredPerSecond * cycleMs) / 1000}`,
    ),
  ];
}

function journeyViolations(journey: SolverJourney): readonly string[] {
  const { id, latencyMs: percentiles, completedPerSecond, errorRate } = journey;
  // An unsolved journey has no metrics, so it must not have a latency that could meet an SLO.
  if (completedPerSecond === null || errorRate === null) {
    return unless(percentiles.mean === null && journey.paths.length === 0, `${id}: unsolved, but has a latency`);
  }
  const listed = [percentiles.p50, percentiles.p90, percentiles.p95, percentiles.p99, percentiles.p999];
  const known = listed.filter((value) => value !== null);
  const fractionSum = journey.paths.reduce((sum, path) => sum + path.share, 0);
  return [
    ...unless(
      completedPerSecond <= journey.offeredPerSecond * (1 + 1e-9),
      `${id}: completes ${completedPerSecond} of ${journey.offeredPerSecond}`,
    ),
    ...unless(
      completedPerSecond / Math.max(journey.offeredPerSecond, Number.MIN_VALUE) + errorRate <= 1 + TOLERANCE,
      `${id}: completions and errors exceed the offered load`,
    ),
    ...unless(known.length === 0 || known.length === listed.length, `${id}: some percentiles are missing`),
    ...unless(
      known.every((value, index) => value >= (known[index - 1] ?? 0)),
      `${id}: percentiles decrease: ${known.join(", ")}`,
    ),
    ...unless(journey.availability >= 0 && journey.availability <= 1, `${id}: availability ${journey.availability}`),
    ...unless(errorRate >= 0 && errorRate <= 1, `${id}: error rate ${errorRate}`),
    ...unless(
      journey.paths.every((path) => path.share >= 0 && path.share <= 1 + TOLERANCE),
      `${id}: a path's fraction is outside 0 to 1`,
    ),
    // Path fractions count completed requests, so there are no paths if every request fails.
    ...unless(errorRate > 1 - 1e-9 || isClose(fractionSum, 1, 1), `${id}: path fractions sum to ${fractionSum}`),
  ];
}

/**
 * Checks that the latency breakdown and the paths add up to the mean. Applies to a journey with only sync calls, one
 * visit per component, and no errors.
 */
export function sequentialViolations(journey: SolverJourney): readonly string[] {
  const { mean } = journey.latencyMs;
  if (mean === null) return [];
  const breakdownSum = journey.breakdown.reduce(
    (sum, entry) => sum + entry.serviceMs + (entry.waitMs ?? Number.NaN) + entry.networkMs,
    0,
  );
  const paths = journey.paths.reduce((sum, path) => sum + path.share * (path.latencyMs.mean ?? Number.NaN), 0);
  return [
    ...unless(
      isClose(breakdownSum, mean, mean),
      `${journey.id}: the breakdown sums to ${breakdownSum}, but the mean is ${mean}`,
    ),
    ...unless(isClose(paths, mean, mean), `${journey.id}: paths average ${paths}, but the mean is ${mean}`),
  ];
}

function unless(condition: boolean, violation: string): readonly string[] {
  return condition ? [] : [violation];
}

function notFinite(value: unknown, path: string): readonly string[] {
  if (typeof value === "number") return unless(Number.isFinite(value), `${path} is ${value}`);
  if (value === undefined) return [`${path} is undefined`];
  if (Array.isArray(value)) return value.flatMap((item, index) => notFinite(item, `${path}[${index}]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => notFinite(item, `${path}.${key}`));
}
