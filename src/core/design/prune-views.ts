import { excluding, idsOf, indexById, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { mapRecords, withField } from "./commands/command-result.ts";
import { retainItems } from "./commands/reparent-item.ts";
import type { Design } from "./document.ts";
import { linkedViewId } from "./text/parse-link.ts";
import type { View } from "./views/view.ts";

/** Returns a view's stored layout as a design, for the functions that work on geometry. */
export function layoutOf(design: Design, { nodes = [], edges = [], annotations = [] }: View): Design {
  return {
    ...design,
    nodes: indexById(nodes.map((node) => ({ ...node, kind: design.nodes.get(node.id)?.kind ?? "" }))),
    edges: indexById(edges.map((edge) => ({ ...edge, source: "", target: "" }))),
    // An import can add a node that has the ID of an annotation in a view.
    annotations: indexById(
      annotations.map((item) => (design.nodes.has(item.id) ? { ...item, id: `${item.id}_` } : item)),
    ),
  };
}

/** Sets fields of a view, and removes those that are empty. Returns the same view if nothing changes. */
export function withViewFields(view: View, fields: { readonly [Key in keyof View]?: View[Key] | undefined }): View {
  const entries = Object.entries({ ...view, ...fields }).filter(([, value]) => value?.length);
  const next = { ...Object.fromEntries(entries), id: view.id };
  return sameJson(next, view) ? view : next;
}

/** Clears the references from views to deleted records, and the links to deleted views. Unchanged values keep their identity. */
export function pruneViews(design: Design): Design {
  const views = mapRecords(design.views, (view) => pruneView(design, view));
  const nodes = mapRecords(design.nodes, (node) => pruneLink(design, node));
  const annotations = mapRecords(design.annotations, (annotation) => pruneLink(design, annotation));
  const isUnchanged = views === design.views && nodes === design.nodes && annotations === design.annotations;
  return isUnchanged ? design : { ...design, views, nodes, annotations };
}

export function pruneLink<Item extends { readonly link?: string }>({ views }: Design, item: Item): Item {
  const viewId = linkedViewId(item.link);
  return viewId && !views.has(viewId) ? withField(item, "link", undefined) : item;
}

export function pruneView(design: Design, view: View): View {
  const { members = [], nodes = [] } = view;
  const exists = (id: string): boolean => design.nodes.has(id);
  const journey = design.journeys.get(view.journey ?? "")?.id;
  const group = design.nodes.get(view.group ?? "")?.id;
  // A view that loses its journey or a group keeps the components that they brought.
  const parents = nodes.map(({ parent }) => parent);
  const isOrphaned =
    journey !== view.journey || group !== view.group || members.some((id) => !exists(id) && parents.includes(id));
  const layout = layoutOf(design, view);
  const remaining = retainItems(layout, (id) => exists(id) || layout.annotations.has(id));
  return withViewFields(view, {
    journey,
    group,
    scenario: design.scenarios.get(view.scenario ?? "")?.id,
    members: unique(isOrphaned ? [...members, ...excluding(idsOf(nodes), parents)] : members).filter(exists),
    excluded: view.excluded?.filter(exists),
    nodes: Array.from(remaining.nodes.values(), ({ kind: _, ...node }) => node),
    edges: view.edges?.filter(({ id }) => design.edges.has(id)),
    annotations: Array.from(remaining.annotations.values(), (annotation) => pruneLink(design, annotation)),
  });
}
