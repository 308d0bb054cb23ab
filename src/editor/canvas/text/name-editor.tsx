import { useEffect, useRef, useState } from "react";
import { limits } from "#src/core/design/limits.ts";
import { applyKindFromName } from "#src/editor/shared/components/apply-kind-from-name.ts";
import { hasDefaultName } from "#src/editor/shared/components/node-creation.ts";
import { renameKeepingProduct } from "#src/editor/shared/components/product-commands.ts";
import { useTextEditing } from "#src/editor/widgets/fields/use-text-editing.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { directionOf } from "../directional-navigation.ts";
import { focusItem } from "../focus.ts";
import { useSelectedField } from "../use-selected-field.ts";
import { applyTypedValues, readTypedName } from "./typed-name.ts";

interface NameEditorProps {
  readonly id: string;
  readonly name: string;
  readonly className: string | undefined;
}

/**
 * Inline editor for a node's name. Amounts can follow the name, as in quick add. An empty name resets to the kind's
 * default.
 */
export function NameEditor({ id, name, className }: NameEditorProps) {
  const { canvas, session } = useCanvasTools();
  const typedText = useRef("");
  const [initialName] = useState(name);
  const [wasNamed] = useState(() => !hasDefaultName(session.getDiagram(), id));
  const label = `Rename ${initialName}`;
  const field = useTextEditing({
    label: `name of ${id}`,
    committedText: name,
    commit: (text) => session.run(label, renameKeepingProduct, { id, name: text, oldName: initialName }),
    normalize(text) {
      typedText.current = text;
      return readTypedName(session.getDiagram(), id, text, initialName);
    },
    onLeave() {
      canvas.setState({ renaming: null });
      if (typedText.current === "") return;
      // The name field is still active, so these changes join the rename's undo step.
      applyTypedValues(session, id, typedText.current, label);
      // Change the kind in a separate undo step, so that undoing it keeps the name.
      queueMicrotask(() => applyKindFromName(session, id, !wasNamed));
    },
  });
  const input = useSelectedField<HTMLInputElement>();
  // Dragging from a connection handle doesn't move focus, so the field would stay open.
  const isConnecting = useCanvas((state) => state.connection !== null);
  useEffect(() => {
    if (isConnecting) input.current?.blur();
  }, [input, isConnecting]);
  return (
    <input
      {...field.handlers}
      ref={input}
      className={`nodrag nopan ${className ?? ""}`}
      aria-label={`Name of ${initialName}`}
      value={field.text}
      maxLength={limits.labelLength}
      spellCheck={false}
      onKeyDown={(event) => {
        if (isComposing(event)) return;
        // Before any typing, Ctrl+arrow adds the next node instead of moving the cursor by word.
        const next = (event.ctrlKey || event.metaKey) && !field.isEditing ? directionOf(event.key) : null;
        if (next === null && event.key !== "Enter" && event.key !== "Escape") return;
        event.preventDefault();
        event.currentTarget.blur();
        if (next === null) focusItem(id);
        else canvas.setState({ next: { from: id, placement: next } });
      }}
    />
  );
}
