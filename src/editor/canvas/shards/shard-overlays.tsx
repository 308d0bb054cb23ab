import { Maximize2, Plus } from "lucide-react";
import { type JSX, type ReactNode, useEffect, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { recordName } from "#src/core/design/names.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { databaseAddition } from "#src/editor/shared/components/add-to-database.ts";
import { mergeIntoDatabase, selectedOffer } from "#src/editor/shared/components/database-offer.ts";
import { expandedNodeSlice, isExpandable, toggleExpanded } from "#src/editor/shared/shard-view.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import { preloadShardDiagram } from "./expanded-shards.tsx";
import { followExpansion } from "./follow-expansion.ts";
import styles from "./shard-overlays.module.css";

/** The buttons and commands that expand the selected database, or add the selected shard or replica to one. */
export function ShardOverlays(): JSX.Element {
  const tools = useCanvasTools();
  const id = useSession(selectedDatabase);
  useRegisteredActions(useMemo(() => [expandAction(tools.session), offerAction(tools)], [tools]));
  useEffect(() => followExpansion(tools), [tools]);
  return (
    <>
      {id === undefined ? null : <ExpandButton id={id} />}
      <OfferButton />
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
      const id = targetOf(session.getState());
      if (id !== null) toggleExpanded(session, id);
    },
  };
}

function offerAction({ session }: CanvasTools): Action {
  return {
    id: "add-to-database",
    name: "Make this a shard or replica of a database",
    group: "edit",
    disabledReason: (state) => (selectedOffer(state) === null ? "Select a new Shard or Read replica." : null),
    run() {
      const offer = selectedOffer(session.getState());
      if (offer === null) return;
      const { node, database } = offer;
      if (!session.runOrNotify(`Add ${recordName(node)} to ${recordName(database)}`, mergeIntoDatabase, offer)) return;
      session.select([database.id], []);
      focusItem(database.id);
    },
  };
}

function OfferButton(): JSX.Element | null {
  const tools = useCanvasTools();
  const offer = useSession(useShallow(selectedOffer));
  const [edgeId] = useSession((state) => state.selectedEdges);
  if (offer === null) return null;
  const { node, label } = offer;
  return (
    <CardButton id={node.id} variant="offer" tabAfter={edgeId} onClick={offerAction(tools).run}>
      {label}
    </CardButton>
  );
}

function ExpandButton({ id }: { readonly id: string }): JSX.Element | null {
  const { session } = useCanvasTools();
  const isHidden = useCanvas(({ expansion, detail }) => expansion?.id === id || detail === "far");
  useEffect(preloadShardDiagram, []);
  const expand = (): void => {
    toggleExpanded(session, id);
    focusItem(id);
  };
  return isHidden ? null : (
    <CardButton id={id} variant="expand" shortcut="Shift+E" onClick={expand}>
      <Maximize2 size={12} />
      Expand
    </CardButton>
  );
}

interface CardButtonProps {
  readonly id: string;
  readonly variant: "expand" | "offer";
  /** The selected item from which Tab moves to the button, if it isn't the card. */
  readonly tabAfter?: string | undefined;
  readonly shortcut?: string;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

function CardButton({ id, variant, tabAfter = id, shortcut, onClick, children }: CardButtonProps): JSX.Element | null {
  const box = useCanvas(({ boxes, connection }) => (connection === null ? boxes.get(id) : undefined));
  const unitsPerPixel = useCanvas((state) => state.unitsPerPixel);
  if (box === undefined) return null;
  return (
    <CanvasPortal>
      <div className={styles["card"]} style={boxStyle(box)} data-chip-of={tabAfter}>
        <button
          type="button"
          className={classNames(styles[variant], "nodrag", "nopan")}
          style={{ scale: unitsPerPixel }}
          aria-keyshortcuts={shortcut}
          onClick={(event) => {
            // The canvas would treat the click as one on its background, and clear the selection.
            event.stopPropagation();
            onClick();
          }}
        >
          {children}
        </button>
      </div>
    </CanvasPortal>
  );
}

/** Outlines the databases that accept the component being placed, and labels the one under the pointer. */
export function DatabaseTargets({ kind }: { readonly kind: string }): JSX.Element {
  const design = useSession((state) => state.design);
  const boxes = useCanvas((state) => state.boxes);
  const drop = useCanvas((state) => state.databaseDrop);
  const unitsPerPixel = useCanvas((state) => state.unitsPerPixel);
  const targets = [...boxes].filter(([id]) => databaseAddition(design, id, kind) !== null);
  return (
    <CanvasPortal>
      {targets.map(([id, box]) => (
        <div key={id} className={styles["card"]} style={boxStyle(box)} data-database-target={id}>
          <span style={{ scale: unitsPerPixel }}>
            <Plus size={12} />
            {drop?.id === id ? drop.label : "Add here"}
          </span>
        </div>
      ))}
    </CanvasPortal>
  );
}
