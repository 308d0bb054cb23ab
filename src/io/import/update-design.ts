import type { Design } from "#src/core/design/document.ts";
import type { ImportSource } from "./read-files.ts";

/** Returns true if the source describes this design, so that updating it is a better default than adding a design. */
export function matchesDesign({ graph }: ImportSource, { nodes }: Design): boolean {
  const names = new Set([...nodes.values()].map(({ name }) => name));
  return graph.components.some(({ name }) => names.has(name));
}
