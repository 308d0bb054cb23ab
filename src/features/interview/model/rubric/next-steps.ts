import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import { appliesAtLevel, type Level, levels } from "../questions/question.ts";
import { phasePlans } from "../round/phases.ts";
import { areaTitles } from "./area-levels.ts";
import type { Criterion } from "./criteria.ts";
import type { ReviewItem } from "./review-item.ts";

export interface NextStep {
  readonly change: string;
  readonly why: string;
  /** The names of the components, or else the name of the step. */
  readonly where: string;
  /** The IDs of the components in the final design. */
  readonly at: readonly string[];
  /** Examples: "Counts toward senior level", "Improves technical depth". */
  readonly purpose: string;
  /** All items with this root cause. */
  readonly items: readonly ReviewItem[];
}

const maxNextSteps = 3;

/** An unanswered checklist or follow-up question is no reason to change anything, but a skipped step is. */
const needsWork = ({ isMet, source, kind, advice }: ReviewItem): boolean =>
  advice !== "" && (isMet === false || (isMet === null && source === "computed" && kind !== "question"));

const isMiss = ({ isMet, from }: ReviewItem, level: Level): boolean => isMet === false && appliesAtLevel(from, level);

/**
 * Lower ranks come first: changes that block the practiced level, other misses at that level, changes that block a
 * higher level, and then the rest. Within each, lower levels come first, and the design comes before the other steps.
 */
function rankItem(item: ReviewItem, blocked: Level | undefined, practiced: Level): number {
  const tier = blocked && appliesAtLevel(blocked, practiced) ? 0 : isMiss(item, practiced) ? 1 : blocked ? 2 : 3;
  const order = item.capsLevel ? 0 : item.kind === "condition" ? 0.25 : 0.5;
  return tier * levels.length + levels.indexOf(blocked ?? item.from) + order;
}

/** Returns the most useful changes, one per root cause. */
export function findNextSteps(
  items: readonly ReviewItem[],
  criteria: readonly Criterion[],
  practiced: Level,
  design: Design,
): readonly NextStep[] {
  const ranked = items
    .filter(needsWork)
    .map((item) => {
      const unmet = criteria.filter((one) => one.isMet === item.isMet && one.items.includes(item));
      const blocked = levels.find((level) => unmet.some((one) => one.level === level));
      const purpose = blocked ? `Counts toward ${blocked} level` : `Improves ${areaTitles[item.area].toLowerCase()}`;
      return { item, purpose, rank: rankItem(item, blocked, practiced) };
    })
    .sort(ascending(({ rank }) => rank));
  const groups: { readonly first: ReviewItem; readonly purpose: string; readonly items: ReviewItem[] }[] = [];
  for (const { item, purpose } of ranked) {
    const group = groups.find((one) => one.items.some((other) => haveSameCause(item, other)));
    if (group === undefined) groups.push({ first: item, purpose, items: [item] });
    else group.items.push(item);
  }
  // Skipped steps can outrank every design failure, so the top one takes the last position if necessary.
  const top = groups.findIndex((group) =>
    group.items.some((item) => item.kind === "condition" && isMiss(item, practiced)),
  );
  if (top >= maxNextSteps) groups.copyWithin(maxNextSteps - 1, top);
  return groups.slice(0, maxNextSteps).map(({ first, ...group }) => ({ ...group, ...describeStep(first, design) }));
}

function haveSameCause(a: ReviewItem, b: ReviewItem): boolean {
  if (a.cause !== undefined && a.cause === b.cause) return true;
  return a.advice === b.advice || (a.kind === "condition" && a.evidence === b.evidence);
}

function describeStep(item: ReviewItem, design: Design): Omit<NextStep, "purpose" | "items"> {
  // Advice gives the change in its first sentence, and can add the reason. For a follow-up, it quotes the question.
  const [change = "", ...reasons] =
    item.kind === "question" ? [item.advice] : item.advice.split(/(?<=[.?])\s+(?=[A-Z“"])/);
  const isChecklistItem = item.source !== "computed" && item.kind !== "question" && item.isForfeited !== true;
  const finding = isChecklistItem ? `${item.evidence.replace(/\.$/, "")} to “${item.title}”` : item.evidence;
  const at = unique(item.at).filter((id) => design.nodes.has(id));
  const step = item.area === "communication" ? "Communication" : `${phasePlans[item.phase].heading} step`;
  return {
    change,
    why: [...reasons, finding.replaceAll("\n", " ")].join(" "),
    where: at.length === 0 ? step : formatNameList(nodeNames(design, at)),
    at,
  };
}
