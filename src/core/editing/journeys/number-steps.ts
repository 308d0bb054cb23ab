import { catalog } from "#library/catalog.ts";
import { type NumberedStep, numberedSteps } from "#src/core/appearance/numbered-steps.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import type { Command, Journey } from "#src/core/design/document.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { updateGuesses } from "#src/core/inference/update-guesses.ts";
import { mapValues, maxBy } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";

/** Shows one journey's step numbers in place of any other's. Without an ID, it hides them. */
export const numberJourney: Command<string | undefined> = (design, id) => {
  const journeys = mapValues(design.journeys, (journey) => {
    if (journey.id === id) return { ...journey, numbered: true };
    return journey.numbered ? omit(journey, "numbered") : journey;
  });
  return succeed({ ...design, journeys });
};

interface StepSource {
  readonly source: string;
  /** A journey that uses one of these connections comes first, wherever it starts. */
  readonly edges?: ReadonlySet<string>;
}

/** Numbers a client's longest journey. A client without one gets the journeys of a request rate of 0. */
export const numberStepsFrom: Command<StepSource> = (design, { source, edges }) => {
  const hasJourney = journeysFrom(design, source).length > 0;
  const rated = hasJourney ? succeed(design) : setRate(design, { source, ratePerSecond: 0 });
  if (!rated.ok) return rated;
  const inferred = updateGuesses(design, rated.value);
  const stepsOf = ({ id }: Journey): readonly NumberedStep[] => numberedSteps(inferred, catalog, id);
  const users = [...inferred.journeys.values()].filter((journey) =>
    stepsOf(journey).some((step) => step.edges.some((id) => edges?.has(id))),
  );
  const longest = maxBy(users.length > 0 ? users : journeysFrom(inferred, source), (each) => stepsOf(each).length);
  return numberJourney(inferred, longest?.id);
};
