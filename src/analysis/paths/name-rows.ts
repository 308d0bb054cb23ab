import { isIdleJourney } from "#src/analysis/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { parseRowId } from "#src/core/design/ids.ts";
import { journeyName, journeyWording, serviceRequestsName } from "#src/core/design/names.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { splitByService } from "./split-by-service.ts";
import { trafficTableOf } from "./traffic-table.ts";

/** One row of the journey table, or all rows of one service. */
export interface NamedRows {
  readonly name: string;
  readonly ids: readonly string[];
}

/** Returns the rows of each service that a journey branches to. They include whole journeys in that service's line. */
const rowsByServiceOf = memoize((design: Design): ReadonlyMap<string, readonly string[]> => {
  const rows = new Map<string, string[]>();
  for (const id of splitByService(design).journeys.keys()) {
    const { journeyId, serviceId } = parseRowId(id);
    if (serviceId !== null && !isIdleJourney(design, journeyId)) appendTo(rows, serviceId, id);
  }
  if (rows.size === 0) return rows;
  for (const { service, cells } of trafficTableOf(design).flatMap(({ lines }) => lines)) {
    const journeyIds = Object.values(cells).flatMap(({ journey }) => journey?.id ?? []);
    if (service !== null) rows.get(service.id)?.push(...journeyIds.filter((id) => !isIdleJourney(design, id)));
  }
  return rows;
});

/** Words an entry of `nameRows` for a sentence. Its `name` is the one that JSON has. */
export function rowsPhrase(design: Design, { ids }: Pick<NamedRows, "ids">): { name: string; isPlural: boolean } {
  const [first = ""] = ids;
  for (const [serviceId, rows] of rowsByServiceOf(design)) {
    const isWholeService = rows.length === ids.length && rows.includes(first);
    if (isWholeService) return { name: serviceRequestsName(design, serviceId), isPlural: true };
  }
  const { phrase, isPlural } = journeyWording(design, first);
  return { name: phrase, isPlural };
}

/** Names journeys and rows that fare the same, such as in an outage. A service is named once if all its rows do. */
export function nameRows(design: Design, ids: readonly string[]): readonly NamedRows[] {
  const rowsByService = rowsByServiceOf(design);
  const nameOne = (id: string): NamedRows => ({ name: journeyName(design, id), ids: [id] });
  const ofServices = [...rowsByService].flatMap(([serviceId, rows]): readonly NamedRows[] => {
    const included = rows.filter((id) => ids.includes(id));
    if (included.length < rows.length) return included.map(nameOne);
    return [{ name: serviceRequestsName(design, serviceId), ids: rows }];
  });
  const named = new Set(ofServices.flatMap((rows) => rows.ids));
  return [...ids.filter((id) => !named.has(id)).map(nameOne), ...ofServices];
}
