import { listCalls } from "#src/analysis/editing/journeys/call-commands.ts";
import { finishRouteEdit, rejectRouteEdit } from "#src/analysis/editing/journeys/finish-route-edit.ts";
import { handledByOf } from "#src/analysis/paths/handled-by.ts";
import { passThroughPath } from "#src/analysis/paths/pass-through-path.ts";
import { routeThrough } from "#src/analysis/paths/route-through.ts";
import { applyEach, type CommandResult, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { journeyWithVerb, nodeName } from "#src/core/design/names.ts";
import { succeed } from "#src/core/util/result.ts";

/** Sends all of a journey's requests to one service. Null confirms the current guess. */
export const setHandledBy: Command<{ readonly journeyId: string; readonly handlerId: string | null }> = (
  design,
  args,
) => {
  const { journeyId, handlerId: toId } = args;
  const fromId = design.journeys.get(journeyId)?.source;
  if (fromId === undefined) return rejectUnknownId("journeys", journeyId);
  if (toId !== null && passThroughPath(design, fromId, toId) === null) {
    const message = `${nodeName(design, fromId)} has no path to ${nodeName(design, toId)}. Connect them first.`;
    return rejectRouteEdit(design, journeyId, message);
  }
  if (toId !== null && handledByOf(design, journeyId)?.isPerCall) {
    const message = `${journeyWithVerb(design, journeyId, "makes", "make")} several calls. Trace the path to change them.`;
    return rejectRouteEdit(design, journeyId, message);
  }
  const routed =
    toId === null ? succeed(design) : routeThrough(design, { journeyId, fromId, toId, includesStart: true });
  if (!routed.ok) return routed;
  const guessedIds = handledByOf(routed.value, journeyId)?.guessedCallerIds ?? [];
  return finishRouteEdit(design, journeyId, listAsIs(routed.value, journeyId, guessedIds));
};

/** Stores the calls that a journey already makes at these callers. */
export function listAsIs(design: Design, journeyId: string, callerIds: readonly string[]): CommandResult {
  return applyEach(design, callerIds, (changed, callerId) =>
    listCalls(changed, { journeyId, callerId }, (calls) => calls),
  );
}
