import {
  AlignCenterHorizontal,
  AlignCenterVertical,
  AlignEndHorizontal,
  AlignEndVertical,
  AlignHorizontalDistributeCenter,
  AlignStartHorizontal,
  AlignStartVertical,
  AlignVerticalDistributeCenter,
  BringToFront,
  Focus,
  Group,
  Lock,
  SendToBack,
  SlidersHorizontal,
} from "lucide-react";
import { type ReactNode, type RefObject, useCallback, useEffect, useRef, useState } from "react";
import type { Box } from "#src/core/design/geometry/box.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { useHasFocusView } from "#src/editor/shared/active-focus.ts";
import { smallTouchScreenQuery, usePaneLayout } from "#src/editor/shared/pane-layout.ts";
import { expandedNodeSlice } from "#src/editor/shared/shard-view.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { ActionButton } from "../canvas-controls.tsx";
import type { CanvasState } from "../canvas-state.ts";
import { findSelectedIdleClient, ratePromptBox } from "../keyboard/rate-prompt.tsx";
import { getObstacleBoxes } from "../placement/drop-positions.ts";
import { useOnMove } from "../react-flow-viewport.ts";
import { boundsOfItems, toScreenBox } from "../reveal-items.ts";
import { DockedBar } from "./docked-bar.tsx";
import { NodeToolbarContents } from "./node-toolbar-contents.tsx";
import styles from "./selection-bar.module.css";
import { findToolbarPosition } from "./toolbar-position.ts";

/** The toolbar appears after this much idle time, so that it doesn't interrupt dragging or clicking. */
const settleMs = 300;

const focusButton = <ActionButton id="focus-selection" icon={<Focus />} />;

/** Returns true if a connection drag, editor, prompt, menu, or picker is active. */
const isBusy = (state: CanvasState) =>
  [state.connection, state.renaming, state.ratePromptId, state.menu, state.next, state.picker].some(
    (value) => value !== null,
  );

/**
 * Shows common actions next to the selection. It's hidden for a single node while the inspector is open, which has the
 * same controls.
 */
export function SelectionBar() {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { isRightFolded } = usePaneLayout();
  const node = useSession(({ selectedNodes, selectedEdges, design }) => {
    const [only, ...others] = selectedNodes;
    return others.length + selectedEdges.size > 0 ? undefined : design.nodes.get(only ?? "");
  });
  const expandedId = useUi(expandedNodeSlice);
  const isFocusView = useHasFocusView();
  const busy = useCanvas(isBusy);
  const isDocked = useMedia(smallTouchScreenQuery);
  const selected = useSession((state) => state.selectedNodes);
  if (selected.size > 1 && !isReadOnly && !busy) {
    return (
      <FloatingToolbar ids={selected} label={`Arrange ${selected.size} items`}>
        {isFocusView ? null : <MultiSelectionToolbarContents />}
        {focusButton}
      </FloatingToolbar>
    );
  }
  if (node === undefined || !isRightFolded) return null;
  // Small touch screens have no space for a floating toolbar.
  if (isDocked) return <DockedBar node={node} />;
  return busy || node.id === expandedId ? null : (
    <FloatingToolbar key={node.id} ids={selected} label={`Actions for ${node.name ?? node.id}`}>
      <Button
        size="small"
        variant="quiet"
        icon={<SlidersHorizontal />}
        onClick={() => showSettings(session, "nodes", node.id)}
      >
        Settings
      </Button>
      {focusButton}
      {isReadOnly ? null : <NodeToolbarContents node={node} />}
    </FloatingToolbar>
  );
}

interface FloatingToolbarProps {
  readonly ids: ReadonlySet<string>;
  readonly label: string;
  readonly children: ReactNode;
}

function FloatingToolbar({ ids, label, children }: FloatingToolbarProps) {
  const bar = useRef<HTMLDivElement>(null);
  const position = useSettledPosition(ids, bar);
  return (
    <div
      ref={bar}
      role="toolbar"
      aria-label={label}
      className={styles["bar"]}
      data-yields="line dock"
      style={position === null ? { visibility: "hidden" } : { left: position.x, top: position.y }}
    >
      {children}
    </div>
  );
}

/** Returns the toolbar's position, or null until the selection, viewport, and window have stopped moving. */
function useSettledPosition(ids: ReadonlySet<string>, bar: RefObject<HTMLElement | null>): Box | null {
  const tools = useCanvasTools();
  const [position, setPosition] = useState<Box | null>(null);
  const timer = useRef(0);
  const schedulePosition = useCallback(() => {
    window.clearTimeout(timer.current);
    setPosition(null);
    timer.current = window.setTimeout(() => setPosition(computeToolbarPosition(tools, ids, bar.current)), settleMs);
  }, [tools, ids, bar]);
  useOnMove(schedulePosition);
  useEffect(() => {
    schedulePosition();
    const positionKey = ({ nodes }: CanvasState) => {
      const { x, y } = nodes.find((node) => ids.has(node.id))?.position ?? zeroPoint;
      return `${x} ${y}`;
    };
    const stop = tools.canvas.subscribe((state, before) => {
      if (state.nodes !== before.nodes && positionKey(state) !== positionKey(before)) schedulePosition();
    });
    window.addEventListener("resize", schedulePosition);
    return () => {
      window.clearTimeout(timer.current);
      window.removeEventListener("resize", schedulePosition);
      stop();
    };
  }, [tools, ids, schedulePosition]);
  return position;
}

function computeToolbarPosition(tools: CanvasTools, ids: ReadonlySet<string>, bar: HTMLElement | null): Box | null {
  const box = boundsOfItems(tools, ids);
  if (box === null || bar === null) return null;
  const { frame, covered } = tools.view.measureOverlays();
  const viewport = tools.view.viewport();
  const onScreen = (itemBox: Box): Box => toScreenBox(itemBox, viewport);
  const selectedBoxes = new Set([...ids].map((id) => tools.canvas.getState().boxes.get(id)));
  const others = getObstacleBoxes(tools).filter((other) => !selectedBoxes.has(other));
  const promptBoxes =
    findSelectedIdleClient(tools.session.store.getState()) === null ? [] : [ratePromptBox(onScreen(box))];
  return findToolbarPosition(
    onScreen(box),
    { width: bar.offsetWidth, height: bar.offsetHeight },
    [...others.map(onScreen), ...covered, ...promptBoxes],
    frame,
  );
}

const groups = {
  across: {
    "align-left": AlignStartVertical,
    "align-centre": AlignCenterVertical,
    "align-right": AlignEndVertical,
    "distribute-x": AlignHorizontalDistributeCenter,
  },
  down: {
    "align-top": AlignStartHorizontal,
    "align-middle": AlignCenterHorizontal,
    "align-bottom": AlignEndHorizontal,
    "distribute-y": AlignVerticalDistributeCenter,
  },
  together: { wrap: Group, lock: Lock, "layer-front": BringToFront, "layer-back": SendToBack },
};

/** Toolbar buttons that align, distribute, group, lock, and reorder several items. */
function MultiSelectionToolbarContents() {
  return Object.entries(groups).map(([name, icons]) => (
    <span key={name} className={styles["group"]}>
      {Object.entries(icons).map(([id, Icon]) => (
        <ActionButton key={id} id={id} icon={<Icon />} />
      ))}
    </span>
  ));
}
