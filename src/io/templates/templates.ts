import { templateGroups } from "./entries.ts";
import type { TemplateEntry } from "./entry.ts";
import { lessonEntries } from "./lesson-entries.ts";

/** A starter design. Its file is loaded on demand. */
export interface Template extends TemplateEntry {
  /** The title of the template's gallery section. */
  readonly group: string;
  /** Returns the contents of the design file. */
  load(): Promise<string>;
}

const files = import.meta.glob<string>("./*.plimsoll.json", { query: "?raw", import: "default" });

export const lessonGroup = "Lessons";

export const templates: readonly Template[] = [
  ...templateGroups,
  { title: lessonGroup, entries: lessonEntries },
].flatMap(({ title: group, entries }) =>
  entries.map((entry) => ({
    ...entry,
    group,
    load: async () => {
      const file = files[`./${entry.id}.plimsoll.json`];
      if (file === undefined) throw new Error(`The design file for template ${entry.id} is missing.`);
      return file();
    },
  })),
);

/** One template from each of the first four groups, to show the variety. */
export const featuredTemplates: readonly Template[] = [
  ...new Map(templates.toReversed().map((template) => [template.group, template])).values(),
]
  .toReversed()
  .slice(0, 4);

/**
 * Returns the templates whose title, group, tags, or summary contain every query term. Title matches sort first, and
 * ties stay in gallery order. An empty query matches all templates.
 */
export function searchTemplates(query: string): readonly Template[] {
  const terms = query
    .toLowerCase()
    .split(/\s+/)
    .filter((term) => term !== "");
  const matchesQuery = (text: string) => terms.every((term) => text.toLowerCase().includes(term));
  const matches = templates.filter(({ title, group, tags, summary }) =>
    matchesQuery([title, group, ...tags, summary].join(" ")),
  );
  return matches.toSorted((first, second) => Number(matchesQuery(second.title)) - Number(matchesQuery(first.title)));
}
