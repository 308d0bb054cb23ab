import { unique } from "#src/core/util/collections.ts";
import { conditionItem } from "../hints/hints.ts";
import { appliesAtLevel, type Level, levels, type Question } from "../questions/question.ts";
import type { ReviewArea } from "../round/assessment.ts";
import { journeyItemPrefix } from "./assess-design.ts";
import { isUnanswered, type ReviewItem } from "./review-item.ts";

type Definition = Pick<Criterion, "level" | "area" | "title" | "goal">;

const define = (level: Level, area: ReviewArea, title: string, goal: string): Definition => ({
  level,
  area,
  title,
  goal,
});

/** A level requires its own criteria and those of the levels below it. */
const definitions = {
  journeys: define("junior", "solution-design", "Every journey works", "make every journey work"),
  requirements: define("mid", "solution-design", "Meets the requirements", "meet the question's requirements"),
  api: define("mid", "solution-design", "Sound API", "define a sound API"),
  entities: define("mid", "solution-design", "Sound data model", "design a sound data model"),
  scale: define("mid", "technical-depth", "Scales to the load", "handle the load within the SLOs"),
  failures: define("senior", "technical-depth", "Survives failures", "make the design survive failures"),
  depth: define("senior", "technical-depth", "Two deep dives", "complete two deep dives with trade-offs"),
  lean: define("senior", "solution-design", "No unneeded components", "remove unneeded components"),
  advanced: define("senior", "technical-depth", "Advanced requirements", "meet the advanced requirements"),
  operations: define(
    "staff",
    "technical-depth",
    "Cost, operations, and evolution",
    "plan for cost, operations, and growth",
  ),
  unaided: define("staff", "technical-depth", "No hints", "work without hints or metrics"),
} as const;

const repairDepth = define(
  "senior",
  "technical-depth",
  "Two follow-up questions",
  "answer at least two follow-up questions correctly",
);

type CriterionId = keyof typeof definitions;

export interface Criterion {
  readonly id: string;
  readonly level: Level;
  readonly area: ReviewArea;
  readonly title: string;
  /** Completes the sentence "To reach this level, …". */
  readonly goal: string;
  /** Null if it wasn't assessed. */
  readonly isMet: boolean | null;
  /** False if the level can be reached without it, because the interview gave no way to meet it. */
  readonly isRequired: boolean;
  readonly items: readonly ReviewItem[];
}

/** These are listed even if the interview had no such step. The others apply only to questions that test them. */
const alwaysListed: readonly CriterionId[] = ["journeys", "api", "entities", "depth", "operations"];

const completionItem = "deep-dives";

export function evaluateCriteria(all: readonly ReviewItem[], question: Question): readonly Criterion[] {
  const isRepair = question.kind === "repair";
  return (Object.keys(definitions) as CriterionId[]).flatMap((id): readonly Criterion[] => {
    const items = all.filter((item) => findCriterion(item, question) === id);
    // Until the interviewer shares them, a remote candidate's copy of the question has none of its own conditions.
    if (id === "requirements" && question.expects.length === 0)
      return [{ id, ...definitions[id], isMet: null, isRequired: true, items: [] }];
    const isStep = id === "api" || id === "entities";
    if (items.length === 0 && (!alwaysListed.includes(id) || (isStep && isRepair))) return [];
    const isMet = decide(id, items, isRepair);
    const isRequired = isStep ? items.length > 0 : id !== "advanced" || isMet !== null;
    return [{ id, ...(id === "depth" && isRepair ? repairDepth : definitions[id]), isMet, isRequired, items }];
  });
}

function decide(id: CriterionId, items: readonly ReviewItem[], isRepair: boolean): boolean | null {
  if (id === "journeys") return items.length === 0 ? null : allOf(items.map(({ isMet }) => isMet));
  if (id === "depth") return hasDepth(items, isRepair);
  // A robust design doesn't show that the candidate did the wrap-up, where operations and growth are discussed.
  if (id === "operations")
    return allOf([meets(items), items.some((item) => item.phase === "close" && isVerified(item)) || null]);
  return meets(items);
}

/** Returns null for an item that counts toward its area but doesn't decide the overall level. */
function findCriterion(item: ReviewItem, question: Question): CriterionId | null {
  if (item.kind === "condition") return findConditionCriterion(item, question);
  if (item.kind === "hints") return "unaided";
  if (item.kind === "question") return question.kind === "repair" ? "depth" : null;
  const isDeepDive = item.id === completionItem || item.cause?.startsWith("deep-dive ") === true;
  if (isDeepDive) return appliesAtLevel(item.from, "senior") ? "depth" : null;
  if (item.kind === "curve ball") return "operations";
  if (item.phase === "close") return item.area === "communication" ? null : "operations";
  return (item.phase === "api" || item.phase === "entities") && appliesAtLevel(item.from, "mid") ? item.phase : null;
}

function findConditionCriterion({ id, dimension, from }: ReviewItem, question: Question): CriterionId | null {
  if (id.startsWith(journeyItemPrefix)) return "journeys";
  if (id === conditionItem("common needed")) return "lean";
  // In an interview, reasons are usually spoken, so writing them on components is optional.
  if (id === conditionItem("common reasons")) return null;
  // A question that starts at senior level gives that level to its basic conditions too.
  const lowestLevel = levels.find((level) => question.levels.includes(level)) ?? "junior";
  const isRaised = !appliesAtLevel(from, lowestLevel);
  if (dimension === "reasons" || (isRaised && from === "staff")) return "operations";
  if (dimension === "failure") return "failures";
  if (isRaised && from === "senior") return "advanced";
  return dimension === "scale" ? "scale" : "requirements";
}

const allOf = (results: readonly (boolean | null)[]): boolean | null =>
  results.includes(false) ? false : !results.includes(null) || null;

export const meetsCriteria = (criteria: readonly Criterion[]): boolean | null =>
  allOf(criteria.filter(({ isRequired }) => isRequired).map(({ isMet }) => isMet));

export const isTwoThirds = (count: number, total: number): boolean => 3 * count >= 2 * total;

/** Returns null while unanswered checklist items could still change the result. */
function meetsTwoThirds(items: readonly ReviewItem[]): boolean | null {
  const counted = items.filter((item) => item.isMet !== null || isUnanswered(item));
  if (!isTwoThirds(counted.filter(({ isMet }) => isMet !== false).length, counted.length)) return false;
  return isTwoThirds(counted.filter(({ isMet }) => isMet).length, counted.length) || null;
}

const isVerified = ({ isMet, source }: ReviewItem): boolean => isMet === true && source !== "self-assessed";

const isStrict = ({ source, kind }: ReviewItem): boolean =>
  source === "computed" && kind !== "question" && kind !== "curve ball";

/**
 * Requires every computed check of the design or answer, and two thirds of the other items. Self-assessment alone meets
 * no criterion.
 */
function meets(items: readonly ReviewItem[]): boolean | null {
  if (items.some((item) => isStrict(item) && item.isMet === false)) return false;
  const isMet = meetsTwoThirds(items.filter((item) => !isStrict(item)));
  return isMet === true && !items.some(isVerified) ? null : isMet;
}

/** A repair question has no prepared deep dives, so its follow-up questions take their place. */
function hasDepth(items: readonly ReviewItem[], isRepair: boolean): boolean | null {
  if (isRepair) {
    const isMet = meets(items);
    return isMet === true && items.filter((item) => item.isMet).length < 2 ? null : isMet;
  }
  const topics = unique(items.flatMap(({ cause }) => cause ?? []));
  return allOf([
    items.find(({ id }) => id === completionItem)?.isMet ?? null,
    ...topics.map((topic) => meetsTwoThirds(items.filter(({ cause }) => cause === topic))),
  ]);
}
