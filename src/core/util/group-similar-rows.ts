import { roundToDigits } from "./numbers.ts";

/** Rows that differ only in the component they describe. `row` is the first one in report order. */
interface SimilarRowGroup<Row> {
  readonly row: Row;
  readonly all: readonly Row[];
}

/** Metrics that match to this many significant digits count as equal. */
const digits = 4;

/**
 * Groups rows whose metrics match to four digits, so that 16 identical shards appear as one row.
 * @param ignoredFields the identifying fields, which aren't compared
 */
export function groupSimilarRows<Row extends object>(
  rows: readonly Row[],
  ignoredFields: readonly (keyof Row & string)[],
): readonly SimilarRowGroup<Row>[] {
  const groups = Map.groupBy(rows, (row) =>
    JSON.stringify(row, (name, value: unknown) =>
      (ignoredFields as readonly string[]).includes(name)
        ? undefined
        : typeof value === "number"
          ? roundToDigits(value, digits)
          : value,
    ),
  );
  return [...groups.values()].flatMap((all) => (all[0] === undefined ? [] : [{ row: all[0], all }]));
}

/** Returns "Shard 1", "Shard 1 and Shard 2", or "Shard 1 and 3 others". */
export function summarizeNames(names: readonly string[]): string {
  const [first = "", second] = names;
  if (names.length > 2) return `${first} and ${names.length - 1} others`;
  return second === undefined ? first : `${first} and ${second}`;
}

/** Removes the suffix that numbers sibling components: "Links 2 of 4", "Web server B". */
export const familyName = (name: string): string => name.replace(/[\s#_-]+(?:\d+(?: of \d+)?|[A-Z])$/, "");
