import type { ScenarioEffect } from "#src/core/design/document.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { Dimension } from "../questions/question.ts";
import type { Assessment } from "../round/assessment.ts";

/** An assessment with its context. The level, the next steps, and the rubric scores all derive from these items. */
export interface ReviewItem extends Assessment {
  readonly kind: "condition" | "topic" | "number" | "question" | "curve ball" | "step" | "hints";
  readonly dimension: Dimension;
  /** The time of the observation. `when` is its display text, such as "since minute 14". */
  readonly atMs: number;
  readonly when: string;
  readonly supposed: readonly ScenarioEffect[];
  /** True if the candidate took a hint for this item. */
  readonly isHelped: boolean;
  /**
   * Whether the practiced level requires this item:
   * - `given`: it was met without any work, so it earns no rubric credit.
   * - `beyond`: required only at a higher level.
   * - `highest`: required, and already at the top level.
   */
  readonly standing: "wanted" | "highest" | "beyond" | "given";
}

export type DraftItem = Assessment & Partial<ReviewItem>;

export const sourceLabels: Readonly<Record<Assessment["source"], string>> = {
  computed: "computed",
  "self-assessed": "self-assessed",
  interviewer: "given by the interviewer",
};

/** Returns true for a checklist item without an answer. */
export const isUnanswered = ({ source, isMet }: Assessment): boolean => source !== "computed" && isMet === null;

/** Counts the assessed items by source: "computed" if there's one source, or else "4 computed, 2 self-assessed". */
export function formatSources(items: readonly Assessment[]): string {
  const counts = Object.entries(sourceLabels)
    .map(([id, label]) => ({
      label,
      count: items.filter(({ source, isMet }) => source === id && isMet !== null).length,
    }))
    .filter(({ count }) => count > 0);
  return counts.map(({ label, count }) => (counts.length === 1 ? label : `${count} ${label}`)).join(", ");
}

/** Examples: "4 of 6 checks met", "1 of 1 check met". Ignores items that weren't assessed. */
export function formatTally(items: readonly Assessment[]): string {
  const assessed = items.filter(({ isMet }) => isMet !== null);
  const met = assessed.filter(({ isMet }) => isMet);
  return `${met.length} of ${formatQuantity(assessed.length, "check")} met`;
}
