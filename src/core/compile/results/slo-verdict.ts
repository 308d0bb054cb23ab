import type { Design } from "#src/core/design/document.ts";
import { availabilityTargetOf, budgetOf } from "#src/core/design/slo-targets.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import {
  type FailingTimeout,
  type LimitBasis,
  minStableSeconds,
  passesAsRead,
  type SloResult,
  type Verdict,
} from "#src/core/results/verdict-report.ts";
import { descending } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { findUnread } from "./find-unread.ts";
import { trafficCoverage } from "./traffic-coverage.ts";

/** By convention, a journey fails above this error rate, unless its availability SLO allows more. */
export const maxErrorRate = 0.05;
/** The same limit, including the requests that the user's own rate limiters reject. */
const maxThrottledRate = 0.5;

/** Decides whether a design passes. Other code reads the result from `AnalysisReport.verdict`. */
export function sloVerdict(
  compiled: CompiledDesign,
  { journeys, nodes, cost }: Pick<AnalysisReport, "journeys" | "nodes" | "cost">,
  timeoutOf: (journeyId: string) => FailingTimeout | undefined,
): Verdict {
  const { design } = compiled.resolved;
  const slos = [...journeys.flatMap((journey) => journeySlos(design, journey)), ...budgetSlos(design, cost)];
  const lacksCapacity = nodes.some(isOverloaded);
  const overloaded = lacksCapacity || journeys.some(isStalled);
  const loopEdge = compiled.unboundedLoops[0]?.[0]?.edge.id;
  const collapse = overloaded ? undefined : findCollapse(nodes);
  const worst = findFailing(design, journeys, nodes);
  const failing = lacksCapacity ? undefined : worst;
  const timeout = worst && timeoutOf(worst.journey);
  const messages = findUnprocessed(compiled, nodes);
  const unread = findUnread(design);
  const verdict: Omit<Verdict, "passed"> = {
    ...(unread && { unread }),
    overloaded,
    ...(loopEdge !== undefined && { unboundedLoopEdge: loopEdge }),
    ...(collapse && { collapse }),
    ...(failing && { failing: { ...failing, ...(timeout && { timeout }) } }),
    ...(lacksCapacity && timeout && { overloadTimeout: timeout }),
    ...(messages.length > 0 && { messages }),
    coverage: trafficCoverage(compiled),
    slos,
  };
  return { passed: unread === null && passesAsRead(verdict), ...verdict };
}

/** Ignores rates below 0.01% of a consumer's deliveries. */
function findUnprocessed(
  { model, resolved }: CompiledDesign,
  nodes: AnalysisReport["nodes"],
): NonNullable<Verdict["messages"]> {
  return nodes
    .flatMap(({ id: node, backlog, arrivalsPerSecond }, index) => {
      if (backlog === null) return [];
      const discards = model.calls.some(
        ({ delivery, edge }) => delivery?.discards && resolved.edges[edge]?.target.index === index,
      );
      const outcome = discards ? "lost" : "dead-lettered";
      return [
        { node, outcome: "backlog", perSecond: backlog.growthPerSecond } as const,
        { node, outcome: "lost", perSecond: backlog.droppedPerSecond ?? 0 } as const,
        { node, outcome, perSecond: backlog.deadLettersPerSecond } as const,
      ].filter(({ perSecond }) => perSecond > 1e-4 * arrivalsPerSecond);
    })
    .sort(descending(({ perSecond }) => perSecond));
}

function findFailing(
  design: Design,
  journeys: readonly JourneyReport[],
  nodes: AnalysisReport["nodes"],
): Verdict["failing"] {
  let worst: Verdict["failing"];
  for (const journey of journeys) {
    if (journey.offeredPerSecond === 0 || journey.errorRate === null || journey.saturated) continue;
    const successRate = successRateWithoutOutages(journey);
    const allowed = 1 - (availabilityTargetOf(design, design.journeys.get(journey.id)) ?? 1);
    if (1 - successRate <= Math.max(allowed, worst?.errorRate ?? maxErrorRate)) continue;
    // Requests that an estimated limit rejects may succeed in the real system.
    const knownSuccessRate = successRate / admittedFraction(journey, nodes, "estimate");
    const unthrottledSuccessRate = knownSuccessRate / admittedFraction(journey, nodes, "configured");
    if (1 - knownSuccessRate > maxThrottledRate || 1 - unthrottledSuccessRate > maxErrorRate)
      worst = { journey: journey.id, errorRate: 1 - successRate };
  }
  return worst;
}

/** Returns a lower bound on the fraction of a journey's requests that get past the rate limits with this basis. */
function admittedFraction({ breakdown }: JourneyReport, nodes: AnalysisReport["nodes"], basis: LimitBasis): number {
  return nodes.reduce((fraction, { id, limitBasis, rateLimit }) => {
    if (limitBasis !== basis || rateLimit === null || rateLimit.rejectedPerSecond === 0) return fraction;
    const visits = breakdown.find(({ node }) => node === id)?.visits ?? 0;
    return fraction * (1 - rateLimit.rejectedPerSecond / rateLimit.askedPerSecond) ** Math.ceil(visits * (1 - 1e-9));
  }, 1);
}

function findCollapse(nodes: AnalysisReport["nodes"]): Verdict["collapse"] {
  let first: Verdict["collapse"];
  for (const { id, timeToCollapseSeconds: meanSeconds } of nodes)
    if (meanSeconds != null && meanSeconds < (first?.meanSeconds ?? minStableSeconds))
      first = { node: id, meanSeconds };
  return first;
}

export function journeySlos(
  design: Design,
  report: JourneyOutcome & Pick<JourneyReport, "id" | "targets">,
): readonly SloResult[] {
  const { id: journey, targets, answeredRatio, saturated } = report;
  const errorRate = 1 - successRateWithoutOutages(report);
  const slos = targets.map(
    ({ percentile, ms, actualMs, met, isNotEvaluated }): SloResult => ({
      type: "latency",
      journey,
      percentile,
      target: ms,
      actual: actualMs,
      met,
      ...(isNotEvaluated && { isNotEvaluated }),
      ...(actualMs === null && !met && !isNotEvaluated && !saturated && { errorRate }),
    }),
  );
  const target = availabilityTargetOf(design, design.journeys.get(journey));
  if (target === undefined) return slos;
  return [
    ...slos,
    { type: "availability", journey, target, actual: answeredRatio, met: steadySuccessRatio(report) >= target },
  ];
}

type JourneyOutcome = Pick<JourneyReport, "offeredPerSecond" | "answeredRatio" | "availability" | "saturated">;

/** Whether the journey has traffic, but all of its requests fail or some of them queue without bound. */
export function isStalled({ offeredPerSecond, answeredRatio, saturated }: JourneyOutcome): boolean {
  return offeredPerSecond > 0 && (saturated || !(answeredRatio > 0));
}

/** Returns `answeredRatio` for decisions, not display: 0 if a queue grows without bound, even on a rare path. */
export function steadySuccessRatio(journey: JourneyOutcome): number {
  return isStalled(journey) ? 0 : journey.answeredRatio;
}

export function successRateWithoutOutages({ answeredRatio, availability }: JourneyOutcome): number {
  return answeredRatio > 0 ? answeredRatio / availability : 0;
}

export function isEvaluated(slo: SloResult): boolean {
  return slo.type !== "latency" || slo.isNotEvaluated !== true;
}

function budgetSlos(
  design: Design,
  { monthlyTotal: actual, digits, isLowerBound }: AnalysisReport["cost"],
): readonly SloResult[] {
  const target = budgetOf(design);
  return target === null || actual === null
    ? []
    : [{ type: "budget", target, actual, digits, ...(isLowerBound && { isLowerBound }), met: actual <= target }];
}
