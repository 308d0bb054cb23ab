import { unique } from "#src/core/util/collections.ts";
import type { Design, DesignEdge } from "../document.ts";
import { callsFrom } from "../queries.ts";
import { applyEach, recordPath, reject, rejectUnknownId } from "./command-result.ts";
import { edgeCommand } from "./edit-record.ts";
import { setEdgeSetting } from "./setting-commands.ts";

/**
 * Returns a call's `order`, which defaults to its index among the source's calls. Calls with the same order run in
 * parallel.
 */
export function callOrderOf(design: Design, edge: DesignEdge): number {
  const explicitOrder = edge.settings?.["order"];
  return typeof explicitOrder === "number"
    ? explicitOrder
    : callsFrom(design, edge.source).findIndex(({ id }) => id === edge.id);
}

/** Makes a call run in parallel with another call from the same source. */
export const makeCallsParallel = edgeCommand<{ readonly with: string }>((design, edge, { with: other }) => {
  const otherEdge = design.edges.get(other);
  if (otherEdge === undefined) return rejectUnknownId("edges", other);
  if (edge.source !== otherEdge.source || edge.drawnOnly === true || otherEdge.drawnOnly === true) {
    const message = "Only calls from the same component can run in parallel.";
    return reject({
      code: "not-allowed",
      path: recordPath(design, "edges", edge.id),
      message,
      expected: "two calls from the same component",
    });
  }
  const order = { key: "order", value: callOrderOf(design, otherEdge) };
  const first = setEdgeSetting(design, { id: other, ...order });
  return first.ok ? setEdgeSetting(first.value, { id: edge.id, ...order }) : first;
});

/** Removes a call from its parallel group and runs it after that group. */
export const makeCallSequential = edgeCommand((design, edge) => {
  const currentOrder = callOrderOf(design, edge);
  const calls = callsFrom(design, edge.source);
  const orders = unique(calls.map((call) => callOrderOf(design, call))).sort((first, second) => first - second);
  return applyEach(design, calls, (changed, call) => {
    const order = callOrderOf(design, call);
    const value = orders.indexOf(order) + (order > currentOrder || call === edge ? 1 : 0);
    return setEdgeSetting(changed, { id: call.id, key: "order", value });
  });
});
