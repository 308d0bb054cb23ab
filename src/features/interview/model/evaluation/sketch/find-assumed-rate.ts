import { hasPurpose } from "#src/analysis/inference/names/role-hints.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import type { AnalyzedDesign, SketchFacts } from "../analyzed-design.ts";
import type { CheckResult } from "../evaluate-test.ts";
import { isIn, nodesOf } from "../node-queries.ts";

/**
 * Returns an undecided result if every overload comes from assuming that each write makes a side call. That's a call to
 * a store that has its own purpose and fills no role, by a request that also puts its data somewhere else.
 */
export function findAssumedRate(
  { report }: AnalyzedDesign,
  { drawn, reading, confirmations }: SketchFacts,
): CheckResult | null {
  const overloaded = report.nodes.filter(isOverloaded).map(({ id }) => ownerId(id));
  const isSideCall = ({ id, target, settings }: DesignEdge): boolean =>
    typeof settings?.["calls"] !== "number" &&
    !confirmations?.rates?.some(({ edge }) => edge === id) &&
    !reading.roles.some(({ nodes }) => nodes.includes(target)) &&
    reading.paths.some(
      ({ journey, nodes, edges }) =>
        drawn.journeys.get(journey)?.operation === "write" &&
        edges.includes(id) &&
        nodes.some((node) => !overloaded.includes(node) && isIn(drawn, node, "store", "broker")),
    );
  const calls = nodesOf(drawn, overloaded).map(
    (node) => isIn(drawn, node.id, "store") && hasPurpose(drawn, node) && edgesTo(drawn, node.id).find(isSideCall),
  );
  const [call] = calls;
  if (!call || !calls.every(Boolean)) return null;
  return {
    holds: null,
    at: [call.source, call.target],
    found: `This depends on how often ${nodeName(drawn, call.source)} calls ${nodeName(drawn, call.target)}`,
    unclear: { edge: call.id },
  };
}
