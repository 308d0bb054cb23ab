import { catalog, kindTitle } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { layoutOf } from "#src/core/design/prune-views.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import type { View } from "#src/core/design/views/view.ts";

interface SearchableItem {
  readonly id: string;
  readonly label: string;
  /** The item's type, or the endpoints of a connection. */
  readonly hint: string;
  /** The view to open. */
  readonly view?: View;
}

/** Lists everything that has text, in every diagram: components, notes, frames, labeled connections, and views. */
export function listSearchableItems(design: Design): readonly SearchableItem[] {
  const nodes = [...design.nodes.values()].map(({ id, kind }) => ({
    id,
    label: nodeName(design, id),
    hint: kindTitle(kind),
  }));
  const views = [...design.views.values()].flatMap((view) => [
    { id: view.id, label: recordName(view), hint: "View", view },
    ...listAnnotations(layoutOf(design, view), design).map((item) => ({
      ...item,
      hint: `${item.hint} in ${recordName(view)}`,
      view,
    })),
  ]);
  const edges = [...design.edges.values()].flatMap(({ id, name = "", source, target }) => {
    const hint = `${nodeName(design, source)} → ${nodeName(design, target)}`;
    return name.trim() === "" ? [] : [{ id, label: name, hint }];
  });
  return [...nodes, ...listAnnotations(design, design), ...edges, ...views];
}

function listAnnotations(layout: Design, design: Design): readonly SearchableItem[] {
  return [...withLiveTables(layout, catalog, design).annotations.values()].flatMap(({ id, type, text = "" }) =>
    text.trim() === ""
      ? []
      : [{ id, label: plainText(text).trim().replace(/\s+/g, " "), hint: annotationLabels[type] }],
  );
}
