import { ascending, unique } from "#src/core/util/collections.ts";
import type { QuestionEntry } from "../questions/question-catalog.ts";
import deepDiveTable from "./deep-dive-concepts.json" with { type: "json" };

/** The concepts that questions practice, the most basic first. The UI calls them topics. */
export const conceptTitles: Readonly<Record<string, string>> = {
  caching: "Caching",
  scaling: "Scaling",
  replication: "Replication",
  queues: "Queues and streams",
  sharding: "Sharding",
  "fault-tolerance": "Fault tolerance",
  consistency: "Consistency",
  storage: "Storage",
  search: "Search",
  "real-time": "Real time",
  algorithms: "Algorithms",
  coordination: "Coordination",
  "api-design": "API design",
  security: "Security",
};

/** The concept of each deep dive, by question ID and deep dive ID. It's separate so that no answer has to load. */
export const deepDiveConcepts: Readonly<Record<string, Readonly<Record<string, string>>>> = deepDiveTable;

/** A repair question has no deep dives, so it has one concept of its own. */
const repairConcepts: Readonly<Record<string, string>> = {
  "cache-stampede": "caching",
  "cold-cache": "caching",
  "late-autoscaling": "scaling",
  "slow-backend": "scaling",
  "failover-lost-writes": "replication",
  "queue-backlog": "queues",
  "retry-storm": "fault-tolerance",
  "pool-exhaustion": "fault-tolerance",
};

export function conceptsOf({ id }: QuestionEntry): readonly string[] {
  const repair = repairConcepts[id];
  return repair === undefined ? unique(Object.values(deepDiveConcepts[id] ?? {})) : [repair];
}

export function formatConcepts(entry: QuestionEntry): string {
  const titles = conceptsOf(entry).map((concept) => conceptTitles[concept]);
  return titles.join(", ");
}

const conceptPatterns: readonly (readonly [string, RegExp])[] = [
  ["caching", /\b(?:cach(?:e[ds]?|ing)|CDN)\b/i],
  ["sharding", /\bshard/i],
  ["replication", /\b(?:replica|standby|failover)/i],
  ["queues", /\b(?:queue[ds]?|async\w*|backlog)\b/i],
  ["search", /\b(?:search|geospatial) index/i],
];

/** Returns the concept that a check's title names, such as caching for "Most redirects are served from a cache". */
export const findNamedConcept = (title: string): string | undefined =>
  conceptPatterns.find(([, pattern]) => pattern.test(title))?.[0];

const difficulties = ["Easy", "Medium", "Hard"] as const;

/** The difficulty follows the lowest level at which the question is asked. */
export function difficultyOf({ levels }: QuestionEntry): (typeof difficulties)[number] {
  if (levels.includes("junior")) return "Easy";
  return levels.includes("mid") ? "Medium" : "Hard";
}

export const easiestFirst = ascending((entry: QuestionEntry) => difficulties.indexOf(difficultyOf(entry)));
