import { Ellipsis, EyeOff, Focus, Link, Trash2 } from "lucide-react";
import type { ReactElement } from "react";
import { useShallow } from "zustand/react/shallow";
import { recordName } from "#src/core/design/names.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { selectedItems } from "#src/editor/session/style-actions.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { smallTouchScreenQuery, usePaneLayout } from "#src/editor/shared/pane-layout.ts";
import { expandedNodeSlice } from "#src/editor/shared/shard-view.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { isTextFocusedSlice } from "#src/editor/ui-store/text-pane-state.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { ActionButton } from "../canvas-controls.tsx";
import type { CanvasState } from "../canvas-state.ts";
import { linkableItemOf } from "../links/linkable-item.ts";
import { ArrangeButton } from "./arrange-button.tsx";
import { DockedBar } from "./docked-bar.tsx";
import { FloatingToolbar } from "./floating-toolbar.tsx";
import { IconMenu } from "./icon-menu.tsx";
import { ItemControls } from "./item-controls.tsx";
import styles from "./selection-bar.module.css";
import { StyleControls } from "./style-controls.tsx";

/** Returns true if a connection drag, editor, prompt, or picker is active. */
const isBusy = (state: CanvasState): boolean =>
  [state.connection, state.renaming, state.ratePromptId, state.rateEditorId, state.next, state.picker].some(
    (value) => value !== null,
  );

/** Shows the style of any selection, and its common actions. */
export function SelectionBar(): ReactElement | null {
  const selected = useSession(useShallow(selectedItems));
  const isReadOnly = useIsReadOnly();
  const { isRightFolded } = usePaneLayout();
  const isDocked = useMedia(smallTouchScreenQuery);
  const [first] = selected;
  const isYielding = useIsYielding(first?.id);
  const isTextFocused = useUi(isTextFocusedSlice);
  if (first === undefined || isTextFocused) return null;
  const node = selected.length === 1 && "kind" in first ? first : null;
  // On a small touch screen, the pane covers the dock.
  if ((isReadOnly && node === null) || ((isReadOnly || isDocked) && !isRightFolded)) return null;
  const label = `Actions for ${node === null ? "selection" : recordName(node)}`;
  const controls = isReadOnly ? (
    <>
      <ItemControls item={first} />
      <ActionButton id="focus-selection" icon={<Focus />} />
    </>
  ) : (
    <EditingControls first={first} selected={selected} />
  );
  if (isDocked)
    return (
      <DockedBar label={label} node={node}>
        {controls}
      </DockedBar>
    );
  return isYielding ? null : (
    <FloatingToolbar key={`${first.id} ${selected.length} ${isRightFolded}`} anchorId={first.id} label={label}>
      {controls}
    </FloatingToolbar>
  );
}

/** Returns true while a floating toolbar would be in the way. */
function useIsYielding(id: string | undefined): boolean {
  const { canvas } = useCanvasTools();
  return [
    useCanvas((state) => isBusy(state) || canvas.isDragging()),
    useSession(({ tool }) => tool !== "select"),
    useUi(expandedNodeSlice) === id,
    useUi(presentationSlice) !== null,
  ].includes(true);
}

interface EditingControlsProps {
  readonly first: StyledItem;
  readonly selected: readonly StyledItem[];
}

function EditingControls({ first, selected }: EditingControlsProps): ReactElement {
  const { canvas } = useCanvasTools();
  const hasSeveralBoxes = useSession(({ selectedNodes }) => selectedNodes.size > 1);
  const canLink = useSession((state) => linkableItemOf(state) !== undefined);
  return (
    <>
      <StyleControls selected={selected} />
      <IconMenu selected={selected} />
      {canLink && <ActionButton id="edit-link" icon={<Link />} />}
      <span className={styles["divider"]} />
      {selected.length === 1 ? <ItemControls item={first} /> : null}
      {hasSeveralBoxes ? <ArrangeButton /> : null}
      {"collapsed" in first && <ActionLabel id="focus-selection" />}
      {"kind" in first && <ActionButton id="remove-from-view" icon={<EyeOff />} />}
      {!("type" in first) && <ActionButton id="delete-from-design" icon={<Trash2 />} />}
      <IconButton
        label="More"
        size="small"
        tooltipSide="top"
        icon={<Ellipsis />}
        onClick={({ currentTarget }) => {
          const { left: x, bottom } = currentTarget.getBoundingClientRect();
          const type = "source" in first ? "edge" : "node";
          canvas.setState({ menu: { point: { x, y: bottom + 4 }, on: { type, id: first.id } } });
        }}
      />
    </>
  );
}
