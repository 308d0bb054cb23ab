import { catalog } from "#library/catalog.ts";
import { resolveWithoutRoutes } from "#src/analysis/compile/journey-calls.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { mapRecords, withField } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { followedKeys, type RouteCall, type RouteEntry } from "#src/core/design/route.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { joinConnections, withReplacedTarget } from "./join-connections.ts";
import { type CallList, followedCall, markedEntry, withoutImpliedMarks } from "./route-marks.ts";

/**
 * Derives which calls each journey makes from what the user set. `fitRates` then derives their rates.
 * @param before Only shows which lists and guesses the edit changed.
 */
export function deriveCalls(before: Design, edited: Design): Design {
  const marked = withRouteMarks(before);
  const earlierOf = ({ journey, entry }: CallList): RouteEntry | undefined => {
    const route = marked.journeys.get(journey.id)?.route ?? [];
    return route.find(({ caller, skips }) => caller === entry.caller && skips !== undefined);
  };
  const followed = mapEntries(edited, (list) => {
    const entry = markedEntry(list, earlierOf(list));
    return { ...entry, calls: entry.calls.map((call) => followConnection(list, call)) };
  });
  return mapEntries(updateGuesses(marked, followed), (list) => {
    const joined = { ...list, entry: { ...list.entry, calls: joinConnections(list) } };
    const calls = earlierOf(list) === undefined ? joined.entry.calls : withReplacedTarget(before, joined);
    return withoutImpliedMarks({ ...list, entry: { ...list.entry, calls } });
  });
}

/** Returns a design whose routes spell out their `skips` and `overrides`. It has the same rates. */
const withRouteMarks: (design: Design) => Design = memoize((design: Design) => mapEntries(design, markedEntry));

function followConnection(list: CallList, call: RouteCall): RouteCall {
  if (call.joined === true) return call;
  const followed = followedCall(list.design, list.journey, call.edge);
  const keys = followedKeys.filter((key) => call.overrides?.includes(key) !== true);
  return keys.reduce((current, key) => withField(current, key, followed[key]), call);
}

/** Leaves the routes of an invalid design alone, because its connections are unknown. */
function mapEntries(design: Design, rewrite: (list: CallList) => RouteEntry): Design {
  const hasRoutes = [...design.journeys.values()].some(({ route }) => route !== undefined);
  if (!hasRoutes || resolveWithoutRoutes(design, catalog) === null) return design;
  const journeys = mapRecords(design.journeys, (journey) => {
    const route = journey.route?.map((entry) => rewrite({ design, journey, entry }));
    return sameJson(route, journey.route) ? journey : withField(journey, "route", route);
  });
  return journeys === design.journeys ? design : { ...design, journeys };
}
