import { catalog } from "#library/catalog.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { edgesFrom, kindOfNode } from "#src/core/design/queries.ts";
import type { Recording } from "../recording/recording.ts";
import { designAfter } from "../recording/replay.ts";
import type { InterviewEvent } from "../round/events.ts";
import { probeIdOf } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import { findOffRoute } from "../routes/off-route.ts";

/** A connection that no route uses, and the sets of journeys that it could join. */
export interface RouteQuestion {
  readonly edge: DesignEdge;
  readonly choices: readonly (readonly string[])[];
}

/** The interviewer opens a new subject only once the routes are settled, and an accepted repair needs no route. */
function settlesRoutes(event: InterviewEvent): boolean {
  if (event.type === "asked") return ["gap", "deep-dive", "follow-up"].includes(probeIdOf(event.asked) ?? "");
  return event.type === "curve-ball" || event.type === "recovered";
}

/** Returns the newest unused connection that a solo candidate hasn't accounted for. */
export function findRouteQuestion(
  design: Design,
  { start, events }: Recording,
  round: Round,
  dismissedEdges: readonly string[],
): RouteQuestion | undefined {
  if (round.isLed || round.phase === "ask") return undefined;
  const unused = findOffRoute(design).connections.filter(({ edge }) => !dismissedEdges.includes(edge.id));
  if (unused.length === 0) return undefined;
  const settled = designAfter(start, events.slice(0, events.findLastIndex(settlesRoutes) + 1));
  const isSettled = ({ source, target }: DesignEdge): boolean => connects(settled, source, target);
  const isWrite = (id: string): boolean => design.journeys.get(id)?.operation === "write";
  return unused
    .filter(({ edge }) => !isSettled(edge) && !isStandby(design, edge, round))
    .map(({ edge, choices }) => ({
      edge,
      // Only a write makes a store pass data on.
      choices: roleOf(design, edge.source) === "store" ? choices.filter((ids) => ids.some(isWrite)) : choices,
    }))
    .findLast(({ choices }) => choices.length > 0);
}

const roleOf = (design: Design, id: string): string | undefined => kindOfNode(design, catalog, id)?.role;

const connects = (design: Design, source: string, target: string): boolean =>
  edgesFrom(design, source).some((edge) => edge.target === target);

/** Returns true for a new component beside one that failed. The failure's check reads it as a fallback. */
function isStandby(design: Design, { source, target }: DesignEdge, { curveballs }: Round): boolean {
  const isTwinOf = (failed: string): boolean =>
    connects(design, source, failed) && roleOf(design, failed) === roleOf(design, target);
  return [...curveballs.values()].some(
    ({ curveball, effects }) =>
      curveball.among?.includes(target) === false && effects.some((effect) => isTwinOf(effect.target ?? "")),
  );
}
