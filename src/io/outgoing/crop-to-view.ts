import { catalog } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { shownNodeIds } from "#src/analysis/appearance/views/view-members.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { withoutDependents } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type View, visibleSubset } from "#src/core/design/views/view.ts";
import { definedFields, excluding } from "#src/core/util/collections.ts";

/** Returns the view with a list of what it shows now, so that it hides the same components in any proposal. */
export function withFixedMembers(design: Design, view: View): View {
  const { journey: _journey, group: _group, ...rest } = view;
  const members = [...shownNodeIds(design, view)];
  return { ...rest, members, excluded: excluding([...design.nodes.keys()], members) };
}

/**
 * Returns a design that has only what a view draws. It has no traffic, because the metrics of a part of a system would
 * be wrong.
 */
export function cropToView(design: Design, view: View): Design {
  const diagram = withLiveTables(diagramOf(design, view), catalog);
  const { nodes, edges, annotations } = visibleSubset(diagram);
  const cropped: Design = {
    ...emptyDesign(design.name),
    ...definedFields({ cardStyle: design.cardStyle, about: design.about }),
    nodes,
    edges,
    annotations: mapRecords(annotations, ({ shows: _shows, of: _of, ...annotation }) => annotation),
    images: design.images,
  };
  return withoutDependents(cropped, diagram.shown?.hidden ?? new Set(), new Set(design.journeys.keys()));
}
