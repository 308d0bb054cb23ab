import { catalog } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { handledByOf } from "#src/analysis/paths/handled-by.ts";
import { type CommandResult, recordPath, reject } from "#src/core/design/commands/command-result.ts";
import { setRouteCalls } from "#src/core/design/commands/route-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { withoutUnusedPaths } from "./route-paths.ts";

export function rejectRouteEdit(design: Design, journeyId: string, message: string): CommandResult {
  const path = [...recordPath(design, "journeys", journeyId), "route"];
  return reject({ code: "not-allowed", path, message, expected: "a valid route" });
}

/** Reruns inference after an edit of one journey's route, and rejects the edit if it makes the design invalid. */
export function finishRouteEdit(before: Design, journeyId: string, edited: CommandResult): CommandResult {
  if (!edited.ok) return edited;
  const after = keepOtherJourneys(before, journeyId, withoutUnusedPaths(edited.value, journeyId));
  const compiled = compileDesign(after, catalog);
  const loops = compiled.ok ? (compiled.value.unboundedLoops ?? []).flat() : [];
  if (compiled.ok && loops.length === 0) return succeed(after);
  // A design that already has an error must stay editable.
  const previous = compileDesign(before, catalog);
  if (!previous.ok) return succeed(after);
  if (!compiled.ok && compiled.problem[0] !== undefined) return fail(compiled.problem[0]);
  const known = new Set(previous.value.unboundedLoops?.flat().map(({ edge }) => edge.id));
  const closing = loops.find(({ edge }) => !known.has(edge.id))?.edge;
  if (closing === undefined) return succeed(after);
  const [source, target] = [nodeName(after, closing.source), nodeName(after, closing.target)];
  const message = `${journeyName(after, journeyId)} would never end, because ${source} would call back to ${target}. Remove another call in the loop first.`;
  return rejectRouteEdit(before, journeyId, message);
}

/**
 * Lists the calls of other journeys that inference would now guess differently. A guess of the handling service may
 * change, because listing it would present it as a fact.
 */
function keepOtherJourneys(before: Design, editedId: string, edited: Design): Design {
  const inferred = updateGuesses(before, edited);
  if ([...inferred.edges.values()].every((edge) => edge === edited.edges.get(edge.id))) return inferred;
  // If the only writes now bypass a router, its reads must not take over their targets.
  const visited = reachedBy(inferred, editedId);
  const bypassed = [...before.edges.values()]
    .filter(({ id, guessed }) => guessed?.["condition"] && !inferred.edges.get(id)?.guessed?.["condition"])
    .flatMap(({ source }) => (visited.has(source) ? [] : source));
  for (const { id: journeyId, route = [] } of inferred.journeys.values()) {
    if (journeyId === editedId || !before.journeys.has(journeyId)) continue;
    const guessing = handledByOf(before, journeyId)?.guessedCallerIds.filter((id) => !bypassed.includes(id)) ?? [];
    const skipped = [...guessing, ...route.map(({ caller }) => caller)];
    const reached = reachedBy(inferred, journeyId);
    for (const callerId of reachedBy(before, journeyId)) {
      if (!reached.has(callerId) || skipped.includes(callerId)) continue;
      const calls = journeyCallsOf(before, catalog, journeyId, callerId);
      if (sameJson(calls, journeyCallsOf(inferred, catalog, journeyId, callerId))) continue;
      const listed = setRouteCalls(edited, { journeyId, callerId, calls });
      if (listed.ok) return keepOtherJourneys(before, editedId, listed.value);
    }
  }
  return inferred;
}
