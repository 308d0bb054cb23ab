import { kindDirectory } from "#library/catalog.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Command } from "#src/core/design/document.ts";
import { placeNewNodes } from "#src/core/design/place-new-nodes.ts";
import type { OptimizationExperiment } from "#src/core/what-if/optimization-experiment.ts";
import { withSettings } from "./experiment-target.ts";

/**
 * Applies an experiment's changes and positions new nodes next to their callers. Preserves moves and renames made since
 * the experiment ran.
 */
export const applyExperiment: Command<OptimizationExperiment> = (design, { additions }) => {
  const nodes = additions.nodes.map((node) => withSettings(design.nodes.get(node.id) ?? node, node.settings ?? {}));
  const edges = additions.edges.map((edge) => {
    const { route: _route, ...existingEdge } = design.edges.get(edge.id) ?? edge;
    return withSettings({ ...existingEdge, target: edge.target }, edge.settings ?? {});
  });
  const changed = upsertRecords(design, { records: { ...additions, nodes, edges }, kinds: kindDirectory });
  const added = new Set(nodes.map(({ id }) => id).filter((id) => !design.nodes.has(id)));
  if (!changed.ok || added.size === 0) return changed;
  return moveNodes(
    changed.value,
    placeNewNodes(changed.value, added, { isContainer: kindDirectory.isContainer, isAsync: () => false }),
  );
};
