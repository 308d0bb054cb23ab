import type { Design, Journey } from "#src/core/design/document.ts";
import { listedCalls, type Route, type RouteCall, withListedCalls, withoutCallMarks } from "#src/core/design/route.ts";
import { checksum } from "#src/core/util/checksum.ts";
import type { Layer } from "./build-nodes.ts";

/** Sorts the fields, because saving a design can reorder them. */
function checksumOf(calls: readonly RouteCall[]): string {
  const explicit = calls.filter(({ joined }) => joined !== true).map(withoutCallMarks);
  return checksum(JSON.stringify(explicit.map((call) => Object.entries(call).sort())));
}

/** Returns the lists of calls that the user set or changed. */
export function userRoute(journey: Journey | undefined): Route {
  return (journey?.route ?? []).filter(({ caller, calls }) => journey?.imported?.[caller] !== checksumOf(calls));
}

export function userRoutedEdgeIds({ journeys }: Design): ReadonlySet<string> {
  return new Set([...journeys.values()].flatMap(userRoute).flatMap(({ calls }) => calls.map(({ edge }) => edge)));
}

/** Puts the user's calls back into a journey that has the source's route, unless the user turns that change on. */
export function mergeRoute(theirs: Journey, { current, rows }: Layer): Journey {
  const { id, name = id, route = [] } = theirs;
  const imported = Object.fromEntries(route.map(({ caller, calls }) => [caller, checksumOf(calls)]));
  const marked = route.length === 0 ? theirs : { ...theirs, imported };
  const own = userRoute(current.journeys.get(id));
  const isConflict = own.some(
    ({ caller, calls }) => Object.hasOwn(imported, caller) && imported[caller] !== checksumOf(calls),
  );
  const row = { id: `conflict:route:${id}`, title: name, reason: "A different route, which replaces your edit" };
  const isReplaced = isConflict && rows.change({ ...row, change: "changed" }, false);
  return own
    .filter(({ caller }) => !isReplaced || listedCalls(theirs, caller) === null)
    .reduce((journey, { caller, calls }) => withListedCalls(journey, caller, calls), marked);
}
