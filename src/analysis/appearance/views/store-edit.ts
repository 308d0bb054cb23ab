import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import {
  type CommandResult,
  mapRecords,
  put,
  reject,
  withField,
  without,
} from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode, Table } from "#src/core/design/document.ts";
import { distanceBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { removeUnusedImages } from "#src/core/design/images.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { pruneView } from "#src/core/design/prune-views.ts";
import { absolutePosition, connectedNodeIds } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { idsOf, indexById, minBy } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { arrange, isGroup, withDiagramLayout } from "./view-diagram.ts";
import { withMembers } from "./view-members.ts";

/**
 * The inverse of `diagramOf`: returns the design to store after an edit of a diagram. The layout goes to the view, and
 * everything else to the model. An unsaved view is saved as soon as it has work that could be lost.
 */
export function storeEdit(before: Design, edited: Design): CommandResult {
  const { shown, ...model } = edited;
  if (shown === undefined) return succeed(edited);
  const { main, hidden, view: original } = shown;
  if (isEmpty(diffDesigns(before, edited))) return succeed(main);
  if ([...hidden].some((id) => !model.nodes.has(id))) {
    const message = "This would delete components that the view doesn't show. Switch to Everything first.";
    return reject({ code: "not-allowed", path: ["nodes"], message, expected: "components in this view" });
  }
  const design = withMainLayout(main, before, edited);
  const members = withMembers(model.views.get(original.id) ?? original, drawnIds(before, edited));
  const view = withDiagramLayout(design, members, edited);
  const isSaved =
    main.views.has(view.id) || !sameJson(view, pruneView(design, withDiagramLayout(main, original, before)));
  const views = isSaved ? put(model.views, view) : without(model.views, new Set([view.id]));
  return succeed(clearBrokenLinks(removeUnusedImages(main, { ...design, views })));
}

/** Returns the nodes that an edit added, moved to another group, or connected to from the view. */
function drawnIds(before: Design, edited: Design): readonly string[] {
  const { nodes } = visibleSubset(edited);
  const moved = [...nodes.values()].filter(
    ({ id, parent }) => !before.nodes.has(id) || before.nodes.get(id)?.parent !== parent,
  );
  const reached = [...edited.edges.values()].flatMap(({ id, source, target }) =>
    before.edges.has(id) || nodes.has(source) === nodes.has(target) ? [] : nodes.has(source) ? target : source,
  );
  return [...idsOf(moved), ...reached];
}

function withMainLayout(main: Design, before: Design, edited: Design): Design {
  const { shown: _, ...model } = edited;
  // A card that grows to fit its text does so in every diagram where it has the same size.
  const resize = (node: DesignNode, id: string): DesignNode => {
    const [stored, old, current] = [main, before, edited].map(({ nodes }) => nodes.get(id));
    const isSameText =
      old?.name === current?.name && old?.description === current?.description && old?.shape === current?.shape;
    const isShared = stored === undefined || (!isGroup(node) && !isSameText && sameJson(old?.size, stored.size));
    return withField(node, "size", (isShared ? current : stored)?.size);
  };
  const hints = placementHints(before, edited);
  const design = arrange(
    { ...model, nodes: mapRecords(model.nodes, resize), edges: new Map([...model.edges, ...hints]) },
    { ...main, nodes: mapRecords(main.nodes, resize) },
  );
  return { ...design, edges: without(design.edges, new Set(hints.keys())) };
}

/** Links each new, unconnected node to its nearest card in the view, so that it's near that card in the main diagram. */
function placementHints(before: Design, edited: Design): Table<DesignEdge> {
  const cards = idsOf([...visibleSubset(before).nodes.values()].filter((node) => !isGroup(node)));
  const at = (id: string) => absolutePosition(edited, id) ?? zeroPoint;
  const added = [...edited.nodes.keys()].filter(
    (id) => !before.nodes.has(id) && connectedNodeIds(edited, id).size === 0,
  );
  return indexById(
    added.map((target) => ({
      id: `near ${target}`,
      source: minBy(cards, (id) => distanceBetween(at(id), at(target))) ?? target,
      target,
    })),
  );
}
