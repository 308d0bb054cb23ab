import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { evaluateVariant, type Variant, VariantBudget } from "#src/analysis/what-if/variant.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { isOverloaded, isThrottled } from "#src/core/results/loads-report.ts";
import { passesAsRead } from "#src/core/results/verdict-report.ts";
import { descending, indexById } from "#src/core/util/collections.ts";
import { replaceGuess } from "./decide-guess.ts";
import { type Guess, guessId, isMinor, isTraitGuess } from "./guess.ts";
import { listGuesses, type VerdictChanges } from "./list-guesses.ts";

/**
 * Limits the alternatives to test: their count times the design's size can't exceed this. A 200-component design gets
 * about three.
 */
const workBudget = 1200;
const maxTrials = 40;

/** @param scale multiplies the work that a large design gets */
export function trialBudget({ design, analysis, report }: SolvedState, max: number, scale = 1): VariantBudget {
  const size = Math.max(design.nodes.size + design.edges.size, analysis.compiled.model.calls.length);
  return new VariantBudget(report.isUnsolved === true ? 0 : Math.min(max, (scale * workBudget) / size));
}

export interface SharedGuess extends Guess {
  /** The equal members of a set that have this guess. A trial changes all of them. */
  readonly members?: readonly string[];
}

export interface GuessTrials {
  readonly guess: SharedGuess;
  /** The alternatives that the budget covered. */
  readonly variants: Variant[];
  /** Undefined if the budget ran out first. */
  changesVerdict?: boolean;
}

interface Trial {
  readonly variant: Variant | null;
  readonly changesVerdict: boolean;
}

/** By guess and alternative, so that the questions and the list of guesses share their trials. */
const trialsByState = new WeakMap<SolvedState, Map<string, Trial>>();

/** Finds the guesses whose alternatives change whether the design is overloaded or meets its SLOs. */
export function findVerdictChanges(state: SolvedState): VerdictChanges {
  return Object.fromEntries(
    tryGuesses(state, guessesToTry(state)).flatMap(({ guess, changesVerdict }) =>
      changesVerdict === undefined ? [] : [[guessId(guess), changesVerdict]],
    ),
  );
}

export function guessesToTry(
  { design, report }: SolvedState,
  isWanted = (_: Guess): boolean => true,
): readonly Guess[] {
  // Traits change no metric.
  return listGuesses(design, report).filter((each) => !isTraitGuess(each.type) && isWanted(each));
}

/** Tries each guess's alternatives until one changes the verdict. */
export function tryGuesses(state: SolvedState, guesses: readonly SharedGuess[]): readonly GuessTrials[] {
  const all = sortByRisk(guesses, state).map((guess): GuessTrials => ({ guess, variants: [] }));
  const budget = trialBudget(state, maxTrials);
  const isOpen = ({ changesVerdict }: GuessTrials): boolean => changesVerdict === undefined;
  // The first alternative is the most likely to add load, so try it for every guess before trying any second
  // alternative.
  for (let index = 0; all.some(isOpen); index += 1) {
    for (const trials of all.filter(isOpen)) {
      const { guess } = trials;
      const alternative = guess.alternatives[index];
      if (alternative !== undefined) {
        if (!budget.take()) return all;
        const { variant, changesVerdict } = runTrial(state, { ...guess, values: alternative.values }, index);
        if (variant !== null) trials.variants.push(variant);
        if (changesVerdict) trials.changesVerdict = true;
      }
      if (index + 1 >= guess.alternatives.length) trials.changesVerdict ??= false;
    }
  }
  return all;
}

function runTrial(state: SolvedState, decision: SharedGuess, index: number): Trial {
  const { members = [decision.record] } = decision;
  const trials = trialsByState.getOrInsertComputed(state, () => new Map<string, Trial>());
  return trials.getOrInsertComputed(`${guessId(decision)} ${members.length} ${index}`, () => {
    const changed = applyEach(state.design, members, (design, record) => replaceGuess(design, { ...decision, record }));
    const variant = changed.ok ? evaluateVariant(state, { design: changed.value }, state.report.load) : null;
    return { variant, changesVerdict: variant !== null && hasDifferentVerdict(state, variant) };
  });
}

/**
 * Sorts guesses by risk. Request rates come first. Connections follow, by how busy the target would be with all of the
 * caller's traffic.
 */
function sortByRisk(guesses: readonly Guess[], { design, report }: SolvedState): readonly Guess[] {
  const nodes = indexById(report.nodes);
  const risk = (guess: Guess): number => {
    if (guess.type !== "connection") return guess.type === "rate" ? Number.MAX_VALUE : isMinor(guess) ? -2 : -1;
    const { source = "", target = "" } = design.edges.get(guess.record) ?? {};
    return (nodes.get(source)?.demandPerSecond ?? 0) / (nodes.get(target)?.capacityPerSecond || Number.MAX_VALUE);
  };
  return guesses.toSorted(descending(risk));
}

function hasDifferentVerdict({ report }: SolvedState, trial: Variant): boolean {
  const { verdict, nodes, omitted } = report;
  // Utilization is much cheaper to compute than latency or availability, and it decides the verdict if there are no
  // SLOs.
  const loads = trial.loads();
  if ([isOverloaded, isThrottled].some((hasState) => loads.some(hasState) !== nodes.some(hasState))) return true;
  if (loads.some(isOverloaded) || verdict.slos.length === 0) return false;
  // An SLO that was too expensive to evaluate counts as missed, which only another report reproduces.
  return (omitted === undefined ? trial.passes() : passesAsRead(trial.report().verdict)) !== passesAsRead(verdict);
}
