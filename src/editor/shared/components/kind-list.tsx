import type { ReactElement } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { recordName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { changeKindAndName } from "./apply-kind-from-name.ts";
import { createNode, hasDefaultName } from "./node-creation.ts";
import { NodeSuggestionList } from "./node-suggestion-list.tsx";
import { allSuggestions, type NodeSuggestion, searchAllSuggestions, suggestNextNodes } from "./node-suggestions.ts";
import { applyPreset } from "./product-commands.ts";

interface KindListProps {
  readonly node: DesignNode;
  readonly onClose: () => void;
}

/**
 * A searchable list that changes a node's kind. The node keeps its edges and compatible settings. A default name changes
 * to match the new kind.
 */
export function KindList({ node, onClose }: KindListProps): ReactElement {
  const session = useSessionCommands();
  const name = recordName(node);
  function change({ title, selection }: NodeSuggestion): void {
    onClose();
    if (!("component" in selection)) return;
    session.runOrNotify(`Change ${name} to ${title}`, changeNodeKind, { id: node.id, nodeSpec: selection.component });
  }
  return (
    <NodeSuggestionList
      heading={`Change ${name} to`}
      find={(query) => (query.trim() === "" ? likelyKinds(session.getDiagram(), node) : searchAllSuggestions(query))}
      isListed={() => true}
      onHighlight={() => undefined}
      onSelect={change}
    />
  );
}

function likelyKinds(design: Design, node: DesignNode): readonly NodeSuggestion[] {
  if (kindDirectory.isContainer(node.kind)) return allSuggestions(kindDirectory.isContainer);
  const caller = edgesTo(design, node.id)[0]?.source ?? null;
  return suggestNextNodes(design, caller, "").filter(({ selection }) => "component" in selection);
}

const changeNodeKind: Command<{ readonly id: string; readonly nodeSpec: ComponentChoice }> = (
  design,
  { id, nodeSpec },
) => {
  const defaults = createNode(design, nodeSpec, zeroPoint, null);
  const oldName = design.nodes.get(id)?.name ?? id;
  const name = hasDefaultName(design, id) ? (defaults.name ?? oldName) : oldName;
  const changed = changeKindAndName(design, { id, kind: nodeSpec.kind, name });
  if (!changed.ok || defaults.settings === undefined) return changed;
  const settings = { ...changed.value.nodes.get(id)?.settings, ...defaults.settings };
  return applyPreset(changed.value, { id, settings, product: defaults.product });
};
