import { nameOf } from "../resolve/display-names.ts";
import type { GapCheck } from "./model-gap.ts";

/** Error of a queueing delay that's computed from two moments of a skewed service time. */
const WAIT_ERROR = 0.3;

/** Finds queues whose delay matters and depends on a service time shape or on pacing that their formula can't use. */
export const serviceShapeGaps: GapCheck = ({ compiled: { model, resolved }, prepared, solution }) => {
  const hasUsers = model.journeys.some(({ closed }) => closed !== null);
  return solution.stations.flatMap(({ formula, meanWaitMs, meanServiceMs }, index) => {
    const station = model.stations[index];
    const node = resolved.nodes[station?.node ?? -1];
    if (node === undefined || meanWaitMs === null || prepared.stations[index] === undefined) return [];
    const error = (WAIT_ERROR * meanWaitMs) / (meanWaitMs + meanServiceMs);
    if (hasUsers && station?.isPacer === true)
      return [{ reason: `${nameOf(node)} delays a fixed number of users`, node: node.index, error }];
    if (!(hasUsers ? prepared.stations[index].hasShape : formula.ignoresShape)) return [];
    const reason = `the queue at ${nameOf(node)} depends on the shape of its service time distribution`;
    return [{ reason, node: node.index, error }];
  });
};
