import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { ascending, findById } from "#src/core/util/collections.ts";
import { componentGuesses } from "./component-guesses.ts";
import { connectionGuess } from "./connection-guess.ts";
import { type Guess, type GuessKey, guessId, guessTableOf, isMinor, isTraitGuess } from "./guess.ts";
import { rateGuesses } from "./rate-guesses.ts";
import { targetGuess } from "./target-guess.ts";
import { traitGuess } from "./trait-guess.ts";

/** Maps each `guessId` to whether an alternative changes the verdict. Omits guesses that were too expensive to test. */
export type VerdictChanges = Readonly<Record<string, boolean>>;

type Edges = Pick<AnalysisReport, "edges"> | null;

/**
 * Lists every guess in a design, starting with those that can change the verdict and ending with component settings.
 */
export function listGuesses(design: Design, report: Edges, changes: VerdictChanges = {}): readonly Guess[] {
  const reports = new Map(report?.edges.map((edge) => [edge.id, edge]));
  const rank = (guess: Guess): number => (changes[guessId(guess)] === true ? 0 : isMinor(guess) ? 2 : 1);
  return [
    ...rateGuesses(design),
    ...[...design.edges.values()].flatMap((edge) => connectionGuess(design, edge, reports.get(edge.id)) ?? []),
    ...[...design.nodes.values()].flatMap((node) => targetGuess(design, node) ?? []),
    ...[...design.nodes.values()].flatMap((node) => componentGuesses(design, node)),
    ...[...design.nodes.values(), ...design.edges.values(), ...design.journeys.values()].flatMap(
      (owner) => traitGuess(design, owner) ?? [],
    ),
  ].sort(ascending(rank));
}

export function findGuess(design: Design, report: Edges, { type, record }: GuessKey): Guess | null {
  if (isTraitGuess(type)) {
    const owner = design[guessTableOf(type)].get(record);
    return owner === undefined ? null : traitGuess(design, owner);
  }
  if (type === "rate") return rateGuesses(design).find((guess) => guess.record === record) ?? null;
  if (type === "connection") {
    const edge = design.edges.get(record);
    const edgeReport = findById(report?.edges, record);
    return edge === undefined ? null : connectionGuess(design, edge, edgeReport);
  }
  const node = design.nodes.get(record);
  if (node !== undefined && type === "targets") return targetGuess(design, node);
  return node === undefined ? null : (componentGuesses(design, node).find((guess) => guess.type === type) ?? null);
}
