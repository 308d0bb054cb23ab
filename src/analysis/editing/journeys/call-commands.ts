import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { type CommandResult, omit, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { isCacheCondition, kindOfNode } from "#src/core/design/queries.ts";
import { joinsPrevious, type RouteCall, type RouteEntry } from "#src/core/design/route.ts";
import { excluding } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { finishRouteEdit } from "./finish-route-edit.ts";

interface Caller {
  readonly journeyId: string;
  readonly callerId: string;
}

type Calls = readonly RouteCall[];

/** Lists a caller's changed calls. It renumbers parallel groups, and drops conditions on a cache that was removed. */
export function listCalls(
  design: Design,
  { journeyId, callerId, skips }: Caller & Pick<RouteEntry, "skips">,
  change: (calls: Calls) => Calls,
): CommandResult {
  const before = journeyCallsOf(design, catalog, journeyId, callerId);
  const changed = change(before);
  const cacheIds = (list: Calls): readonly string[] =>
    [callerId, ...list.map(({ edge }) => design.edges.get(edge)?.target ?? "")].filter(
      (id) => kindOfNode(design, catalog, id)?.role === "cache",
    );
  const remaining = cacheIds(changed);
  const removed = excluding(cacheIds(before), remaining);
  const lostCache = ({ condition, of }: RouteCall): boolean =>
    isCacheCondition(condition) &&
    (of === undefined ? removed.length > 0 && remaining.length === 0 : removed.includes(of));
  let group = 0;
  const calls = changed.map((original, index) => {
    const call = lostCache(original) ? omit(omit(original, "of"), "condition") : original;
    if (joinsPrevious(changed, index)) return { ...call, parallel: group };
    return joinsPrevious(changed, index + 1) ? { ...call, parallel: ++group } : omit(call, "parallel");
  });
  return setRouteCalls(design, { journeyId, callerId, calls, skips });
}

/** Adds a connection that only routes use. */
export function connect(design: Design, { callerId }: Caller, source: string, target: string): CommandResult {
  // A balancer would otherwise take a different service for a copy of its other targets.
  const isSeparate = source !== callerId && kindOfNode(design, catalog, source)?.balancesTargets === true;
  const settings = { calls: {}, ...(isSeparate && { targetGroup: target }) };
  return addEdge(design, {
    edge: { id: nextId(design, `${source}-to-${target}`), source, target, settings, guessed: {} },
  });
}

/** Makes a journey follow the connections' settings and guesses again. */
export const resetRoute: Command<{ readonly journeyId: string }> = (design, { journeyId }) => {
  const journey = design.journeys.get(journeyId);
  if (journey === undefined) return rejectUnknownId("journeys", journeyId);
  return finishRouteEdit(design, journeyId, succeed(withRecord(design, "journeys", omit(journey, "route"))));
};
