import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import type { Command } from "#src/core/design/document.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { changeKindAndName } from "#src/editor/shared/components/apply-kind-from-name.ts";
import { createNode, hasDefaultName } from "#src/editor/shared/components/node-creation.ts";
import { NodeSuggestionList } from "#src/editor/shared/components/node-suggestion-list.tsx";
import { suggestNextNodes } from "#src/editor/shared/components/node-suggestions.ts";
import { applyPreset } from "#src/editor/shared/components/product-commands.ts";
import { useBox, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { nameOf } from "../canvas-store.ts";
import { focusItem } from "../focus.ts";
import { AnchoredPopover } from "./anchored-popover.tsx";

/**
 * Picker that changes a node's kind. The node keeps its edges and compatible settings. A default name changes to match
 * the new kind.
 */
export function KindPicker() {
  const { canvas, session } = useCanvasTools();
  const id = useCanvas((state) => state.kindPickerNodeId);
  const box = useBox(id ?? "");
  if (id === null || box === undefined) return null;
  const design = session.getDiagram();
  const name = nameOf(design, id);
  const caller = edgesTo(design, id)[0]?.source ?? null;
  const close = () => {
    canvas.setState({ kindPickerNodeId: null });
    focusItem(id);
  };
  return (
    <AnchoredPopover label={`Component type of ${name}`} box={box} onClose={close}>
      <NodeSuggestionList
        heading={`Change ${name} to`}
        find={(query) =>
          suggestNextNodes(design, caller, query).filter(({ selection }) => "component" in selection && !selection.name)
        }
        onHighlight={() => undefined}
        onSelect={({ title, selection }) => {
          close();
          if ("component" in selection)
            session.runOrNotify(`Change ${name} to ${title}`, changeNodeKind, { id, nodeSpec: selection.component });
        }}
      />
    </AnchoredPopover>
  );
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
