import type { Design } from "#src/core/design/document.ts";
import type { ImportSource } from "./graph-reader.ts";
import { isMeasuredGraph } from "./imported-graph.ts";
import { matchComponents } from "./match-components.ts";

/** Returns true if the source describes this design, so that updating it is a better default than adding a design. */
export function matchesDesign({ graph, files }: ImportSource, design: Design): boolean {
  const matches = matchComponents(graph, design, files[0].path);
  const components = graph.components.filter(({ isGroup, skipped, kind }) => !isGroup && !skipped && kind !== "client");
  const matched = components.filter(({ key }) => matches.has(key)).length;
  // Traces often cover only part of a design, or services that it doesn't show yet.
  const needed = isMeasuredGraph(graph) ? 1 : Math.min(components.length, design.nodes.size) / 2;
  return matched > 0 && matched >= needed;
}
