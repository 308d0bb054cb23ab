import { descending } from "#src/core/util/collections.ts";
import { type TemplateEntry, templateGroups } from "./entry.ts";
import lessonTable from "./lesson-entries.json" with { type: "json" };

/** Small designs that each demonstrate a known failure mode, with a scenario to simulate and a fix. */
const lessonEntries: readonly TemplateEntry[] = lessonTable;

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
  return matches.toSorted(descending((item) => Number(matchesQuery(item.title))));
}
