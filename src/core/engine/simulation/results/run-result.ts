import { sumBy } from "#src/core/util/collections.ts";
import type { JourneyRecord, ReplicationRecord, StationRecord } from "../replication-record.ts";
import type { WarmUpOutcome } from "./run-phases.ts";

export interface RunProgress {
  /** The completed fraction of the maximum run length, from 0 to 1. It never decreases. */
  readonly done: number;
  /** The simulated time, averaged over the replications. */
  readonly timeMs: number;
  readonly events: number;
  /** The total event count extrapolated from progress so far, or 0 before the run has advanced. */
  readonly expectedEvents: number;
}

export interface RunResult {
  readonly warmUp: WarmUpOutcome;
  /** The measurements of each replication, in replication order. */
  readonly records: readonly ReplicationRecord[];
}

/** Throws if any replication fails `assertConserved`. */
export function buildResultFromRecords(warmUp: WarmUpOutcome, records: readonly ReplicationRecord[]): RunResult {
  for (const record of records) assertConserved(record);
  for (const { beforeCollapse } of records) if (beforeCollapse) assertConserved(beforeCollapse);
  return { warmUp, records };
}

/**
 * The relative tolerance for the Little's law check. Each request adds rounding error from its duration and timestamps.
 */
const ROUNDING = 1e-9;

/**
 * Throws unless every request is accounted for and each resource's occupancy matches its requests' total time (Little's
 * law: J. D. C. Little, Operations Research 9, 1961). A violation is a simulator bug, so the results must not be shown.
 */
export function assertConserved(record: ReplicationRecord): void {
  const violations = [
    ...record.journeys.flatMap(findJourneyViolations),
    ...record.stations.flatMap((station, index) => findStationViolations(station, index, record.measuredMs)),
  ];
  if (violations.length === 0) return;
  throw new Error(`The simulation failed a conservation check in run ${record.replication}: ${violations.join("; ")}`);
}

function findJourneyViolations(journey: JourneyRecord, index: number): readonly string[] {
  const { offered, completed, failed, failedByCause, inFlightAtStart, inFlightAtEnd, latencyMs } = journey;
  const violations: string[] = [];
  if (inFlightAtStart + offered !== completed + failed + inFlightAtEnd) {
    violations.push(
      `journey ${index}: ${inFlightAtStart} were in flight and ${offered} arrived, but ${completed} completed, ${failed} failed, and ${inFlightAtEnd} remain`,
    );
  }
  const failedWithCause = sumBy(failedByCause, (count) => count);
  if (failedWithCause !== failed)
    violations.push(`journey ${index}: ${failed} failed, but ${failedWithCause} have a failure cause`);
  if (latencyMs.total !== completed) {
    violations.push(`journey ${index}: ${completed} completed, but ${latencyMs.total} latencies were recorded`);
  }
  return violations;
}

function findStationViolations(station: StationRecord, index: number, measuredMs: number): readonly string[] {
  const differs = (integral: number, sum: number): boolean =>
    !(Math.abs(integral - sum) <= ROUNDING * Math.max(integral, sum, measuredMs));
  const { waitingIntegralMs, waitedMs, busyIntegralMs, occupiedMs } = station;
  // Check queueing and service time together, because time-sliced servers don't separate them.
  const integral = waitingIntegralMs + busyIntegralMs;
  const times = waitedMs + occupiedMs;
  return differs(integral, times)
    ? [`station ${index}: total time is ${integral} ms by Little's law, but ${times} ms summed over visits`]
    : [];
}
