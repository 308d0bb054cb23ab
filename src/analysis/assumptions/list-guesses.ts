import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { ascending } from "#src/core/util/collections.ts";
import { componentGuesses } from "./component-guesses.ts";
import { connectionGuess } from "./connection-guess.ts";
import { type Guess, guessId, isMinor } from "./guess.ts";
import { rateGuesses } from "./rate-guesses.ts";
import { setGuess, targetGuesses } from "./target-guess.ts";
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
    ...[...new Set(findSets(design, catalog).values())].flatMap((set) => setGuess(design, set) ?? []),
    ...[...design.edges.values()].flatMap((edge) => connectionGuess(design, edge, reports.get(edge.id)) ?? []),
    ...targetGuesses(design),
    ...[...modeledDesign(design, catalog).nodes.values()].flatMap((node) => componentGuesses(design, node)),
    ...[...design.nodes.values(), ...design.edges.values(), ...design.journeys.values()].flatMap(
      (owner) => traitGuess(design, owner) ?? [],
    ),
  ].sort(ascending(rank));
}
