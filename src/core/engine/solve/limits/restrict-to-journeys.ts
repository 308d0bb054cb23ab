import { forEachStep, usesStation } from "#src/core/engine/flow/program-walk.ts";
import { solveTraffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { PreparedModel } from "../prepared-model.ts";

/**
 * Restricts the model to the given journeys and all journeys that share a node or station with them, directly or
 * transitively. Indices don't change. Returns the whole model if any journey has a fixed number of users, because such
 * journeys are solved together.
 */
export function restrictToJourneys(prepared: PreparedModel, journeys: readonly number[]): PreparedModel {
  const { model, conditions } = prepared;
  if (model.journeys.some(({ closed }) => closed !== null)) return prepared;
  const nodeOf = (routine = -1): number => model.routines[routine]?.node ?? -1;
  const neighbors = model.nodeIds.map((): number[] => []);
  model.routines.forEach(({ node, program }, routine) => {
    const join = (other = node): void => {
      neighbors[node]?.push(other);
      neighbors[other]?.push(node);
    };
    for (const callee of prepared.graph.callees[routine] ?? []) join(nodeOf(callee));
    forEachStep(program, (step) => {
      if (usesStation(step)) join(model.stations[step.station]?.node);
      if (step.op === "limit") join(model.limiters[step.limiter]?.node);
    });
  });
  const nodes = new Set(journeys.map((journey) => nodeOf(model.journeys[journey]?.routine)));
  // Set iteration also visits elements that are added during the loop.
  for (const node of nodes) for (const other of neighbors[node] ?? []) nodes.add(other);
  const hasRoutine = (routine: number): boolean => nodes.has(nodeOf(routine));
  if (model.journeys.every(({ routine }) => hasRoutine(routine))) return prepared;
  const hasStation = (station: number): boolean => nodes.has(model.stations[station]?.node ?? -1);
  const graph = {
    ...prepared.graph,
    components: prepared.graph.components.filter((members) => members.some(hasRoutine)),
  };
  return {
    ...prepared,
    graph,
    unthrottled: solveTraffic(model, graph, conditions, 1),
    nonBlockingStations: prepared.nonBlockingStations.filter(hasStation),
    steps: prepared.steps.filter((step) => step.routines.some(hasRoutine) || step.blockingStations.some(hasStation)),
  };
}
