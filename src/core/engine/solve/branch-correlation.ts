import type { Traffic } from "../flow/traffic-equations.ts";
import type { Program } from "../model/analysis-model.ts";
import type { PreparedModel } from "./prepared-model.ts";
import type { StationState } from "./station-types.ts";

interface FirstVisit {
  readonly station: number;
  readonly step: Program;
  /** Fraction of the runs of `step` that this parallel branch causes. */
  readonly fraction: number;
  /** True if the branch visits the station directly rather than through a call. */
  readonly isDirect: boolean;
}

/**
 * Estimates the latency correlation between parallel branches: the mean fraction of a branch's time spent queueing
 * behind requests that reach all branches. It equals the utilization for single-server (M/M/1) queues that serve only
 * these branches. Other traffic and independent load balancing reduce it.
 *
 * Only each branch's first resource counts, because later arrivals aren't simultaneous. For a resource that several
 * branches use, see `distinctQueuesCorrelation`.
 */
export function branchCorrelation(
  program: Program & { readonly op: "parallel" },
  prepared: PreparedModel,
  traffic: Traffic,
  stations: readonly (StationState | undefined)[],
): number {
  const visits = program.branches.map((branch) => firstVisit(branch, prepared, traffic));
  let sum = 0;
  for (const visit of visits) {
    if (visit === null) continue;
    const sameStation = visits.filter((other) => other?.station === visit.station);
    if (sameStation.length > 1) {
      if (sameStation.every((other) => other?.isDirect === true))
        sum += distinctQueuesCorrelation(sameStation.length, visit, prepared, traffic, stations);
      continue;
    }
    const station = prepared.model.stations[visit.station];
    const state = stations[visit.station];
    const waitMs = state?.solution?.meanWaitMs ?? null;
    if (station === undefined || state === undefined || waitMs === null || waitMs === 0) continue;
    const arrivals = traffic.arrivals[visit.station] ?? 0;
    const fromGroup = arrivals > 0 ? ((traffic.arrivalsByStep.get(visit.step) ?? 0) * visit.fraction) / arrivals : 0;
    const pooled = station.dispatch === "shared-queue" || station.dispatch === "least-connections";
    sum += (Math.min(1, fromGroup) * waitMs) / (waitMs + state.meanServiceMs) / (pooled ? 1 : station.queues);
  }
  return sum / Math.max(1, program.branches.length);
}

/**
 * Returns the correlation of k parallel calls to one station with n queues. Random or hash dispatch sends them to
 * different queues, so any two queues share (k − 1) / (n − 1) of their arrivals. Dispatch to a shared queue or by queue
 * length adds no correlation.
 */
function distinctQueuesCorrelation(
  branches: number,
  visit: FirstVisit,
  { model }: PreparedModel,
  traffic: Traffic,
  stations: readonly (StationState | undefined)[],
): number {
  const station = model.stations[visit.station];
  const state = stations[visit.station];
  const waitMs = state?.solution?.meanWaitMs ?? null;
  if (station === undefined || state === undefined || waitMs === null || waitMs === 0) return 0;
  if (station.queues < branches || (station.dispatch !== "random" && station.dispatch !== "hash")) return 0;
  const arrivals = traffic.arrivals[visit.station] ?? 0;
  const groupArrivals = (traffic.arrivalsByStep.get(visit.step) ?? 0) * visit.fraction * branches;
  const fromGroup = arrivals > 0 ? Math.min(1, groupArrivals / arrivals) : 0;
  return ((fromGroup * waitMs) / (waitMs + state.meanServiceMs)) * ((branches - 1) / (station.queues - 1));
}

const nonQueueingOps: ReadonlySet<Program["op"]> = new Set(["delay", "send", "reject", "limit"]);

/** Returns the first resource that a branch always uses, or null if it depends on a random choice. */
function firstVisit(branch: Program, prepared: PreparedModel, traffic: Traffic): FirstVisit | null {
  let fraction = 1;
  let calls = 0;
  let next: Program | undefined = branch;
  while (next !== undefined) {
    const program: Program = next;
    switch (program.op) {
      case "work":
      case "hold":
        return { station: program.station, step: program, fraction, isDirect: calls === 0 };
      case "sequence":
        next = program.steps.find((step) => !nonQueueingOps.has(step.op));
        break;
      case "repeat":
        next = program.step;
        break;
      case "fallback":
        next = program.attempt;
        break;
      case "call": {
        const target = prepared.model.calls[program.call]?.routine ?? -1;
        const visits = traffic.visits[target] ?? 0;
        // Stop at a call cycle that never uses a resource.
        if (visits === 0 || calls > prepared.model.routines.length) return null;
        calls += 1;
        fraction = (fraction * (traffic.attempts[program.call] ?? 0)) / visits;
        next = prepared.model.routines[target]?.program;
        break;
      }
      default:
        return null;
    }
  }
  return null;
}
