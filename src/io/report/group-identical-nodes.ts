import { sumBy } from "#src/core/util/collections.ts";
import { familyName, groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";

/** Components with identical metrics, merged into one table row such as "4 × Links". */
interface NodeGroup<Row> {
  readonly name: string;
  readonly count: number;
  readonly row: Row;
  readonly all: readonly Row[];
}

export function groupIdenticalNodes<Row extends { readonly id: string; readonly name: string }>(
  rows: readonly Row[],
): readonly NodeGroup<Row>[] {
  return groupSimilarRows(rows, ["id", "name"]).map(({ row, all }) => ({
    name: formatNameList(all.map(({ name }) => name)),
    count: all.length,
    row,
    all,
  }));
}

/**
 * Formats a list of names, merging numbered siblings: "DNS, 4 × Links, and Cache". If there are more than `maxEntries`,
 * the rest become "N others".
 */
export function formatNameList(names: readonly string[], maxEntries = 4): string {
  const families = groupSimilarRows(
    names.map((name) => ({ name, family: familyName(name) })),
    ["name"],
  );
  const entries = families.map(({ row, all }) => (all.length === 1 ? row.name : `${all.length} × ${row.family}`));
  if (entries.length <= maxEntries) return joinWithAnd(entries);
  const remainingCount = sumBy(families.slice(maxEntries - 1), ({ all }) => all.length);
  return joinWithAnd([...entries.slice(0, maxEntries - 1), `${remainingCount} others`]);
}
