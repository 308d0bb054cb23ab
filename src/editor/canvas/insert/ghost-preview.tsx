import { useEffect, useMemo, useRef } from "react";
import { catalog } from "#library/catalog.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { previewSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { type CanvasTools, useCanvas, useCanvasTools } from "../canvas-context.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import { revealAddition } from "../use-auto-fit.ts";
import { type AddedItems, findAddedItems } from "./added-items.ts";
import styles from "./ghost-preview.module.css";

/** The viewport moves only after typing pauses for this long. */
const revealDelayMs = 250;
const headId = "ghost-arrow-head";

/**
 * Previews the items that quick add or the highlighted list option would add. The preview ignores pointer events and is
 * hidden from screen readers, which get a text description.
 */
export function GhostPreview() {
  const tools = useCanvasTools();
  const { design: previewDesign, reusedNodeIds: reused } = useUi(previewSlice);
  const boxes = useCanvas((state) => (reused.length === 0 ? null : state.boxes));
  const design = useSession((state) => (previewDesign === null ? null : state.diagram));
  const added = useMemo(
    () =>
      previewDesign === null || design === null
        ? null
        : findAddedItems(visibleSubset(design), visibleSubset(previewDesign)),
    [design, previewDesign],
  );
  const visibleGhosts = useRef<readonly GhostItem[]>([]);
  useEffect(() => {
    const before = visibleGhosts.current;
    visibleGhosts.current = added === null ? [] : listGhostItems(added);
    // If the previewed items were added before the viewport scrolled to them, scroll to them now.
    const { nodes, annotations } = visibleSubset(tools.session.getDiagram());
    if (before.length > 0 && before.every(({ id }) => nodes.has(id) || annotations.has(id)))
      revealGhosts(tools, before);
    if (visibleGhosts.current.length === 0) return;
    return startTimer(() => revealGhosts(tools, visibleGhosts.current), revealDelayMs);
  }, [added, tools]);
  if (added === null) return null;
  return (
    <CanvasPortal>
      <div className={styles["ghosts"]} aria-hidden="true" translate="no">
        {added.containers.map(({ node, box }) => (
          <div key={node.id} className={styles["container"]} style={boxStyle(box)}>
            {node.name}
          </div>
        ))}
        {reused.map((id) => {
          const box = boxes?.get(id);
          return box === undefined ? null : <div key={id} className={styles["reused"]} style={boxStyle(box)} />;
        })}
        <svg className={styles["arrows"]} aria-hidden="true">
          <marker
            id={headId}
            viewBox="0 0 9 10"
            refX={9}
            refY={5}
            markerWidth={9}
            markerHeight={10}
            orient="auto"
            markerUnits="userSpaceOnUse"
          >
            <path className={styles["head"]} d="M0 0L9 5L0 10Z" />
          </marker>
          {added.edges.map(({ id, isDashed, path }) => (
            <path key={id} className={isDashed ? styles["dashed"] : undefined} d={path} markerEnd={`url(#${headId})`} />
          ))}
        </svg>
        {added.nodes.map(({ node, box }) => (
          <GhostNode key={node.id} node={node} box={box} />
        ))}
        {added.notes.map(({ note, box }) => (
          <div key={note.id} className={styles["note"]} style={boxStyle(box)} data-ghost={note.id}>
            {note.text}
          </div>
        ))}
      </div>
    </CanvasPortal>
  );
}

interface GhostItem {
  readonly id: string;
  readonly box: Box;
}

function listGhostItems({ nodes, containers, notes }: AddedItems): readonly GhostItem[] {
  return [
    ...[...nodes, ...containers].map(({ node: { id }, box }) => ({ id, box })),
    ...notes.map(({ note: { id }, box }) => ({ id, box })),
  ];
}

function revealGhosts(tools: CanvasTools, items: readonly GhostItem[]): void {
  revealAddition(tools, boundingBoxOf(items.map(({ box }) => box)));
}

function GhostNode({ node, box }: { readonly node: DesignNode; readonly box: Box }) {
  const instances = node.settings?.["instances"];
  const isIcon = node.cardStyle === "icon";
  return (
    <div className={classNames(styles["card"], isIcon && styles["icon"])} style={boxStyle(box)} data-ghost={node.id}>
      {renderKindIcon(node.kind, isIcon ? 56 : 20)}
      <span className={styles["name"]}>
        {node.name ?? catalog.get(node.kind)?.title}
        {typeof instances === "number" && instances > 1 ? (
          <span className={styles["count"]}>{`× ${instances}`}</span>
        ) : null}
      </span>
    </div>
  );
}
