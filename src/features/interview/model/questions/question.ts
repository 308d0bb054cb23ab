import type { DesignNode, Journey, Requirements } from "#src/core/design/document.ts";
import type { Parsed } from "#src/core/design/schema-builders.ts";
import type { entitySchema } from "./entity-schema.ts";
import type { questionSchema } from "./question-schema.ts";
import type { simpleTests } from "./test-schema.ts";

export const levels = ["junior", "mid", "senior", "staff"] as const;
export type Level = (typeof levels)[number];

/** Returns true if a requirement that starts at seniority level `from` applies to `level`. */
export const appliesAtLevel = (from: Level, level: Level): boolean => levels.indexOf(from) <= levels.indexOf(level);

export const phases = [
  "requirements",
  "ask",
  "numbers",
  "entities",
  "api",
  "draw",
  "deepen",
  "break",
  "close",
] as const;
export type Phase = (typeof phases)[number];

export const dimensions = [
  "scope",
  "numbers",
  "structure",
  "data",
  "scale",
  "failure",
  "reasons",
  "communication",
] as const;
export type Dimension = (typeof dimensions)[number];

/** The topics that a candidate can ask clarifying questions about before designing. */
export const topics = [
  "users",
  "load",
  "latency",
  "availability",
  "consistency",
  "keeping",
  "places",
  "security",
  "money",
  "limits",
  "events",
  "scope",
] as const;
export type Topic = (typeof topics)[number];

export const units = ["per second", "bytes", "ms", "minutes", "count"] as const;

export const questionMetricNames = [
  "p50Ms",
  "p95Ms",
  "p99Ms",
  "availability",
  "answered",
  "maxLoad",
  "loadLimit",
  "monthlyCost",
  "visits",
  "utilization",
  "capacityPerSecond",
  "units",
  "lostWrites",
  "drainMs",
  "stampedeCalls",
] as const;
export type QuestionMetricName = (typeof questionMetricNames)[number];

/** Roles that every question can use without declaring them. `shared-roles.ts` defines what fills each one. */
export const sharedRoleIds = [
  "service",
  "worker",
  "connection-holder",
  "load-balancer",
  "rate-limiter",
  "admission-control",
  "circuit-breaker",
  "cache",
  "cdn",
  "database",
  "replicated-database",
  "partitioned-database",
  "blob-store",
  "search-index",
  "analytics-store",
  "graph-store",
  "queue",
  "dead-letter-queue",
  "coordinator",
  "monitor",
  "third-party",
  "payment-provider",
  "notification-provider",
  "partner",
] as const;
export type SharedRoleId = (typeof sharedRoleIds)[number];

export type Question = Parsed<typeof questionSchema>;
export type Role = NonNullable<Question["roles"]>[number];
export type QuestionEntity = Parsed<typeof entitySchema>;
export type Effect = NonNullable<Curveball["effects"]>[number];
export type Condition = Question["expects"][number];
export type KeyIdea = NonNullable<Question["keyIdeas"]>[number];
export type Curveball = Question["curveBalls"][number];

/**
 * A check that a design must pass. `parts` selects nodes by role (`@profile-store`), by component type (`cache`), by
 * category (`*store`), with `any`, which excludes clients and groups, or with `own`, which also excludes third parties.
 */
export type Test =
  | Parsed<(typeof simpleTests)[keyof typeof simpleTests]>
  /** Derived from the question's entities. A file can't contain it. */
  | { readonly type: "data"; readonly entity: QuestionEntity; readonly journey: string }
  | { readonly type: "stores" }
  | { readonly type: "all" | "any"; readonly of: readonly Test[] };

export type TestOfType<Type extends Test["type"]> = Extract<Test, { readonly type: Type }>;

/** The question's clients and journeys with their actual rates and SLOs, in design file format. */
export interface QuestionSpec {
  readonly requirements?: Requirements;
  readonly nodes: readonly DesignNode[];
  readonly journeys: readonly Journey[];
}

/** Selects nodes from a template to use unchanged in an interview question. */
export interface TemplateSubset {
  readonly template: string;
  readonly keep?: readonly string[];
}

/** Returns true if the question has no journeys. They then come from the prompt or from the design. */
export const hasOwnJourneys = ({ board }: Question): boolean => "journeys" in board && board.journeys.length === 0;

export const ownJourneyId = (index: number): string => `own-${index + 1}`;

/** Returns true for a prompt whose journeys were set in the start dialog, or are still to be set. */
export const isOwnPrompt = ({ board }: Question): boolean =>
  "journeys" in board && board.journeys.every(({ id }, index) => id === ownJourneyId(index));

/** Returns true if the interviewer withholds the conditions. A remote candidate's copy has no `copyOf`. */
export const isCandidateCopy = (question: Question): boolean =>
  question.copyOf !== undefined || (question.expects.length === 0 && !question.reference && !isOwnPrompt(question));

export const genericPrefix = "any-";

/** Returns true for a failure that any question can get, which the question's author didn't write. */
export const isGeneric = ({ id }: Curveball): boolean => id.startsWith(genericPrefix);
