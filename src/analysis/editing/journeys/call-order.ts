import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { makeCallSequential, makeCallsParallel } from "#src/core/design/commands/parallel-calls.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { joinsPrevious, listedCalls, type RouteCall } from "#src/core/design/route.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { listCalls } from "./call-commands.ts";
import { rejectRouteEdit } from "./finish-route-edit.ts";
import { keepConditions } from "./keep-conditions.ts";

/** Numbers a caller's connections as its journeys call them. It's empty unless one numbering is true of all of them. */
export function sharedCallNumbers(design: Design, callerId: string): ReadonlyMap<string, number> {
  const lists = [...design.journeys.keys()]
    .filter((id) => reachedBy(design, id).has(callerId))
    .map((id) => {
      let number = 0;
      return journeyCallsOf(design, catalog, id, callerId).map(({ edge }, index, calls) => {
        if (!joinsPrevious(calls, index)) number += 1;
        return [edge, number] as const;
      });
    });
  const numbers = new Map(maxBy(lists, ({ length }) => length));
  const agrees = (list: (typeof lists)[number]): boolean =>
    list.every(([edge, number], index) => {
      const [previousEdge, previous] = list[index - 1] ?? ["", 0];
      return Math.sign((numbers.get(edge) ?? Number.NaN) - (numbers.get(previousEdge) ?? 0)) === number - previous;
    });
  return lists.every(agrees) ? numbers : new Map();
}

/** Runs a connection in parallel with another, or after its group if `with` is null, in its settings and all routes. */
export const setEdgeParallel: Command<{ readonly id: string; readonly with: string | null }> = (design, args) => {
  const { id, with: otherId } = args;
  const callerId = design.edges.get(id)?.source ?? "";
  let outcome =
    otherId === null ? makeCallSequential(design, { id }) : makeCallsParallel(design, { id, with: otherId });
  for (const [journeyId, journey] of design.journeys) {
    if (!outcome.ok || listedCalls(journey, callerId) === null) continue;
    const calls = keepConditions(design, { journeyId, callerId }, (list) => regroup(list, id, otherId));
    if (typeof calls === "string") return rejectRouteEdit(design, journeyId, calls);
    outcome = listCalls(outcome.value, { journeyId, callerId }, () => calls);
  }
  return outcome;
};

function regroup(calls: readonly RouteCall[], id: string, otherId: string | null): readonly RouteCall[] {
  const call = calls.find(({ edge }) => edge === id);
  const rest = calls.filter((other) => other !== call);
  const anchor = rest.findLast(({ edge, parallel }) =>
    otherId === null ? parallel !== undefined && parallel === call?.parallel : edge === otherId,
  );
  if (call === undefined || anchor === undefined) return calls;
  // `listCalls` renumbers the groups, and no stored group is 0.
  const { parallel = 0 } = anchor;
  const moved = otherId === null ? omit(call, "parallel") : { ...call, parallel };
  return rest.flatMap((other) => (other === anchor ? [{ ...anchor, parallel }, moved] : other));
}
