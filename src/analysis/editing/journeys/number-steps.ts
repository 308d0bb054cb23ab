import { catalog } from "#library/catalog.ts";
import {
  drawnSteps,
  withEdgeSteps,
  withLegendJourney,
  withSteps,
  withStoredSteps,
} from "#src/analysis/appearance/drawn-steps.ts";
import { type DrawnStep, numberedSteps } from "#src/analysis/appearance/numbered-steps.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { put, reject } from "#src/core/design/commands/command-result.ts";
import { edgeCommand } from "#src/core/design/commands/edit-record.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import type { Command, Design, Step } from "#src/core/design/document.ts";
import { quote } from "#src/core/design/file/validation-error.ts";
import { limits, overLimit } from "#src/core/design/limits.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { parseStep, stepRule, wholeStepOf } from "#src/core/design/text/parse-step.ts";
import { excluding, maxBy, unique } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { asJourney } from "./as-journey.ts";

/** Returns a connection's numbers, also if they still come from a numbered journey. */
export function edgeStepsOf(design: Design, id: string): readonly Step[] {
  return withStoredSteps(design, catalog).edges.get(id)?.steps ?? noSteps;
}

const noSteps: readonly Step[] = [];

/** Sets a connection's numbers, and changes no others. */
export const setEdgeSteps = edgeCommand<{ readonly steps: readonly Step[] }>((design, edge, args) => {
  if (args.steps.length > limits.steps) return reject({ ...overLimit(limits.steps, "steps"), path: ["edges"] });
  const steps: Step[] = [];
  for (const typed of args.steps) {
    const step = parseStep(`${typed}`);
    if (step === undefined) {
      const message = `${quote(`${typed}`)} isn't a step.`;
      return reject({ code: "bad-value", path: ["edges"], message, expected: stepRule });
    }
    steps.push(step);
  }
  const numbered = withSteps(design, drawnSteps(design, catalog));
  return succeed({ ...numbered, edges: put(numbered.edges, withEdgeSteps(edge, steps)) });
});

/** Gives a connection the number after the highest. */
export const appendStep = edgeCommand<object>((design, { id }) => {
  const highest = wholeStepOf(drawnSteps(design, catalog).at(-1)?.number ?? 0);
  return setEdgeSteps(design, { id, steps: [...edgeStepsOf(design, id), highest + 1] });
});

/** Removes a connection's numbers. Later steps close the gap, unless another connection shares the step. */
export const skipStep = edgeCommand<object>((design, { id }) => {
  const steps = drawnSteps(design, catalog).map(({ number, edges }) => ({ number, edges: excluding(edges, [id]) }));
  const wholeSteps = (list: readonly DrawnStep[]): readonly number[] =>
    unique(list.map(({ number }) => wholeStepOf(number)));
  const freed = excluding(wholeSteps(steps), wholeSteps(steps.filter(({ edges }) => edges.length > 0)));
  const moveUp = ({ number, edges }: DrawnStep): DrawnStep => {
    const whole = wholeStepOf(number);
    const moved = whole - freed.filter((step) => step < whole).length;
    return { number: typeof number === "number" ? moved : number.replace(`${whole}`, `${moved}`), edges };
  };
  return succeed(withSteps(design, steps.map(moveUp)));
});

/** Swaps a connection's first step with the previous or the next step. */
export const moveStep = edgeCommand<{ readonly by: -1 | 1 }>((design, { id }, { by }) => {
  const steps = drawnSteps(design, catalog);
  const index = steps.findIndex(({ edges }) => edges.includes(id));
  const moved = steps[index];
  const other = steps[index + by];
  if (moved === undefined || other === undefined) return succeed(design);
  const swapped = [
    { ...moved, number: other.number },
    { ...other, number: moved.number },
  ];
  return succeed(withSteps(design, [...excluding(steps, [moved, other]), ...swapped]));
});

export const clearSteps: Command<null> = (design) => succeed(withLegendJourney(withSteps(design, []), undefined));

/** Replaces all numbers with those of a journey or row, or of a client's longest journey. */
export const copySteps: Command<{ readonly journeyId: string } | { readonly source: string }> = (design, from) => {
  const traced = "source" in from ? longestJourneyFrom(design, from.source) : asJourney(design, from.journeyId);
  const steps = numberedSteps(traced.design, catalog, traced.journeyId);
  if (steps.length === 0) {
    const message = "The journey has no steps yet. Connect its client, and fix any errors in the design.";
    return reject({ code: "not-allowed", path: ["journeys"], message, expected: "a journey with steps" });
  }
  const legendJourney = design.journeys.has(traced.journeyId) ? traced.journeyId : undefined;
  return succeed(withLegendJourney(withSteps(design, steps), legendJourney));
};

/** A client without a journey is traced in a copy of the design, which is never stored. */
function longestJourneyFrom(stored: Design, source: string): ReturnType<typeof asJourney> {
  const rated = journeysFrom(stored, source).length === 0 ? setRate(stored, { source, ratePerSecond: 0 }) : null;
  const design = rated?.ok ? updateGuesses(stored, rated.value) : stored;
  const longest = maxBy(journeysFrom(design, source), ({ id }) => numberedSteps(design, catalog, id).length);
  return { design, journeyId: longest?.id ?? "" };
}
