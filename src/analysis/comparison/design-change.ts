import type { Table } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/** An item exists only in the later design ("new"), only in the earlier one ("gone"), or differs ("changed"). */
export type ChangeType = "new" | "gone" | "changed";

/** One difference between two designs. Changes with the same description are merged into one line. */
export interface DesignChange {
  readonly changeType: ChangeType;
  readonly subject: string;
  /**
   * The description, such as "1 → 2 instances". If `isSentence` is set, it follows the item's name: "calls PostgreSQL".
   */
  readonly description: string;
  readonly isSentence?: boolean;
  /** Puts the description in parentheses. */
  readonly isAside?: boolean;
  /** Prevents merging with other changes that have the same description. */
  readonly isStandalone?: boolean;
  /** The IDs of the affected components, connections, and notes. */
  readonly elementIds: readonly string[];
  /** Replaces the description on the canvas, where only a few characters fit. */
  readonly markerText?: string;
  /** Suppresses the change marker on the canvas. */
  readonly isUnmarked?: boolean;
}

/** One line of the change list, such as "PostgreSQL: 1 → 2 instances". */
export interface ChangeLine {
  readonly changeType: ChangeType;
  readonly text: string;
  readonly elementIds: readonly string[];
}

export function toChangeLines(changes: readonly DesignChange[]): readonly ChangeLine[] {
  const groups = Map.groupBy(changes, ({ changeType, description, subject, isSentence = false, isStandalone }) =>
    JSON.stringify([changeType, description, isSentence, isStandalone ? subject : null]),
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const elementIds = group.flatMap((change) => change.elementIds);
    return [
      {
        changeType: first.changeType,
        text: formatChange(first, unique(group.map(({ subject }) => subject))),
        elementIds,
      },
    ];
  });
}

function formatChange({ description, isSentence, isAside }: DesignChange, subjects: readonly string[]): string {
  const names = summarizeNames(subjects);
  if (description === "") return names;
  if (isAside) return `${names} (${description})`;
  if (!isSentence) return `${names}: ${description}`;
  return subjects.length === 1 ? `${names} ${description}` : `Each of ${names} ${description}`;
}

/** Returns the phrases of the fields that differ between two versions of a record. */
export function describeChangedFields<Item extends object>(
  previous: Item,
  current: Item,
  phrases: { readonly [Key in keyof Item]?: string },
): readonly string[] {
  return (Object.keys(phrases) as (keyof Item)[]).flatMap((key) =>
    sameJson(previous[key], current[key]) ? [] : (phrases[key] ?? []),
  );
}

export function recordsOnlyIn<Item>(table: Table<Item>, other: Table<unknown>): readonly Item[] {
  return [...table].flatMap(([id, item]) => (other.has(id) ? [] : [item]));
}

/** Returns one change for each record whose two versions `describe` finds differences between. */
export function findEditedRecords<Item>(
  before: Table<Item>,
  after: Table<Item>,
  describe: (previous: Item, current: Item) => readonly string[],
  identify: (current: Item, previous: Item) => Pick<DesignChange, "subject" | "elementIds" | "markerText">,
): readonly DesignChange[] {
  return [...after].flatMap(([id, current]) => {
    const previous = before.get(id) ?? current;
    const description = previous === current ? "" : describe(previous, current).join(", ");
    return description === "" ? [] : { changeType: "changed", description, ...identify(current, previous) };
  });
}
