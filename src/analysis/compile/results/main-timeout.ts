import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { FailingTimeout } from "#src/core/results/verdict-report.ts";
import { maxBy, minBy, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { required } from "#src/core/util/required.ts";
import type { ResolvedDesign } from "../resolve/resolved-design.ts";
import type { SolvedDesign } from "./solved-design.ts";

/**
 * Returns the timeout that fails the most requests of a journey, unless most of its failures have another cause.
 * @param overloaded limits the result to the shortest timeout that expires while waiting for this node
 */
export function mainTimeout(
  { compiled, solution }: SolvedDesign,
  journeyId: string,
  overloaded?: string,
): FailingTimeout | undefined {
  const { model, resolved, callsOfEdge } = compiled;
  const index = model.journeyIds.indexOf(journeyId);
  const journey = solution.journeys[index];
  if (!journey?.outcome) return undefined;

  const timeoutRateOf = (call: number, timeoutMs: number): number => {
    const { routine = -1, networkMs = 0, proxy } = model.calls[call] ?? {};
    const { attemptsPerSecond = 0, failedPerSecond = 0 } = solution.calls[call] ?? {};
    if (model.routines[routine]?.journey !== index || failedPerSecond === 0) return 0;
    const { distribution, successRatio, failureRatio, backloggedRatio } = required(
      solution.routines[routine],
      "routine",
    );
    // Behind a growing backlog, every visit is late.
    const stuckRatio = 1 - successRatio - failureRatio + backloggedRatio;
    const lateFraction =
      proxy?.timeoutRatio ??
      (distribution === null
        ? stuckRatio
        : successRatio * tailProbability(distribution, Math.max(0, timeoutMs - networkMs)));
    return Math.min(failedPerSecond, attemptsPerSecond * lateFraction);
  };

  const syncNodes = journey.flow.positions;
  const timeouts = resolved.edges.flatMap(({ index: edge, source, target, optional, timeoutMs: ms }) => {
    if (ms === null || optional || !syncNodes.has(source.index)) return [];
    const perSecond = sumBy(callsOfEdge[edge] ?? [], (call) => timeoutRateOf(call, ms));
    const [caller = "", callee = ""] = [model.nodeIds[source.index], model.nodeIds[target.index]];
    return { timeout: { caller, callee, ms }, perSecond };
  });
  const totalPerSecond = sumBy(timeouts, ({ perSecond }) => perSecond);
  if (totalPerSecond <= journey.outcome.failedPerSecond / 2) return undefined;
  if (overloaded === undefined) return maxBy(timeouts, ({ perSecond }) => perSecond)?.timeout;
  const waiting = syncCallersOf(resolved, overloaded);
  const expired = timeouts.filter(({ timeout, perSecond }) => perSecond > 0 && waiting.has(timeout.callee));
  return minBy(expired, ({ timeout }) => timeout.ms)?.timeout;
}

/** Returns the IDs of a node and of all that wait for it. */
function syncCallersOf({ edges }: ResolvedDesign, id: string): ReadonlySet<string> {
  const syncEdges = edges.filter(({ mode }) => mode === "synchronous");
  const edgesTo = Map.groupBy(syncEdges, ({ target }) => target.node.id);
  return reachableFrom([id], (callee) => edgesTo.get(callee)?.map(({ source }) => source.node.id));
}
