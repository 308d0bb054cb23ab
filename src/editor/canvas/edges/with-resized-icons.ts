import type { NodeChange } from "@xyflow/react";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";

/** Keeps lines attached to the icons that the user is resizing, while the design still has their old sizes. */
export function withResizedIcons(
  edges: readonly EdgeEnds[],
  { nodes }: Design,
  changes: readonly NodeChange[],
): readonly EdgeEnds[] {
  const icons = new Map<string, Box>();
  for (const change of changes) {
    if (change.type !== "dimensions" || !change.setAttributes || change.dimensions === undefined) continue;
    const node = nodes.get(change.id);
    const icon = iconBoxOf(node && { ...node, size: change.dimensions });
    if (icon !== undefined) icons.set(change.id, icon);
  }
  return edges.map((edge) => {
    if (!icons.has(edge.source) && !icons.has(edge.target)) return edge;
    const source = icons.get(edge.source) ?? edge.icons?.source;
    const target = icons.get(edge.target) ?? edge.icons?.target;
    return { ...edge, icons: { source, target } };
  });
}
