import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";

/** Returns the most likely traffic source: the first client, or else the first component that isn't a group. */
export function findLikelySource(design: Design, catalog: ReadonlyMap<string, ComponentKind>): string | null {
  const nodes = [...design.nodes.values()].filter((node) => catalog.get(node.kind)?.isContainer === false);
  return (nodes.find((node) => node.kind === "client") ?? nodes[0])?.id ?? null;
}
