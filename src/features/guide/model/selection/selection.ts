import { descending, sumBy } from "#src/core/util/collections.ts";

/**
 * A questionnaire for choosing a technology. Each `Verdict` scores one option for one answer and cites a source.
 * Options are ranked only by their total score.
 */
export interface Selection {
  readonly id: string;
  readonly title: string;
  readonly criteria: readonly Criterion[];
  /** Ordered from simplest to hardest to operate. In a tie, the simpler option wins. */
  readonly options: readonly Option[];
  readonly verdicts: readonly Verdict[];
}

export interface Criterion {
  readonly id: string;
  readonly title: string;
  /** Whether the user can select multiple answers. */
  readonly isMultiple: boolean;
  readonly answers: readonly { readonly id: string; readonly title: string }[];
}

export interface Option {
  readonly id: string;
  readonly title: string;
  /** Example products or settings for this option. */
  readonly examples: string;
  /** The component type to add. Absent if the option is a setting or a pattern of several components. */
  readonly kind?: string;
}

/**
 * How much an answer favors an option, from −2 (strongly against) to 2 (strongly for). `excludes` disqualifies the
 * option.
 */
export type Weight = -2 | -1 | 1 | 2 | "excludes";

/** How one questionnaire answer raises or lowers the score of one technology option. */
export interface Verdict {
  /** The criterion ID and answer ID, such as "consistency.transactions". */
  readonly when: string;
  readonly option: string;
  readonly weight: Weight;
  /** Explains the weight in one sentence. */
  readonly reason: string;
  /** The source of the claim: a textbook, paper, vendor document, or rule of thumb. */
  readonly source: string;
}

/** The user's questionnaire answers: answer IDs by question ID. Unanswered questions don't affect the ranking. */
export type Answers = Readonly<Record<string, readonly string[]>>;

export interface RankedOption {
  readonly option: Option;
  /** The sum of the weights that the user's answers give this option. */
  readonly score: number;
  readonly isExcluded: boolean;
  /** The reasons for and against this option, each sorted strongest first. */
  readonly reasonsFor: readonly Verdict[];
  readonly reasonsAgainst: readonly Verdict[];
}

const strength = (weight: Weight) => (weight === "excludes" ? 3 : Math.abs(weight));

/** Ranks options by score, highest first, with excluded options last. */
export function rankOptions(selection: Selection, answers: Answers): readonly RankedOption[] {
  const answerKeys = new Set(
    Object.entries(answers).flatMap(([criterion, ids]) => ids.map((id) => `${criterion}.${id}`)),
  );
  const matchingVerdicts = selection.verdicts.filter(({ when }) => answerKeys.has(when));
  const ranked = selection.options.map((option): RankedOption => {
    const optionVerdicts = matchingVerdicts
      .filter((verdict) => verdict.option === option.id)
      .sort(descending(({ weight }) => strength(weight)));
    const isPositive = ({ weight }: Verdict) => weight !== "excludes" && weight > 0;
    return {
      option,
      score: sumBy(optionVerdicts, ({ weight }) => (weight === "excludes" ? 0 : weight)),
      isExcluded: optionVerdicts.some(({ weight }) => weight === "excludes"),
      reasonsFor: optionVerdicts.filter(isPositive),
      reasonsAgainst: optionVerdicts.filter((verdict) => !isPositive(verdict)),
    };
  });
  // The sort is stable, so ties preserve the option order.
  return ranked.sort((a, b) => Number(a.isExcluded) - Number(b.isExcluded) || b.score - a.score);
}
