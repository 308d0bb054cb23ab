import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { ascending, joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Gap } from "../evaluation/rank-gaps.ts";
import { topics } from "../questions/question.ts";
import { topicQuestions } from "../round/topics.ts";
import { type Area, type AreaId, areaOf, areaTitles } from "./areas.ts";
import { isDeepDive, isOptional, noDesignCause, type ReviewItem, unlistedCause } from "./review-item.ts";

export interface NextStep {
  readonly change: string;
  readonly why: string;
  /** The names of the components, or else the topics or the area. */
  readonly where: string;
  /** The IDs of the components in the final design. */
  readonly at: readonly string[];
  /** All items with this root cause. Empty for a skipped area, which has no check. */
  readonly items: readonly ReviewItem[];
}

const minSteps = 3;
const areaOrder: readonly AreaId[] = ["diagram", "scope", "estimates", "failures", "follow-ups"];

const failuresStep: NextStep = {
  change: "Continue into the deep dives, and predict what each failure does to your design.",
  why: "The interview ended before the first failure.",
  where: areaTitles.failures,
  at: [],
  items: [],
};

/**
 * Returns every miss, one per root cause. Optional conditions and undecided topics fill a short list. The analyzer's
 * risks are left out, because the question and its model answer might accept them.
 */
export function findNextSteps(
  all: readonly ReviewItem[],
  areas: readonly Area[],
  diagramGaps: readonly Gap[],
  design: Design,
): readonly NextStep[] {
  const isSkipped = (id: AreaId): boolean => areas.some((area) => area.id === id && area.isSkipped);
  const open = all.filter((item) => item.isMet !== true && item.advice !== "" && areaOf(item) !== null);
  // Nothing else matters until there's a design.
  if (open.some(({ cause }) => cause === noDesignCause))
    return groupSteps(open.filter(({ kind }) => kind === "condition").slice(0, 1), design);
  const lists = areaOrder.map((id) => {
    if (id === "failures" && isSkipped(id)) return [failuresStep];
    const misses = open.filter((item) => areaOf(item) === id && isMiss(item));
    const steps = groupSteps(misses, design);
    return id === "diagram" ? inOrderOfGaps(steps, diagramGaps) : steps;
  });
  // The areas take turns, so that a diagram with many flaws doesn't crowd out the others.
  const steps = lists
    .flatMap((list) => [...list.entries()])
    .sort(ascending(([turn]) => turn))
    .map(([, step]) => step);
  const others = open.filter((item) => !isMiss(item) && (item.isMet === false || isDeepDive(item)));
  const extras = groupSteps(others, design).filter(({ change }) => !steps.some((step) => step.change === change));
  return [...steps, ...extras.slice(0, Math.max(isSkipped("follow-ups") ? 1 : 0, minSteps - steps.length))];
}

function isMiss(item: ReviewItem): boolean {
  if (item.isMet === false) return !isOptional(item);
  return item.cause === unlistedCause || (item.kind === "number" && item.isSkipped === true);
}

/** A journey without a route isn't among the gaps, and comes first. */
function inOrderOfGaps(steps: readonly NextStep[], gaps: readonly Gap[]): readonly NextStep[] {
  const ranked = gaps.flatMap(({ id }) => steps.find(({ items }) => items.some((item) => item.id === id)) ?? []);
  const isForfeited = ({ items }: NextStep): boolean => items.every((item) => item.isForfeited);
  const unrouted = steps.filter((step) => !ranked.includes(step) && !isForfeited(step));
  return unique([...unrouted, ...ranked, ...steps]);
}

function locate(ids: readonly string[], subject: string, design: Design): Pick<NextStep, "where" | "at"> {
  const at = unique(ids).filter((id) => design.nodes.has(id));
  return { where: at.length === 0 ? subject : formatNameList(nodeNames(design, at)), at };
}

function groupSteps(items: readonly ReviewItem[], design: Design): readonly NextStep[] {
  const groups = Map.groupBy(items, (item) => items.find((other) => haveSameCause(item, other)) ?? item);
  return [...groups].map(([first, group]) => describeStep(first, group, design));
}

function haveSameCause(a: ReviewItem, b: ReviewItem): boolean {
  if (a.cause !== undefined && a.cause === b.cause) return true;
  return a.advice === b.advice || (a.kind === "condition" && a.evidence === b.evidence);
}

const firstSentence = (text: string): string => text.replace(/(?<=[.?])\s+[A-Z“"].*/s, "");

/** A step is brief, because its items have the full evidence and advice. */
function describeStep(first: ReviewItem, items: readonly ReviewItem[], design: Design): NextStep {
  const subject = isDeepDive(first) ? items.map(({ title }) => title).join("; ") : areaTitles[areaOf(first) ?? "scope"];
  return {
    change: first.kind === "condition" ? firstSentence(first.advice) : first.advice,
    why: explainStep(first, items),
    ...locate(first.at, subject, design),
    items,
  };
}

function describeFailureMiss({ isUnhandled, isRepaired, isForfeited, asked, evidence }: ReviewItem): string {
  if (isForfeited) return evidence;
  if (isUnhandled) return firstSentence(asked?.worked || "The design didn't handle it.");
  if (isRepaired) return "The design failed and you fixed it, but your prediction missed.";
  return "The design handled it, but your prediction missed.";
}

function explainStep(first: ReviewItem, items: readonly ReviewItem[]): string {
  switch (first.kind) {
    case "curve ball":
      return joinNonEmpty([first.title, describeFailureMiss(first)], " ");
    case "number":
      return items.map(({ title, evidence }) => `${title}: ${firstSentence(evidence)}`).join(" ");
    case "topic": {
      const missed = topics.filter((topic) => items.some(({ id }) => id === `topic ${topic}`));
      const questions = missed.map((topic) => `“${topicQuestions[topic]}”`);
      return `You started designing without asking ${joinWithAnd(questions)}`;
    }
    default:
      return firstSentence(first.evidence);
  }
}
