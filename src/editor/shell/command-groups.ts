import type { ComponentEntry } from "#src/core/component-api/component-search.ts";
import { matchesAllTerms, normalizeForSearch, rankMatch } from "#src/core/util/search-match.ts";
import type { ActionGroup } from "#src/editor/session/actions.ts";
import type { PaletteCommand, PaletteGroup } from "#src/editor/widgets/command-palette.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { matchActions, type SynonymTables } from "./match-actions.ts";

export const groupTitles: readonly (readonly [ActionGroup, string])[] = [
  ["sequence", "Sequence"],
  ["edit", "Edit"],
  ["arrange", "Arrange"],
  ["tools", "Tools"],
  ["view", "View"],
  ["panes", "Panes"],
  ["design", "Design"],
  ["help", "Help"],
];

export interface CommandSources {
  readonly actions: readonly (PaletteCommand & { readonly group: ActionGroup })[];
  readonly synonyms: SynonymTables;
  /** Commands that go to each component in the design. */
  readonly nodes: readonly PaletteCommand[];
  /** Commands that add the components that typically follow the selected one. */
  readonly next: readonly PaletteCommand[];
  /** Returns commands that add the component types that match the query, best match first. */
  readonly addable: (query: string) => readonly (PaletteCommand & Pick<ComponentEntry, "named" | "title">)[];
  /** Returns commands that go to or add a component with a setting that the query names. */
  readonly settings: (query: string) => readonly PaletteCommand[];
  /** Returns the matching guide pages. `isNamed` is true if the query is one of the page's names. */
  readonly pages: (query: string) => readonly (PaletteCommand & { readonly isNamed: boolean })[];
  /** Returns a command that adds a plain box named after the query. */
  readonly plain: (query: string) => PaletteCommand;
}

type Section = readonly [heading: string, commands: readonly PaletteCommand[]];

/** Returns the search results, best first, or every available command if the query is empty. */
export function commandGroups(sources: CommandSources, query: string): readonly PaletteGroup[] {
  return normalizeForSearch(query) === "" ? defaultGroups(sources) : searchGroups(sources, query.trim());
}

function defaultGroups({ actions, nodes, next }: CommandSources): readonly PaletteGroup[] {
  return [
    { id: "next", heading: "Suggested next", commands: next },
    ...groupTitles.map(([id, heading]) => ({
      id,
      heading,
      commands: actions.filter((action) => action.group === id && canRun(action)),
    })),
    { id: "parts", heading: "Go to component", commands: nodes },
  ];
}

function searchGroups(sources: CommandSources, query: string): readonly PaletteGroup[] {
  const normalizedQuery = normalizeForSearch(query);
  const actions = matchActions(sources.actions, sources.synonyms, query);
  const added = matchAddable(sources, normalizedQuery);
  const pages = sources.pages(normalizedQuery);
  const nodes = rankCommands(sources.nodes, normalizedQuery);
  const exactNodes = nodes.filter(({ label }) => rankMatch(label, normalizedQuery) === 0);
  const wordNodes = nodes.filter(({ label }) => matchesAllTerms(label, normalizedQuery.split(" ")));
  const prefixed = sources.actions.filter(({ label }) =>
    `${normalizeForSearch(label)} `.startsWith(`${normalizedQuery} `),
  );
  const substringMatches = rankCommands(sources.actions, normalizedQuery);
  const enabled = (commands: readonly PaletteCommand[]) => commands.filter(canRun);
  const isName = isComponentName(query);
  const sections: readonly Section[] = [
    ["Commands", enabled(actions.exact)],
    ["Add component", added.exact],
    ["Go to component", exactNodes],
    // Include disabled commands, so that typing "undo" shows why it can't run instead of adding a box named "undo".
    ["Commands", [...actions.exact, ...actions.term]],
    ["Go to component", wordNodes],
    ["Add component", added.byKeyword],
    ["Commands", [...enabled(prefixed), ...prefixed, ...enabled(actions.word)]],
    ["Add component", added.byTitle],
    ["Guide", pages.filter(({ isNamed }) => isNamed)],
    ["Settings", sources.settings(query)],
    ["Commands", enabled([...actions.partial, ...(isName ? [] : actions.mention)])],
    ["Add component", added.partial],
    ["Guide", isName ? [] : findPagesForLastWord(sources, normalizedQuery)],
    // Rank "Add plain box" above weak matches, because a query such as "Feed" is probably a name for a new box.
    ["Add plain box", [sources.plain(query)]],
    ["More", [...added.weak, ...nodes, ...enabled([...actions.mention, ...substringMatches])]],
    ["Guide", pages],
    ["Unavailable", [...actions.word, ...actions.partial, ...substringMatches]],
  ];
  return toGroups(sections);
}

/** Lists each command only in its first section, and merges adjacent sections that have the same heading. */
function toGroups(sections: readonly Section[]): readonly PaletteGroup[] {
  const listed = new Set<string>();
  const groups: { id: string; heading: string; commands: PaletteCommand[] }[] = [];
  for (const [heading, commands] of sections) {
    for (const command of commands) {
      if (listed.has(command.id)) continue;
      listed.add(command.id);
      if (groups.at(-1)?.heading !== heading) groups.push({ id: `${groups.length}`, heading, commands: [] });
      groups.at(-1)?.commands.push(command);
    }
  }
  return groups;
}

/** Groups the component types that match the query by match strength. "Add a cache" searches for "cache". */
function matchAddable(
  { addable }: CommandSources,
  normalizedQuery: string,
): Readonly<Record<"exact" | "byKeyword" | "byTitle" | "partial" | "weak", readonly PaletteCommand[]>> {
  const direct = addable(normalizedQuery);
  const name = direct.length > 0 ? normalizedQuery : normalizedQuery.replace(/^(add|create|insert|new) (an? )?/, "");
  const all = name === normalizedQuery ? direct : addable(name);
  const [best] = all;
  const allIf = (condition: boolean) => (condition ? all : []);
  return {
    exact: allIf(best?.named === "product" || rankMatch(best?.title ?? "", name) === 0),
    byKeyword: allIf(best?.named != null),
    byTitle: allIf(all.some(({ title }) => rankMatch(title, name) === 1)),
    partial: allIf(
      name.includes(" ") ||
        all.some(({ title, hint = "" }) => matchesAllTerms(title, [name]) || rankMatch(hint, name) === 1),
    ),
    weak: all,
  };
}

/** The last word is usually the topic: "connection timeout" finds the page on timeouts. */
function findPagesForLastWord({ pages }: CommandSources, normalizedQuery: string): readonly PaletteCommand[] {
  const lastSpace = normalizedQuery.lastIndexOf(" ");
  return lastSpace === -1 ? [] : pages(normalizedQuery.slice(lastSpace + 1)).filter(({ isNamed }) => isNamed);
}

/**
 * Returns true if the query looks like a component name ("Share service", "Order history") and not a search ("service
 * cost", "API latency").
 */
function isComponentName(query: string): boolean {
  return /^\p{Lu}\p{Ll}|\s(api|cache|database|db|queue|server|service|store|worker)$/u.test(query);
}

function canRun({ disabledReason }: PaletteCommand): boolean {
  return disabledReason === undefined;
}
