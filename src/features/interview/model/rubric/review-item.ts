import type { ScenarioEffect } from "#src/core/design/document.ts";
import { ascending } from "#src/core/util/collections.ts";
import { type Dimension, levels } from "../questions/question.ts";
import type { Assessment } from "../round/assessment.ts";
import { deepDiveStep } from "../round/step-state.ts";

/** An assessment with its context. The scores and the next steps derive from these items. */
export interface ReviewItem extends Assessment {
  readonly kind: "condition" | "topic" | "number" | "question" | "curve ball" | "step" | "hints";
  readonly dimension: Dimension;
  /** The time of the observation. `when` is its display text, such as "since minute 14". */
  readonly atMs: number;
  readonly when: string;
  readonly supposed: readonly ScenarioEffect[];
  /**
   * Whether the practiced level requires this item:
   * - `given`: it was met without any work.
   * - `beyond`: required only at a higher level.
   */
  readonly standing: "wanted" | "beyond" | "given";
  /** True for a failure event that the design never survived. */
  readonly isUnhandled?: boolean;
  /** True for a failure event that the design survived only after a change. */
  readonly isRepaired?: boolean;
  /** True for a condition that every question has. */
  readonly isGeneral?: boolean;
}

export type DraftItem = Assessment & Partial<ReviewItem>;

export const sourceLabels: Readonly<Record<Assessment["source"], string>> = {
  computed: "computed",
  interviewer: "rated by the interviewer",
};

export const unconfirmedCause = "unconfirmed paths";
export const noDesignCause = "no design";
export const unlistedCause = "unlisted approach";

/** Returns true for a condition that only a harder setting of the question requires. */
export const isOptional = ({ kind, standing }: ReviewItem): boolean => kind === "condition" && standing === "beyond";

/** Returns true for a condition that waits on a route, a role, or an overload. One that doesn't apply points at nothing. */
export const isPending = ({ kind, isMet, at, cause }: ReviewItem): boolean =>
  kind === "condition" && isMet === null && (at.length > 0 || cause === unconfirmedCause);

export const isDeepDive = ({ id }: Assessment): boolean => id.startsWith(deepDiveStep(""));

type Mergeable = Pick<ReviewItem, "isMet" | "cause" | "from" | "title" | "evidence"> & { readonly kind: string };

/** Replaces the failed conditions that share a root cause with the most basic one, whose evidence then names the others. */
export function mergeByCause<Item extends Mergeable>(items: readonly Item[]): readonly Item[] {
  const failed = items
    .filter(({ kind, isMet, cause }) => kind === "condition" && isMet === false && cause)
    .sort(ascending(({ from }) => levels.indexOf(from)));
  return items.flatMap((item) => {
    const [first, ...others] = failed.includes(item) ? failed.filter(({ cause }) => cause === item.cause) : [];
    if (others.length === 0) return item;
    const evidence = `${item.evidence}\nThe same cause fails: ${others.map(({ title }) => title).join("; ")}.`;
    return item === first ? { ...item, evidence } : [];
  });
}
