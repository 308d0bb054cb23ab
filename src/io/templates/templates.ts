import { descending } from "#src/core/util/collections.ts";
import { templateGroups } from "./entries.ts";
import { entry, type TemplateEntry } from "./entry.ts";

/** Small designs that each demonstrate a known failure mode, with a scenario to simulate and a fix. */
const lessonEntries: readonly TemplateEntry[] = [
  entry(
    "retry-storm",
    "Retry storm",
    "A database at 30% utilization stalls for one second and never recovers.",
    "lessons",
    "retries",
  ),
  entry(
    "cache-stampede",
    "Cache stampede",
    "A popular page expires, and every request regenerates it concurrently.",
    "lessons",
    "cache",
  ),
  entry(
    "cold-cache",
    "Cold cache overload",
    "A cold cache overloads the database and refills only as fast as it responds.",
    "lessons",
    "cache",
  ),
  entry(
    "pool-exhaustion",
    "Cascading pool exhaustion",
    "A slow database takes down pages that don't depend on it.",
    "lessons",
    "pools",
  ),
  entry(
    "slow-backend",
    "One slow backend under four policies",
    "Compares random, round robin, least connections, and power of two choices.",
    "lessons",
    "load balancing",
  ),
  entry(
    "queue-backlog",
    "Queue backlog and recovery",
    "Four of five workers stop. See how fast the backlog grows and drains.",
    "lessons",
    "queue",
  ),
  entry(
    "failover-lost-writes",
    "Data loss on failover",
    "A primary fails before its replica has received the latest writes.",
    "lessons",
    "replicas",
  ),
  entry(
    "late-autoscaling",
    "Autoscaling lag during a spike",
    "Traffic triples instantly, but new instances take 75 s to start serving.",
    "lessons",
    "scaling",
  ),
];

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
