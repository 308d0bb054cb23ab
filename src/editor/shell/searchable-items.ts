import { catalog } from "#library/catalog.ts";
import { withLiveTables } from "#src/core/appearance/live-tables.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { plainText } from "#src/core/design/text/markdown.ts";

interface SearchableItem {
  readonly id: string;
  readonly label: string;
  /** The item's type, or the endpoints of a connection. */
  readonly hint: string;
  readonly isEdge: boolean;
}

/** Lists everything on the canvas that has text: components, notes, frames, and labeled connections. */
export function listSearchableItems(design: Design): readonly SearchableItem[] {
  const nodes = [...design.nodes.values()].map(({ id, kind }) => ({
    id,
    label: nodeName(design, id),
    hint: catalog.get(kind)?.title ?? kind,
    isEdge: false,
  }));
  const annotations = [...withLiveTables(design, catalog).annotations.values()].flatMap(({ id, type, text = "" }) =>
    text.trim() === ""
      ? []
      : [{ id, label: plainText(text).trim().replace(/\s+/g, " "), hint: annotationLabels[type], isEdge: false }],
  );
  const edges = [...design.edges.values()].flatMap(({ id, name = "", source, target }) => {
    const hint = `${nodeName(design, source)} → ${nodeName(design, target)}`;
    return name.trim() === "" ? [] : [{ id, label: name, hint, isEdge: true }];
  });
  return [...nodes, ...annotations, ...edges];
}
