import type { Design } from "../document.ts";
import { limits } from "../limits.ts";
import { namesIn, nodeName, unusedName } from "../names.ts";
import { mapRecords } from "./command-result.ts";

const defaultEnding = /: (?:reads|writes)(?: \d{1,3})?$/;

/** Makes a default name such as "Users: reads" follow its client's, so that it doesn't keep the former one. */
export function renameDefaultJourneys(before: Design, after: Design): Design {
  const journeys = mapRecords(after.journeys, (journey) => {
    const { name = "", source } = journey;
    const ending = defaultEnding.exec(name)?.[0];
    const former = nodeName(before, source);
    const current = nodeName(after, source);
    if (ending === undefined || former === current || name !== former + ending) return journey;
    const renamed = current.slice(0, limits.labelLength - 16) + ending;
    return { ...journey, name: unusedName(renamed, namesIn(after.journeys)) };
  });
  return journeys === after.journeys ? after : { ...after, journeys };
}
