import { catalog } from "#library/catalog.ts";
import { type Topology, topologyOf } from "#src/analysis/metrics/diagrams/shard-diagram-layout.ts";
import { findShardLabels } from "#src/analysis/sets/shard-labels.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, type Slice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";

/** Returns null unless the node is a database that can have shards and replicas. */
export function topologyIn(design: Design, id: string | null | undefined): Topology | null {
  const node = design.nodes.get(id ?? "");
  // A label's shards are already on the canvas.
  if (node !== undefined && findShardLabels(design, catalog).has(node.id)) return null;
  return topologyOf(node, catalog.get(node?.kind ?? ""));
}

export function isExpandable(design: Design, id: string | undefined): boolean {
  const topology = topologyIn(design, id);
  return topology !== null && (topology.shards > 1 || topology.replicasPerShard > 0);
}

/** These tools store the points that the user draws, so they need the canvas in its stored layout. */
const drawingTools: ReadonlySet<unknown> = new Set(["pen", "arrow", "line"]);

/** The ID of the database that the canvas shows with its shards and replicas. One database is expanded at a time. */
export const expandedNodeSlice: Slice<string | null> = defineSlice<string | null>((session) => {
  const ui = uiStore(session);
  session.store.subscribe(({ design, tool }, before) => {
    const id = ui.get(expandedNodeSlice);
    if (id === null) return;
    const isDrawing = tool !== before.tool && drawingTools.has(tool);
    // A database with one shard stays expanded, because typing "16" into Shards passes through 1.
    if (isDrawing || topologyIn(design, id) === null) ui.set(expandedNodeSlice, null);
  });
  return null;
});

export function useIsExpanded(id: string): boolean {
  return useUi(expandedNodeSlice, (expanded) => expanded === id);
}

export function toggleExpanded(session: Session, id: string): void {
  const ui = uiStore(session);
  ui.set(expandedNodeSlice, ui.get(expandedNodeSlice) === id ? null : id);
}
