import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { FailingTimeout } from "#src/core/results/verdict-report.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { SolvedDesign } from "./solved-design.ts";

/** Returns the timeout that fails the most requests of a journey, unless most of its failures have another cause. */
export function mainTimeout({ compiled, solution }: SolvedDesign, journeyId: string): FailingTimeout | undefined {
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
  return timeouts.sort(descending(({ perSecond }) => perSecond))[0]?.timeout;
}
