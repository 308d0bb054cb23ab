import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { mapRecords, omit, withField } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, DesignEdge, Journey, Step } from "#src/core/design/document.ts";
import { compareSteps } from "#src/core/design/text/parse-step.ts";
import { appendTo, nonEmpty, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type DrawnStep, numberedSteps } from "./numbered-steps.ts";

type Edges = Design["edges"];

const listSteps = memoize((edges: Edges): readonly DrawnStep[] => {
  const byNumber = new Map<Step, string[]>();
  for (const { id, steps } of edges.values()) for (const number of unique(steps ?? [])) appendTo(byNumber, number, id);
  const drawn = Array.from(byNumber, ([number, ids]) => ({ number, edges: ids }));
  return drawn.sort((first, second) => compareSteps(first.number, second.number));
});

const listMarkers = memoize(
  (edges: Edges): ReadonlyMap<string, string> =>
    new Map([...edges.values()].flatMap(({ id, steps }) => (steps?.length ? [[id, steps.join(", ")] as const] : []))),
);

/** Returns the diagram's steps in order. Their numbers can have gaps. */
export function drawnSteps(design: Design, catalog: Catalog): readonly DrawnStep[] {
  return listSteps(withStoredSteps(design, catalog).edges);
}

/** Returns the text of each connection's step marker, such as "2" or "2, 5". */
export function edgeStepNumbers(design: Design, catalog: Catalog): ReadonlyMap<string, string> {
  return listMarkers(withStoredSteps(design, catalog).edges);
}

export function hasStepNumbers(design: Design, catalog: Catalog): boolean {
  return edgeStepNumbers(design, catalog).size > 0;
}

export function isSameStep(first: DrawnStep, second: DrawnStep | undefined): boolean {
  return first.number === second?.number && sameJson(first.edges.toSorted(), second.edges.toSorted());
}

/** Returns true if the diagram has exactly these numbers. */
export function showsSteps(design: Design, catalog: Catalog, steps: readonly DrawnStep[]): boolean {
  const drawn = drawnSteps(design, catalog);
  return drawn.length > 0 && drawn.length === steps.length && drawn.every((step, at) => isSameStep(step, steps[at]));
}

export function withEdgeSteps(edge: DesignEdge, numbers: readonly Step[]): DesignEdge {
  const steps = unique(numbers).sort(compareSteps);
  return sameJson(steps, edge.steps ?? []) ? edge : withField(edge, "steps", nonEmpty(steps));
}

/** Replaces all step numbers. */
export function withSteps(design: Design, steps: readonly DrawnStep[]): Design {
  const numbers = new Map<string, Step[]>();
  for (const { number, edges } of steps) for (const id of edges) appendTo(numbers, id, number);
  return {
    ...design,
    edges: mapRecords(design.edges, (edge) => withEdgeSteps(edge, numbers.get(edge.id) ?? [])),
    journeys: mapRecords(design.journeys, (journey) => (journey.numbered ? omit(journey, "numbered") : journey)),
  };
}

/** Sets the journey that titles the step legends, in every view. */
export function withLegendJourney(design: Design, journeyId: string | undefined): Design {
  const update = (item: Annotation): Annotation =>
    item.shows === "steps" && item.of !== journeyId ? withField(item, "of", journeyId) : item;
  const { annotations, views, shown } = design;
  return {
    ...design,
    annotations: mapRecords(annotations, update),
    views: mapRecords(views, (view) =>
      view.annotations?.some(({ shows }) => shows) ? { ...view, annotations: view.annotations.map(update) } : view,
    ),
    ...(shown && { shown: { ...shown, main: withLegendJourney(shown.main, journeyId) } }),
  };
}

export function numberedJourneyOf({ journeys }: Design): Journey | undefined {
  return [...journeys.values()].find(({ numbered }) => numbered);
}

/**
 * Moves the numbers of a journey that a file marks as `numbered` to its connections, where no guess can change them.
 * A design with an error has no steps, so it keeps the mark until the error is fixed.
 */
export const withStoredSteps = memoize((design: Design, catalog: Catalog): Design => {
  const journey = numberedJourneyOf(design);
  const steps = journey === undefined ? [] : numberedSteps(design, catalog, journey.id);
  if (journey === undefined || steps.length === 0) return design;
  return withLegendJourney(withSteps(design, steps), journey.id);
});
