import { Maximize2, Plus } from "lucide-react";
import { type JSX, useEffect, useMemo } from "react";
import type { Action } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { expandedNodeSlice, isExpandable, toggleExpanded } from "#src/editor/shared/shard-view.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { CanvasPortal } from "../portals.tsx";
import { preloadShardDiagram } from "./expanded-shards.tsx";
import { followExpansion } from "./follow-expansion.ts";
import styles from "./shard-overlays.module.css";

/** The Expand button and command of the selected database, and the hint for dropping a shard or replica on one. */
export function ShardOverlays(): JSX.Element {
  const tools = useCanvasTools();
  const id = useSession(selectedDatabase);
  useRegisteredActions(useMemo(() => [expandAction(tools.session)], [tools]));
  useEffect(() => followExpansion(tools), [tools]);
  return (
    <>
      {id === undefined ? null : <ExpandButton id={id} />}
      <DropHint />
    </>
  );
}

function selectedDatabase({ design, selectedNodes }: SessionState): string | undefined {
  const [id] = selectedNodes;
  return selectedNodes.size === 1 && isExpandable(design, id) ? id : undefined;
}

function expandAction(session: Session): Action {
  const targetOf = (state: SessionState): string | null =>
    selectedDatabase(state) ?? uiStore(session).get(expandedNodeSlice);
  return {
    id: "expand-shards",
    name: "Expand or collapse shards",
    group: "view",
    shortcuts: ["Shift+E"],
    // A selected group takes the shortcut, even while a database is expanded.
    isLowPriority: true,
    keywords: ["shard", "hot shard", "replicas", "partitions", "database", "split"],
    disabledReason: (state) => (targetOf(state) === null ? "Select a database that has shards or replicas." : null),
    run() {
      const id = targetOf(session.store.getState());
      if (id !== null) toggleExpanded(session, id);
    },
  };
}

function ExpandButton({ id }: { readonly id: string }): JSX.Element | null {
  const { session } = useCanvasTools();
  const box = useCanvas(({ boxes, expansion, detail, connection }) =>
    expansion?.id === id || detail === "far" || connection !== null ? undefined : boxes.get(id),
  );
  const unitsPerPixel = useCanvas((state) => state.unitsPerPixel);
  useEffect(preloadShardDiagram, []);
  if (box === undefined) return null;
  return (
    <CanvasPortal>
      <button
        type="button"
        className={classNames(styles["expand"], "nodrag", "nopan")}
        style={{ left: box.x + box.width, top: box.y + box.height, scale: unitsPerPixel }}
        aria-keyshortcuts="Shift+E"
        onClick={(event) => {
          // The canvas would treat the click as one on its background, and clear the selection.
          event.stopPropagation();
          toggleExpanded(session, id);
          focusItem(id);
        }}
      >
        <Maximize2 size={12} />
        Expand
      </button>
    </CanvasPortal>
  );
}

function DropHint(): JSX.Element | null {
  const drop = useCanvas((state) => state.databaseDrop);
  const box = useCanvas(({ boxes, databaseDrop }) => (databaseDrop === null ? undefined : boxes.get(databaseDrop.id)));
  const unitsPerPixel = useCanvas((state) => state.unitsPerPixel);
  if (drop === null || box === undefined) return null;
  return (
    <CanvasPortal>
      <div className={styles["dropTarget"]} style={{ left: box.x, top: box.y, width: box.width, height: box.height }}>
        <span style={{ scale: unitsPerPixel }}>
          <Plus size={12} />
          {drop.label}
        </span>
      </div>
    </CanvasPortal>
  );
}
