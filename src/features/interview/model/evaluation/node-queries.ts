import { catalog } from "#library/catalog.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { journeyLabel, nodeNames } from "#src/core/design/names.ts";
import { callsFrom, edgesTo } from "#src/core/design/queries.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";

export const categoryOf = (node: DesignNode | undefined): string | undefined => catalog.get(node?.kind ?? "")?.role;

export const isIn = (design: Design, id: string, ...categories: readonly string[]): boolean =>
  categories.includes(categoryOf(design.nodes.get(id)) ?? "");

export const isHandler = (design: Design, id: string): boolean =>
  !["source", "router"].includes(categoryOf(design.nodes.get(id)) ?? "source");

export const nodesOf = (design: Design, ids: readonly string[]): readonly DesignNode[] => lookUpAll(design.nodes, ids);

export const sourcesOf = (design: Design, id: string): readonly DesignNode[] =>
  edgesTo(design, id).flatMap(({ source }) => design.nodes.get(source) ?? []);

export const namesOf = (design: Design, ids: readonly string[]): string => summarizeNames(nodeNames(design, ids));

/** Quotes even "Reads", so that the journey takes a singular verb. */
export const quoteJourney = (design: Design, id: string): string => `“${journeyLabel(design, id)}”`;

/** Returns true if calls lead from the journey's source to a handler. Doesn't check metrics. */
export function isJourneyConnected(design: Design, journey: string): boolean {
  const reached = reachableFrom([design.journeys.get(journey)?.source ?? ""], (id) =>
    callsFrom(design, id).flatMap(({ target, settings }) => {
      const only = settings?.["journeys"];
      return !Array.isArray(only) || only.includes(journey) ? target : [];
    }),
  );
  return [...reached].some((id) => isHandler(design, id));
}
