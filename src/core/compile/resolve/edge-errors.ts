import type { Problem } from "#src/core/design/document.ts";
import { nameOf } from "./display-names.ts";
import type { ResolvedDesign } from "./resolved-design.ts";

/**
 * Finds errors that depend on component types: edges attached to containers, and hit or miss conditions with no cache.
 */
export function findEdgeErrors(resolved: ResolvedDesign): readonly Problem[] {
  const problems: Problem[] = [];
  for (const edge of resolved.edges) {
    const path = `$.edges[${edge.index}]`;
    for (const [end, node] of [
      ["source", edge.source],
      ["target", edge.target],
    ] as const) {
      if (node.kind.isContainer) {
        problems.push({
          code: "not-allowed",
          path: `${path}.${end}`,
          message: `Can't connect "${node.node.id}" because its type (${node.kind.title.toLowerCase()}) is a container.`,
          expected: "a component that isn't a container",
        });
      }
    }
    if (edge.condition === "hit" || edge.condition === "miss") {
      const cache = edge.of === null ? undefined : resolved.nodeById.get(edge.of);
      if (cache === undefined || cache.hitRatio === null) {
        problems.push({
          code: "bad-value",
          path: `${path}.settings.${cache === undefined && edge.of === null ? "condition" : "of"}`,
          message: `${nameOf(edge.source)} calls ${nameOf(edge.target)} only on a cache ${edge.condition}, but ${edge.of === null ? "it calls no cache" : `"${edge.of}" isn't a cache`}.`,
          expected:
            edge.of === null
              ? `a connection from ${nameOf(edge.source)} to a cache, or another condition`
              : "a cache ID in `of`",
        });
      }
    }
  }
  for (const journey of resolved.design.journeys.values()) {
    const source = resolved.nodeById.get(journey.source);
    if (source?.kind.isContainer === true) {
      problems.push({
        code: "not-allowed",
        path: `$.journeys[${[...resolved.design.journeys.keys()].indexOf(journey.id)}].source`,
        message: `A journey can't start at "${journey.source}" because it is a container.`,
        expected: "the ID of a client or another component that isn't a container",
      });
    }
  }
  return problems;
}
