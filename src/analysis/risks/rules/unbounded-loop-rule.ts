import { fails, minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { allRequestsOf, edgeFix } from "#src/core/component-api/rules/rule-helpers.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

/** Each loop iteration makes at least as many calls as the previous one, and no connection ends the loop. */
export const unboundedLoopRule: StructuralRule = {
  id: "structure.unbounded-loop",
  category: "loop",
  harm: "failing",
  waitsForReview: false,
  source: "Jackson 1957, Operations Research 5(4): every request must eventually leave an open network.",
  check: ({ analysis, design, report, nameOf }) =>
    analysis.compiled.unboundedLoops.flatMap((closing) => {
      const [first] = closing;
      if (first === undefined) return [];
      const [source, target] = [first.source.node.id, first.target.node.id];
      const connection = `${nameOf(source)} → ${nameOf(target)}`;
      const others = closing.length - 1;
      const edges = closing.map(({ edge }) => edge.id);
      const callsPerSecond = sumBy(edges, (id) => itemById(report.edges, id)?.callsPerSecond ?? 0);
      const visits = itemById(design.nodes, target)?.visits ?? [];
      const connectionNames =
        others === 0 ? connection : `${connection} and ${others} more ${others === 1 ? "connection" : "connections"}`;
      return [
        {
          nodes: [source, target],
          edges,
          // Any traffic that enters the loop eventually uses all of its capacity.
          budgetImpact: fails(minutesPerAverageYear, allRequestsOf(visits.map(({ journey }) => journey))),
          title: `${connection} creates an infinite loop`,
          evidence: { closingConnections: closing.length, callsPerSecond },
          impact: `Each iteration causes at least as many calls as the previous one, so load grows without bound. The metrics count only one iteration, in which ${formatRateOf(callsPerSecond, "calls")} loop back through ${connectionNames}.`,
          detection: `Traffic to ${nameOf(target)} keeps growing while client traffic is flat.`,
          response: `Pause the calls from ${nameOf(source)} to ${nameOf(target)}.`,
          prevention:
            "Skip work that's already done, or limit the number of hops. If the connection only shows a response, select Display only.",
          fix: edgeFix(`End the loop at ${connectionNames}`, edges, { endsLoop: true }),
        },
      ];
    }),
};
