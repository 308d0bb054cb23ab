import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { edgeCallRate } from "#src/core/compile/results/edge-reports.ts";
import type { Design, ScenarioEffect, Settings } from "#src/core/design/document.ts";
import { type NodeLoad, withReplicaLoads } from "#src/core/results/loads-report.ts";
import type { OutageReport } from "#src/core/results/outage-report.ts";
import { descending, getOrCreate, indexById, maxBy } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant, type Variant, type VariantBase, VariantBudget } from "#src/core/what-if/variant.ts";
import { type Decision, replaceGuess } from "./decide-guess.ts";
import { type Guess, type GuessKey, guessId, isMinor, isTraitGuess } from "./guess.ts";
import { listGuesses, type VerdictChanges } from "./list-guesses.ts";

export interface GuessTrialOptions {
  readonly load: number;
  readonly whatIfEffects: readonly ScenarioEffect[];
  readonly guess: GuessKey;
  readonly alternatives: readonly Settings[];
}

export interface GuessOutcome {
  /** Calls per second over the connection, or requests per second to the component. */
  readonly traffic: number;
  /**
   * Utilization of the connection's target, or of the busiest component for a rate guess. Null if capacity is
   * unlimited.
   */
  readonly utilization: number | null;
  /** For a guess about a router's targets: the least available journey through the router. */
  readonly downtime?: OutageReport | undefined;
}

/**
 * Analyzes the design with the guessed value, and then with each alternative. An entry is null if its analysis fails.
 */
export function tryAlternatives(
  design: Design,
  catalog: Catalog,
  { load, whatIfEffects: scenarioEffects, guess, alternatives }: GuessTrialOptions,
): readonly (GuessOutcome | null)[] {
  const context = { design, catalog, whatIfEffects: scenarioEffects };
  return [null, ...alternatives].map((values) => {
    const variant = evaluateDecision(context, values && { ...guess, values }, load);
    if (variant === null) return null;
    const { compiled, solution } = variant;
    const loads = withReplicaLoads(variant.loads());
    const edge = guess.type === "connection" ? design.edges.get(guess.record) : undefined;
    const node =
      guess.type === "rate"
        ? maxBy(loads, (item) => item.demandUtilization)
        : loads.find(({ id }) => id === (edge?.target ?? guess.record));
    const index = compiled.resolved.edges.findIndex((resolved) => resolved.edge.id === edge?.id);
    return {
      traffic: edge === undefined ? (node?.arrivalsPerSecond ?? 0) : edgeCallRate(compiled, solution(), index),
      utilization: node?.capacityPerSecond == null ? null : node.demandUtilization,
      ...(guess.type === "targets" && { downtime: worstJourneyThrough(variant, guess.record) }),
    };
  });
}

function worstJourneyThrough({ analysis, report }: Variant, id: string): OutageReport | undefined {
  const node = analysis.compiled.resolved.nodeById.get(id)?.index ?? -1;
  return maxBy(
    report().journeys.filter((_, index) => analysis.loadIndependent.nodesOfJourney[index]?.includes(node)),
    (item) => item.downtimeMinutesPerYear,
  );
}

function evaluateDecision(base: VariantBase, decision: Decision | null, load: number): Variant | null {
  const changed = decision === null ? succeed(base.design) : replaceGuess(base.design, decision);
  return changed.ok ? evaluateVariant(base, { design: changed.value }, load) : null;
}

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

export interface GuessTrials {
  readonly guess: Guess;
  /** The alternatives that the budget covered. */
  readonly variants: Variant[];
}

interface Trials {
  readonly changes: VerdictChanges;
  /** Only for the guesses about a client's mix or a component's type or behavior, which questions reuse. */
  readonly trials: readonly GuessTrials[];
}

const trialsByState = new WeakMap<SolvedState, Trials>();

export function tryGuesses(state: SolvedState): Trials {
  return getOrCreate(trialsByState, state, () => runTrials(state));
}

/** Finds the guesses whose alternatives change whether the design is overloaded or meets its SLOs. */
export function findVerdictChanges(state: SolvedState): VerdictChanges {
  return tryGuesses(state).changes;
}

function runTrials(state: SolvedState): Trials {
  const { design, report } = state;
  // Traits change no metric.
  const guesses = sortByRisk(
    listGuesses(design, report).filter(({ type }) => !isTraitGuess(type)),
    state,
  );
  const budget = trialBudget(state, maxTrials);
  const trials = guesses
    .filter(({ type }) => !["connection", "targets", "product"].includes(type))
    .map((guess): GuessTrials => ({ guess, variants: [] }));
  const changes: Record<string, boolean> = {};
  // The first alternative is the most likely to add load, so try it for every guess before trying any second
  // alternative.
  for (let index = 0; guesses.some((guess) => !(guessId(guess) in changes)); index += 1) {
    for (const guess of guesses.filter((pending) => !(guessId(pending) in changes))) {
      const alternative = guess.alternatives[index];
      if (alternative !== undefined) {
        if (!budget.take()) return { changes, trials };
        const trial = evaluateDecision(state, { ...guess, values: alternative.values }, report.load);
        if (trial !== null) trials.find((each) => each.guess === guess)?.variants.push(trial);
        if (trial !== null && hasDifferentVerdict(state, trial)) changes[guessId(guess)] = true;
      }
      if (index + 1 >= guess.alternatives.length) changes[guessId(guess)] ??= false;
    }
  }
  return { changes, trials };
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
    return (nodes.get(source)?.arrivalsPerSecond ?? 0) / (nodes.get(target)?.capacityPerSecond || Number.MAX_VALUE);
  };
  return guesses.toSorted(descending(risk));
}

function isOverCapacity({ demandUtilization }: NodeLoad): boolean {
  return demandUtilization > 1;
}

function hasDifferentVerdict({ report }: SolvedState, trial: Variant): boolean {
  const { verdict, nodes, omitted } = report;
  // Utilization is much cheaper to compute than latency or availability, and it decides the verdict if there are no
  // SLOs.
  const parts = trial.loads();
  const isSaturated = parts.some(({ saturated }) => saturated);
  if (isSaturated !== nodes.some(({ saturated }) => saturated)) return true;
  // Also compare offered load with capacity, because a component over its quota rejects requests and never saturates.
  if (parts.some(isOverCapacity) !== nodes.some(isOverCapacity)) return true;
  if (isSaturated || verdict.slos.length === 0) return false;
  // An SLO that was too expensive to evaluate counts as missed, which only another report reproduces.
  return (omitted === undefined ? trial.passes() : trial.report().verdict.passed) !== verdict.passed;
}
