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
  /** The question shown to the user. */
  readonly title: string;
  /** Whether the user can select multiple answers. */
  readonly isMultiple: boolean;
  readonly answers: readonly { readonly id: string; readonly title: string }[];
}

export interface Option {
  readonly id: string;
  readonly title: string;
  /** Well-known products or settings. */
  readonly examples: string;
}

/** Ranges from −2 (strongly against) to 2 (strongly for). `excludes` disqualifies the option. */
export type Weight = -2 | -1 | 1 | 2 | "excludes";

/** The effect of one answer on one option's score. */
export interface Verdict {
  /** The criterion ID and answer ID, such as "consistency.transactions". */
  readonly when: string;
  readonly option: string;
  readonly weight: Weight;
  /** A single sentence. */
  readonly reason: string;
  /** A textbook, paper, vendor document, or `ruleOfThumb`. */
  readonly source: string;
}

/** The source for claims based only on judgment. */
export const ruleOfThumb = "Plimsoll's rule of thumb";

/** The selected answer IDs, keyed by criterion ID. Unanswered criteria don't affect the ranking. */
export type Answers = Readonly<Record<string, readonly string[]>>;

export interface RankedOption {
  readonly option: Option;
  /** The sum of the matching verdicts' weights. */
  readonly score: number;
  readonly isExcluded: boolean;
  /** Both lists of reasons are sorted strongest first. */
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
      .sort((a, b) => strength(b.weight) - strength(a.weight));
    const isPositive = ({ weight }: Verdict) => weight !== "excludes" && weight > 0;
    return {
      option,
      score: optionVerdicts.reduce((sum, { weight }) => sum + (weight === "excludes" ? 0 : weight), 0),
      isExcluded: optionVerdicts.some(({ weight }) => weight === "excludes"),
      reasonsFor: optionVerdicts.filter(isPositive),
      reasonsAgainst: optionVerdicts.filter((verdict) => !isPositive(verdict)),
    };
  });
  // The sort is stable, so ties preserve the option order.
  return ranked.sort((a, b) => Number(a.isExcluded) - Number(b.isExcluded) || b.score - a.score);
}

/** Builds an option's verdicts from [when, weight, reason, source] tuples. */
export function verdictsOf(
  option: string,
  rows: readonly (readonly [when: string, weight: Weight, reason: string, source: string])[],
): readonly Verdict[] {
  return rows.map(([when, weight, reason, source]) => ({ option, when, weight, reason, source }));
}
