import { ascending } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { countDueFailures } from "../conversation/script.ts";
import { deepDivesOf, hasBranches } from "../deep-dives/deep-dive-state.ts";
import { hadInterviewer } from "../follow-ups/assess-follow-ups.ts";
import { conditionItem } from "../hints/hints.ts";
import {
  appliesAtLevel,
  isCandidateCopy,
  isOwnPrompt,
  type Level,
  levels,
  type Question,
} from "../questions/question.ts";
import { entitiesOf } from "../questions/question-entities.ts";
import type { Recording } from "../recording/recording.ts";
import { allMet, type ReviewArea } from "../round/assessment.ts";
import { usesForms } from "../steps/scope-notes.ts";
import type { Area } from "./areas.ts";
import { journeyItemPrefix } from "./assess-design.ts";
import { countResults, isDeepDive, isPending, type ReviewItem, unlistedCause } from "./review-item.ts";
import type { InterviewSummary } from "./summarize-interview.ts";

/** Something that a level requires, in addition to the criteria of the levels below it. */
export interface Criterion {
  readonly id: string;
  readonly area: ReviewArea;
  readonly level: Level;
  readonly title: string;
  /** Completes the sentence "To reach this level, …". Empty if the interview gave no way to meet it. */
  readonly goal: string;
  /** Null if it can't be decided. */
  readonly isMet: boolean | null;
  readonly items: readonly ReviewItem[];
}

const definitions = {
  journeys: ["junior", "Every journey works", "make every journey work"],
  flaws: ["mid", "No major flaw", "fix the design's major flaw"],
  requirements: ["mid", "Basic requirements", "miss at most one basic requirement"],
  scale: ["mid", "Scales to the load", "handle the load within the SLOs"],
  scope: ["senior", "Scope", "pass half of the scope checks"],
  estimates: ["senior", "Estimates", "get half of the estimates right"],
  advanced: ["senior", "Every requirement", "meet every requirement"],
  failures: ["senior", "Reliability checks", "fix the design's reliability gaps"],
  depth: ["senior", "Two deep dives", "pass two deep dives out of three"],
  events: ["senior", "Most failures predicted and survived", "predict and survive most failures"],
  lean: ["staff", "No unneeded components", "remove unneeded components"],
  budget: ["staff", "Staff requirements", "meet any budget or staff-level requirement"],
  "follow-ups": ["staff", "Every deep dive", "pass every deep dive (at least three)"],
  operations: [
    "staff",
    "Every failure predicted and survived",
    "predict and survive every failure of a full interview",
  ],
  unaided: ["staff", "No hints or metrics", "work without hints or metrics"],
} as const;

type CriterionId = keyof typeof definitions;

function define(id: CriterionId, items: readonly ReviewItem[], isMet: boolean | null): Criterion {
  const [level, title, goal] = definitions[id];
  return { id, area: "solution-design", level, title, goal, isMet, items };
}

const unavailable = (id: CriterionId): Criterion => ({ ...define(id, [], null), goal: "" });

/** Returns no criterion if none of the items applies. Leaving a role unconfirmed can't avoid a miss. */
function limitMisses(id: CriterionId, items: readonly ReviewItem[], maxMisses = 0): readonly Criterion[] {
  const { met, missed } = countResults(items);
  const pending = items.filter(isPending).length;
  if (missed <= maxMisses && missed + pending > maxMisses) return [define(id, items, null)];
  return met + missed === 0 ? [] : [define(id, items, met > 0 && missed <= maxMisses)];
}

/** Only the released JSON format has a computed level. A review shows the areas that were measured. */
export function evaluateCriteria({ items, areas }: InterviewSummary, recording: Recording): readonly Criterion[] {
  return [
    ...areas.flatMap(evaluateScopeCriterion),
    ...evaluateDesignCriteria(items, recording),
    ...evaluateDepthCriteria(items, recording),
  ].sort(ascending(({ level }) => levels.indexOf(level)));
}

/** Returns no criterion if the question has no such checks. */
function evaluateScopeCriterion({ id, met, total, items }: Area): readonly Criterion[] {
  if ((id !== "scope" && id !== "estimates") || items.length === 0) return [];
  return [{ ...define(id, items, total === 0 ? null : 2 * met >= total), area: "problem-navigation" }];
}

function evaluateDesignCriteria(items: readonly ReviewItem[], { question }: Recording): readonly Criterion[] {
  const conditions = items.filter(({ kind }) => kind === "condition");
  const select = (...ids: readonly CriterionId[]) =>
    conditions.filter((item) => ids.includes(classifyCondition(item, question)));
  const [journeys, flaws] = [select("journeys"), conditions.filter(({ capsLevel }) => capsLevel)];
  // For a custom prompt, the journeys and their SLOs are the requirements.
  const hasRequirements = isOwnPrompt(question) || question.expects.length + entitiesOf(question).length > 0;
  return [
    journeys.length === 0 ? unavailable("journeys") : define("journeys", journeys, allMet(journeys)),
    ...limitMisses("flaws", flaws),
    ...(isCandidateCopy(question)
      ? [unavailable("requirements")]
      : limitMisses("requirements", select("requirements"), 1)),
    ...limitMisses("scale", select("scale")),
    // The general checks alone don't show that a design solves the problem.
    ...(hasRequirements ? limitMisses("advanced", select("requirements", "advanced")) : [unavailable("advanced")]),
    ...(["failures", "lean", "budget"] as const).flatMap((id) => limitMisses(id, select(id))),
  ];
}

function classifyCondition({ id, dimension, from }: ReviewItem, question: Question): CriterionId {
  if (id.startsWith(journeyItemPrefix)) return "journeys";
  if (id === conditionItem("common needed")) return "lean";
  if (id === conditionItem("common in-time")) return "scale";
  if (dimension === "reasons" || from === "staff") return "budget";
  if (dimension === "failure") return "failures";
  // A question that starts at senior level gives that level to its basic conditions too.
  return from !== "senior" || question.levels.every((level) => appliesAtLevel(from, level))
    ? "requirements"
    : "advanced";
}

/** Senior level counts this many deep dives, and as many failure events. */
const plannedTurns = 3;

function evaluateDepthCriteria(items: readonly ReviewItem[], recording: Recording): readonly Criterion[] {
  const isBranching = deepDivesOf(recording.question).some(hasBranches);
  // In older recordings, instance counts were a form in the design step, not follow-ups.
  const isSubstitute = ({ id }: ReviewItem): boolean =>
    !isBranching && !(usesForms(recording) && id.startsWith("question instances "));
  const answers = items.filter((item) => item.kind === "question" || isDeepDive(item));
  const dives = answers.filter((item) => isDeepDive(item) || item.source === "interviewer" || isSubstitute(item));
  const failures = items.filter(({ kind }) => kind === "curve ball");
  const hints = items.filter(({ kind }) => kind === "hints");
  const isLed = hadInterviewer(recording);
  const dueFailures = Math.max(1, countDueFailures(recording));
  // A solo candidate can keep asking for more, so later turns don't count. Otherwise, guessing would pay off.
  const counted = (turns: readonly ReviewItem[]): readonly ReviewItem[] =>
    turns
      .filter(({ isMet, cause }) => isMet !== null || cause === unlistedCause)
      .sort(ascending(({ atMs }) => atMs))
      .filter(({ source }, index) => index < plannedTurns || isLed || source === "interviewer");
  return [
    define("depth", dives, passesMost(counted(dives), 2)),
    // An interviewer decides how many failures there are.
    define("events", failures, passesMost(counted(failures), isLed ? 1 : Math.min(2, dueFailures))),
    define("follow-ups", answers, passesAll(answers) && passesAll(dives)),
    define("operations", failures, passesAll(failures, dueFailures)),
    define("unaided", hints, allMet(hints)),
  ].map((criterion) => ({ ...criterion, area: "technical-depth" }));
}

/** An unlisted approach counts as a miss here, so that it never earns a higher level than a flawed one. */
function countTurns(turns: readonly ReviewItem[]): ReturnType<typeof countResults> {
  return countResults(
    turns.map((turn) => (turn.cause === unlistedCause ? { ...turn, isMet: turn.isMet === true } : turn)),
  );
}

/** Returns null until `minCount` turns have the same result. */
function passesMost(turns: readonly ReviewItem[], minCount: number): boolean | null {
  const { met, missed } = countTurns(turns);
  return Math.max(met, missed) < minCount ? null : met > missed;
}

function passesAll(turns: readonly ReviewItem[], minCount = plannedTurns): boolean | null {
  const { met, missed } = countTurns(turns);
  return missed === 0 && (met >= minCount || null);
}

export interface LevelResult {
  /** Null if no level was reached or assessed. */
  readonly level: Level | null;
  /** Examples: "Senior", "At least mid", "Not yet junior", "Not assessed". */
  readonly label: string;
  /** The unmet criteria of the next level. */
  readonly gaps: readonly Criterion[];
}

/** Returns the level below the lowest unmet criterion. */
export function findLevel(criteria: readonly Criterion[]): LevelResult {
  for (const [index, next] of levels.entries()) {
    const gaps = criteria.filter(({ level, isMet }) => level === next && isMet !== true);
    if (gaps.length === 0) continue;
    const level = levels[index - 1] ?? null;
    const isUndecided = allMet(gaps) === null;
    if (level === null) return { level, gaps, label: isUndecided ? "Not assessed" : "Not yet junior" };
    return { level, gaps, label: isUndecided ? `At least ${level}` : capitalize(level) };
  }
  return { level: "staff", label: "Staff", gaps: [] };
}

export function explainLevel({ gaps }: LevelResult): string {
  const next = gaps[0]?.level;
  if (next === undefined) return "The criteria of every level are met.";
  const goals = joinWithAnd(gaps.flatMap(({ goal }) => goal || []));
  if (gaps.some(({ isMet }) => isMet === false)) return `To reach ${next}, ${goals}.`;
  if (gaps.some(({ goal }) => goal === "")) return `This question doesn't have the checks that ${next} level requires.`;
  const pending = gaps.flatMap(({ items }) => items).find(isPending);
  return `${capitalize(next)} level is undecided. ${pending?.evidence ?? `To reach it, ${goals}.`}`;
}
