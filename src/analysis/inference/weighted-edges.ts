import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { competingCalls } from "./rules/weighted-calls.ts";
import { createSketch } from "./sketch.ts";

/**
 * Returns the IDs of the connections whose source picks one target per request, so that a typed percentage is a routing
 * weight.
 */
export function findWeightedEdges(design: Design, { keepsGuesses = false } = {}): ReadonlySet<string> {
  const { edges } = createSketch(design, [], { keepsGuesses });
  return new Set(edges.filter((edge) => competingCalls(edge).length > 0).map(({ record }) => record.id));
}

/**
 * Returns the percentages of these routers that must become weights. A percentage is stored as `calls` per request
 * while its router has one target.
 */
export function sharesToReweigh(
  edges: Iterable<DesignEdge>,
  routers: ReadonlySet<string | undefined>,
  weighted: ReadonlySet<string>,
): readonly { readonly edge: DesignEdge; readonly share: number }[] {
  return [...edges].flatMap((edge) => {
    if (edge.guessed === undefined || !routers.has(edge.source) || !weighted.has(edge.id)) return [];
    const { calls, weight } = userSettings(edge);
    return typeof calls === "number" && calls < 1 && weight === undefined ? [{ edge, share: calls }] : [];
  });
}
