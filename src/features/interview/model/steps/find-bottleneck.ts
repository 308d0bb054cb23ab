import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { maxBy, unique } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, callRateOf } from "../evaluation/analyzed-design.ts";
import type { EvaluationRequest } from "../evaluation/evaluate-design.ts";
import { findUnconnectedJourney } from "../evaluation/evaluate-test.ts";
import { isIn } from "../evaluation/node-queries.ts";
import { growthFactor, tieFactor } from "../evaluation/overloaded-nodes.ts";
import { mapJourneys } from "../questions/map-design.ts";
import type { Bottleneck } from "../round/events.ts";

/**
 * Finds the bottleneck at 10× the load. A sketch is sized for that load first. Otherwise, the answer would depend on
 * how instance counts were rounded, not on the design.
 */
export function findBottleneck(request: EvaluationRequest): Bottleneck {
  const { design, spec, question, confirmations } = request;
  const isSketch = question.roles !== undefined;
  const analyzed = analyzeRequest({ design, question, confirmations, spec: isSketch ? withGrowth(spec) : spec });
  const missing = findMissingPaths(analyzed, request);
  if (analyzed === null || missing !== null)
    return { nodes: [], isCertain: false, text: `The bottleneck can't be computed until ${missing}.` };
  const saturated = analyzed.report.breakingLoads.filter(({ load }) => load < (isSketch ? 1 : growthFactor));
  const [first] = saturated;
  if (first === undefined) return findBusiest(analyzed, design, isSketch);
  // In a sketch, every component that can't scale out is a fair answer.
  const tied = saturated.filter(({ load }) => isSketch || load <= first.load * tieFactor);
  const nodes = unique(tied.map(({ node }) => ownerId(node)));
  const names = formatShortList(nodeNames(design, nodes));
  const text = isSketch
    ? `After the rest of the design scales out for 10× the load, ${names} ${nodes.length === 1 ? "is" : "are"} still overloaded.`
    : `${names} ${nodes.length === 1 ? "saturates" : "saturate"} first.`;
  return { nodes, isCertain: true, text };
}

/** Returns a clause that says what the design's paths still need, or null if they're complete. */
export function findMissingPaths(
  analyzed: AnalyzedDesign | null,
  { spec, question, confirmations }: EvaluationRequest,
): string | null {
  if (analyzed === null || findUnconnectedJourney(analyzed) !== null) return "every journey has a route";
  if (question.roles === undefined || confirmations === undefined) return null;
  const isConfirmed = [...spec.journeys.keys()].every((id) => confirmations.journeys.includes(id));
  return isConfirmed ? null : "every journey's route is confirmed";
}

function withGrowth(spec: Design): Design {
  return mapJourneys(spec, (journey) => ({
    ...journey,
    ...(journey.ratePerSecond !== undefined && { ratePerSecond: journey.ratePerSecond * growthFactor }),
    ...(journey.users !== undefined && { users: journey.users * growthFactor }),
  }));
}

/** If nothing saturates, the busiest data store is the hardest component to grow, but other answers are defensible. */
function findBusiest(analyzed: AnalyzedDesign, design: Design, isSketch: boolean): Bottleneck {
  const stores = [...design.nodes.keys()].filter((id) => isIn(design, id, "store"));
  const node = maxBy(stores, (id) => callRateOf(analyzed, id));
  const summary = isSketch
    ? "Every component can handle 10× the load with more instances, so there's no single right answer."
    : "No component saturates at 10× the load, so there's no single right answer.";
  if (node === undefined) return { nodes: [], isCertain: false, text: summary };
  const rate = formatRateOf(callRateOf(analyzed, node) * (isSketch ? 1 : growthFactor));
  return {
    nodes: [node],
    isCertain: false,
    text: `${summary} The busiest data store is ${nodeName(design, node)}, at ${rate}.`,
  };
}
