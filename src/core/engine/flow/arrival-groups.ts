import { addTo } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import { callsOf, childSteps } from "./program-walk.ts";
import type { RoutineGraph } from "./routine-graph.ts";
import type { Traffic } from "./traffic-equations.ts";

/** The mean number of requests that a step sends to each station at the instant that it starts. */
type Group = ReadonlyMap<number, number>;

const noRequests: Group = new Map();

/**
 * Returns, by station, the mean number of other requests that arrive together with a request. Parallel calls and
 * consecutive messages arrive together. Network delays are ignored.
 */
export function arrivalGroups(
  model: AnalysisModel,
  graph: RoutineGraph,
  traffic: Traffic,
): ReadonlyMap<number, number> {
  const others = new Map<number, number>();
  const groupOfRoutine = new Map<number | undefined, Group>();
  for (const routine of graph.components.flat().reverse()) {
    const merge = (groups: readonly Group[], weights: readonly number[] = []): Group => {
      const merged = new Map<number, number>();
      groups.forEach((group, index) => {
        for (const [station, count] of group) addTo(merged, station, count * (weights[index] ?? 1));
      });
      for (const [station, count] of merged) {
        const fraction = Math.min(1, ((traffic.visits[routine] ?? 0) * count) / (traffic.arrivals[station] ?? 0));
        if ((count - 1) * fraction > (others.get(station) ?? 0)) others.set(station, (count - 1) * fraction);
      }
      return merged;
    };
    const groupOf = (step: Program): Group => {
      const children = childSteps(step).map(groupOf);
      const [site] = callsOf(step);
      if (site !== undefined) return groupOfRoutine.get(model.calls[site.call]?.routine) ?? noRequests;
      switch (step.op) {
        case "work":
        case "hold":
          return merge([new Map([[step.station, 1]]), ...children]);
        case "sequence": {
          const instants: Group[][] = [[]];
          step.steps.forEach((child, index) => {
            instants.at(-1)?.push(children[index] ?? noRequests);
            if (!isInstant(child)) instants.push([]);
          });
          return instants.map((groups) => merge(groups))[0] ?? noRequests;
        }
        case "parallel":
          // A fan-out within one node sends each branch to a different queue.
          return merge(
            step.branches.some((branch) => startsAtOwnQueue(model, branch)) ? children.slice(0, 1) : children,
          );
        case "repeat":
          return merge(children, [isInstant(step) ? step.meanCalls : Math.min(1, step.meanCalls)]);
        case "choice":
          return merge(
            children,
            step.options.map(({ probability }) => probability),
          );
        case "route":
          return merge(
            children,
            step.options.map(({ fraction }) => fraction),
          );
        default:
          return children[0] ?? noRequests;
      }
    };
    groupOfRoutine.set(routine, groupOf(required(model.routines[routine], "request handler").program));
  }
  return others;
}

function isInstant(step: Program): boolean {
  if (step.op === "delay") return step.time.meanMs === 0;
  return !["work", "hold", "call", "lookup"].includes(step.op) && childSteps(step).every(isInstant);
}

function startsAtOwnQueue(model: AnalysisModel, branch: Program): boolean {
  const first = branch.op === "sequence" ? branch.steps[0] : branch;
  const station = first?.op === "work" || first?.op === "hold" ? model.stations[first.station] : undefined;
  return station !== undefined && station.queues > 1 && (station.dispatch === "hash" || station.dispatch === "random");
}
