import type { ImportRows } from "../import-rows.ts";
import { type ImportedGraph, isMeasuredGraph } from "../imported-graph.ts";
import { settleDecoration } from "../original/settle-decoration.ts";
import { FlowGraph, type FlowNode } from "./flow-graph.ts";
import { inferCalls, reverseReads } from "./infer-calls.ts";
import { discardWordTypes, findApplication, guessMissingTypes } from "./infer-types.ts";
import { setAsideSupport } from "./set-aside-support.ts";

/**
 * Makes the guesses that a reader's facts leave open, in the same way for every format.
 * @param rows lists the guessed plain shapes, which the user can turn back into components
 */
export function inferFlow(graph: ImportedGraph, rows?: ImportRows): ImportedGraph {
  // Traces list every call.
  if (isMeasuredGraph(graph)) return graph;
  const flow = new FlowGraph(settleDecoration(graph));
  // A sequence diagram also does, but it can show a consumer polling its broker.
  if (graph.sequence === undefined) guessStructure(flow, rows);
  else inferCalls(flow);
  return settleDecoration({
    ...graph,
    components: [...flow.nodes.values()].map(({ component }) => component),
    connections: flow.calls.flatMap(({ connection, isRemoved }) => (isRemoved ? [] : connection)),
  });
}

function guessStructure(flow: FlowGraph, rows: ImportRows | undefined): void {
  // A gateway's or frontend's type depends on the calls that are guessed for it.
  const isFront = ({ kind }: FlowNode): boolean => kind === "api-gateway" || kind === "web-server";
  discardWordTypes(flow.active.filter((node) => !isFront(node)));
  setAsideSupport(flow, rows);
  guessMissingTypes(flow);
  if (!flow.source.isExport) reverseReads(flow);
  inferCalls(flow);
  discardWordTypes(flow.active.filter(isFront));
  findApplication(flow);
}
