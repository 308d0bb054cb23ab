import type { Journey } from "#src/core/design/document.ts";
import { findCallLoops } from "#src/core/engine/flow/call-loops.ts";
import { staticOutcomes } from "#src/core/engine/flow/load-independent-outcomes.ts";
import { childSteps } from "#src/core/engine/flow/program-walk.ts";
import { buildRoutineGraph } from "#src/core/engine/flow/routine-graph.ts";
import { solveTraffic } from "#src/core/engine/flow/traffic-equations.ts";
import type { AnalysisModel, Program, Routine } from "#src/core/engine/model/analysis-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { unqueuedTraffic } from "../read-rates.ts";
import { normalize, survivorFractions } from "../resolve/partitions.ts";
import type { Operation } from "../resolve/read-write-operations.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { type PartitionLayout, unlessEven } from "./partition-layout.ts";
import type { VisitRequest } from "./visit-request.ts";

export interface Visit {
  readonly routine: number;
  readonly node: ResolvedNode;
  readonly request: VisitRequest;
}

/**
 * Reweights the instances of partitioned nodes by the work that they do, rather than by their keys. For example, a
 * scatter-gather loads all shards evenly even if one is hot, and reads that fall back to a primary load only that
 * shard. The simulator doesn't need this, because it routes each request.
 */
export function withShardLoads(
  model: AnalysisModel,
  layout: PartitionLayout,
  stationOfNode: readonly (number | null)[],
  visits: readonly Visit[],
): AnalysisModel {
  const isSkewed = ({ index }: ResolvedNode): boolean =>
    model.stations[stationOfNode[index] ?? -1]?.queueFractions != null;
  const uneven = new Set(
    visits
      .filter(({ node, request }) => request.keys !== undefined || (layout.fanOut(node, request) > 1 && isSkewed(node)))
      .map(({ node }) => node.index),
  );
  if (uneven.size === 0 || !findCallLoops(model).ok) return model;
  const graph = buildRoutineGraph(model);
  const rates = solveTraffic(model, graph, staticOutcomes(model, graph), 1).visits;
  const stations = [...model.stations];
  for (const index of uneven) {
    const state = layout.states.get(index);
    const stationIndex = stationOfNode[index] ?? -1;
    const station = stations[stationIndex];
    if (state === undefined || station?.queues !== state.shares.length - state.failed) continue;
    if (station.dispatch !== "random" && station.dispatch !== "hash") continue;
    const loads = new Array<number>(station.queues).fill(0);
    for (const { routine, node, request } of visits.filter((visit) => visit.node.index === index)) {
      const program = model.routines[routine]?.program;
      const work = program === undefined ? 0 : (rates[routine] ?? 0) * workMs(program, stationIndex);
      // If a read queries several shards, its key selects one of them, and the rest of the work is spread over the
      // others.
      const fanOut = layout.fanOut(node, request);
      const keyed = Math.max(0, 1 - (fanOut - 1) / Math.max(1, state.partitioning.shards - 1, fanOut - 1)) / fanOut;
      for (const [instance, share] of survivorFractions(state, request.keys).entries())
        loads[instance] = (loads[instance] ?? 0) + work * (keyed * share + (1 - keyed) / station.queues);
    }
    stations[stationIndex] = { ...station, queueFractions: unlessEven(normalize(loads)) };
  }
  return { ...model, stations };
}

/** The requests of one kind that a node serves. */
export interface VisitWork {
  readonly routine: Routine;
  readonly node: ResolvedNode;
  readonly journey: Journey;
  readonly operation: Operation;
  /** Server time per second at peak load, in milliseconds. It includes every shard of a scatter-gather read. */
  readonly work: number;
}

/** Returns the work that each request handler gives its own node, if nothing queues. */
export function workOfVisits({ model, resolved, stationOfNode }: CompiledDesign): readonly VisitWork[] {
  const rates = unqueuedTraffic(model)?.visits ?? [];
  const journeys = [...resolved.design.journeys.values()];
  return model.routines.flatMap((routine, index) => {
    const [node, journey] = [resolved.nodes[routine.node], journeys[routine.journey]];
    if (node === undefined || journey === undefined || routine.edge !== null) return [];
    const work = (rates[index] ?? 0) * workMs(routine.program, stationOfNode[node.index] ?? -1);
    return { routine, node, journey, operation: routine.operation ?? "read", work };
  });
}

/** Returns the mean time that these steps use the given resource, excluding downstream calls. */
function workMs(program: Program, station: number): number {
  if (program.op === "work") return program.station === station ? program.demand.meanMs : 0;
  if (program.op === "hold" && program.station === station) {
    const serviceStep = program.body.op === "sequence" ? program.body.steps[0] : program.body;
    return serviceStep?.op === "delay" ? serviceStep.time.meanMs : 0;
  }
  if (program.op === "choice")
    return sumBy(program.options, ({ probability, step }) => probability * workMs(step, station));
  return sumBy(childSteps(program), (step) => workMs(step, station));
}
