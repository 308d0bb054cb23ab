import type { Station } from "#src/core/engine/model/analysis-model.ts";
import type { Demand, ResourceDemand, StationDemand } from "#src/core/engine/model/demand.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import { sustainedServers } from "#src/core/engine/queueing/universal-scalability.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { scaledStation } from "#src/core/engine/sizing/autoscaling.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import { solveClosedAtLoad } from "../closed-journeys.ts";
import { effectiveServers } from "../limits/saturation-loads.ts";
import { withInstances } from "../pools/autoscaled-pools.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { stageBudget } from "../solver-budget.ts";
import { type Flows, type OwnLimits, uncongestedFlows } from "../uncongested-flows.ts";
import { type NormalService, normalServices } from "./normal-service.ts";

/** The relative error of a rate that's solved for a fixed number of users. */
const closedRateError = 1e-6;

/** Computes what each resource would get at `load` × peak load if nothing ran short. */
export function solveDemand(design: PreparedModel, load: number, limits: OwnLimits): Demand {
  // Users who wait for a response ask for nothing else, so their demand is the rate that they reach.
  const prepared = stageBudget(design).run(() => solveClosedAtLoad(design, load).prepared) ?? design;
  const { limiters, journeys } = prepared.model;
  const flows = uncongestedFlows(prepared, load, limits);
  const { visits, attempts, limiterArrivals } = flows.traffic;
  return {
    load,
    journeys: journeys.map(({ ratePerSecond }) => ({ offeredPerSecond: ratePerSecond * load })),
    routines: Array.from(visits, (visitsPerSecond) => ({ visitsPerSecond })),
    calls: Array.from(attempts, (attemptsPerSecond, call) => ({
      attemptsPerSecond,
      firstAttemptsPerSecond: attemptsPerSecond / Math.max(1, flows.conditions.attempts[call] ?? 1),
    })),
    stations: stationDemands(prepared, flows),
    limiters: limiters.map((limiter, index) => resourceDemand(limiterArrivals[index] ?? 0, limitPerSecond(limiter))),
  };
}

/** Rounds the utilization, so that a round rate on an equal capacity is exactly 100%. */
export function resourceDemand(demandPerSecond: number, capacityPerSecond: number): ResourceDemand {
  const utilization = demandPerSecond > 0 ? roundToDigits(demandPerSecond / capacityPerSecond, 12) : 0;
  return { demandPerSecond, capacityPerSecond, utilization };
}

function stationDemands(prepared: PreparedModel, flows: Flows): readonly StationDemand[] {
  const { arrivals } = flows.traffic;
  const services = normalServices(prepared, flows);
  const scaled = prepared.model.stations.map((station, index) =>
    runningStation(station, arrivals[index] ?? 0, required(services[index], "service time")),
  );
  return scaled.map((own, index) => {
    const callers = scaledInstancesOf(scaled[own.scalesWith ?? -1]);
    const station = callers === undefined ? own : withInstances(own, callers);
    const servers = serverCountOf(station);
    const { meanServiceMs } = required(services[index], "service time");
    const rate = arrivals[index] ?? 0;
    const rateOf = (busyServers: number): number => (busyServers * 1000) / meanServiceMs;
    const closed = prepared.closedWaits.get(index);
    // If requests slow each other down, a few users can get more throughput than fully busy servers.
    const reached = closed?.serviceStretch === undefined ? 0 : Math.min(rate, rateOf(servers / closed.serviceStretch));
    const capacity = Math.max(rateOf(effectiveServers(station)), reached);
    return {
      ...resourceDemand(rate, capacity),
      servers,
      scaledInstances: scaledInstancesOf(station),
      busyServers: (servers * rate) / rateOf(sustainedServers(station)),
      meanServiceMs,
      isSelfLimiting: closed !== undefined && rate <= capacity * (1 + closedRateError),
    };
  });
}

function scaledInstancesOf(station: Station | undefined): number | undefined {
  return station?.autoscaling && serverCountOf(station) / station.autoscaling.instanceServers;
}

function runningStation(station: Station, perSecond: number, { meanServiceMs, servers = 0 }: NormalService): Station {
  const { autoscaling } = station;
  if (autoscaling === undefined) return station;
  const minInstances = Math.max(autoscaling.minInstances, servers / autoscaling.instanceServers);
  const busyServers = (perSecond * meanServiceMs) / 1000;
  return scaledStation({ ...station, autoscaling: { ...autoscaling, minInstances } }, busyServers);
}
