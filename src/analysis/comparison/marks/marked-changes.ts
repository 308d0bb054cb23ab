import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { type ChangeMarker, compareDesigns } from "../compare-designs.ts";

/** The differences that a diagram marks. */
export interface MarkedChanges {
  /** Keyed by node, edge, or annotation ID. */
  readonly markers: ReadonlyMap<string, ChangeMarker>;
  /** The design before the changes, which has the removed items. */
  readonly earlier: Design;
}

/** Finds the items to mark on a diagram of `later`. It needs no analysis. */
export function markChanges(earlier: Design, later: Design, catalog: Catalog): MarkedChanges {
  const before = { design: earlier, report: null };
  const after = { design: later, report: null };
  return { earlier, markers: compareDesigns({ before, after, catalog }).markers };
}

/** Positions the earlier design as a diagram's view does. */
export function inViewOf({ shown }: Design, changes: MarkedChanges): MarkedChanges {
  if (shown === undefined) return changes;
  const view = changes.earlier.views.get(shown.view.id) ?? shown.view;
  return { ...changes, earlier: diagramOf(changes.earlier, view) };
}
