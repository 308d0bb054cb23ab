import { instancesOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { LoadsReport } from "#src/core/results/loads-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { isAutoSized } from "../auto-size.ts";
import { nodeDemands } from "./node-demands.ts";
import { nodeStates } from "./node-states.ts";
import { assumedMachineId } from "./resource-reports.ts";
import type { SolvedDesign } from "./solved-design.ts";

/** Reports each node's demand and state. This requires no latency percentiles. */
export function loadReports(solved: SolvedDesign): LoadsReport {
  const { compiled, demand } = solved;
  const demands = nodeDemands(compiled, demand);
  const states = nodeStates(solved, demands);
  return {
    load: demand.load,
    parts: compiled.resolved.nodes.map((node) => ({
      id: node.node.id,
      ...required(demands[node.index], "node"),
      ...required(states[node.index], "node"),
      ...definedFields({ assumedMachine: assumedMachineId(node) }),
      ...(isAutoSized(node.node, node.kind) && { instances: instancesOf(node), autoSized: true as const }),
    })),
  };
}
