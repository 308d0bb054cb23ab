import { formatCount } from "#src/core/util/format.ts";

/** Starts the name of a view of the components that a scenario changes. */
export const callersPrefix = "Callers of ";

/** Names a view after components: "API", "API and Redis", or "API and 4 more". */
export function viewNameFor(names: readonly string[]): string {
  const name = names.length > 2 ? `${names[0]} and ${formatCount(names.length - 1)} more` : names.join(" and ");
  return name || "View";
}

/** The components that a generated name lists, and the text around them. */
export interface ListedNames {
  readonly prefix: string;
  readonly names: readonly string[];
  /** Such as " and 4 more". */
  readonly rest: string;
}

const endings = /^(?<rest> and [\d,]+ more)?(?: \d{1,3})?$/;

/** Reads a name from `viewNameFor` that starts with one of `known`. Returns null for any other name. */
export function parseViewName(name: string, known: readonly string[]): ListedNames | null {
  const prefix = name.startsWith(callersPrefix) ? callersPrefix : "";
  const list = name.slice(prefix.length);
  // In "API 2", the number belongs to a component if one has that name.
  const longestFirst = known.toSorted((a, b) => b.length - a.length);
  for (const first of longestFirst.filter((each) => list.startsWith(each))) {
    const seconds = longestFirst.filter((each) => list.startsWith(`${first} and ${each}`));
    for (const names of [...seconds.map((second) => [first, second]), [first]]) {
      const ending = endings.exec(list.slice(names.join(" and ").length));
      if (ending !== null) return { prefix, names, rest: ending.groups?.["rest"] ?? "" };
    }
  }
  return null;
}
