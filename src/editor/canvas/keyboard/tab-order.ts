import { useLayoutEffect } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { groupEdgesBySource } from "#src/core/design/queries.ts";
import { ascending, idsOf } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { focusItem, itemIdAt } from "../focus.ts";
import { boundsOfItems } from "../reveal-items.ts";

/** Items whose tops are within this distance are in the same row. It's half a node's height plus the row gap. */
const rowTolerance = 57;
const itemSelector = ".react-flow__node, .react-flow__edge";
const chipSelector = "[data-chip-of]";

/** Returns all item IDs in reading order: row by row, with each node followed by its outgoing edges. */
export function readingOrder(design: Design, boxes: BoxesById): readonly string[] {
  const edgesBySource = groupEdgesBySource(design);
  const rows: { readonly y: number; readonly members: { readonly id: string; readonly x: number }[] }[] = [];
  for (const [id, { x, y }] of [...boxes].sort(([, first], [, second]) => first.y - second.y)) {
    const row = rows.at(-1);
    if (row === undefined || y - row.y > rowTolerance) rows.push({ y, members: [{ id, x }] });
    else row.members.push({ id, x });
  }
  return rows.flatMap(({ members }) =>
    members.sort(ascending(({ x }) => x)).flatMap(({ id }) => [id, ...idsOf(edgesBySource.get(id) ?? [])]),
  );
}

/** Scrolls an item into view and focuses it. For an edge, both ends are revealed. */
export function revealAndFocusItem(tools: CanvasTools, id: string): void {
  const edge = tools.session.getDesign().edges.get(id);
  const box = boundsOfItems(tools, edge === undefined ? [id] : [edge.source, edge.target]);
  if (box !== null) tools.view.reveal(box);
  tools.canvas.setState({ keyboardEdges: [itemIdAt(document.activeElement) ?? id, id] });
  focusItem(id);
}

/**
 * Makes the Tab key visit all items in reading order, including offscreen ones, and leave the canvas after the last.
 */
export function useTabOrder(tools: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    const order = () => readingOrder(tools.canvas.getState().groups.design, tools.canvas.getState().boxes);
    /** Direction of the current Tab keystroke: 1 for forward and -1 for backward. */
    let step = 0;

    /** The item that's about to get focus. The next keystroke can arrive before it does. */
    let pendingFocusId: string | null = null;

    const go = (id: string) => {
      pendingFocusId = id;
      revealAndFocusItem(tools, id);
    };

    function onKeyDown(event: KeyboardEvent): void {
      step = event.key === "Tab" && !event.ctrlKey && !event.altKey && !event.metaKey ? (event.shiftKey ? -1 : 1) : 0;
      if (step === 0 || event.defaultPrevented || !(event.target instanceof Element)) return;
      const chipOf = event.target.closest(chipSelector)?.getAttribute("data-chip-of") ?? null;
      if (chipOf === null && !event.target.matches(itemSelector)) return;
      const current = pendingFocusId ?? chipOf ?? itemIdAt(event.target) ?? "";
      // Only the selected item's chip is a tab stop, so chips don't lengthen the tab sequence.
      const { selectedNodes, selectedEdges } = tools.session.getState();
      if (step === 1 && chipOf === null && (selectedNodes.has(current) || selectedEdges.has(current))) {
        const chip = frame?.querySelector<HTMLElement>(`[data-chip-of="${CSS.escape(current)}"] button`);
        if (chip != null) {
          event.preventDefault();
          chip.focus({ preventScroll: true });
          return;
        }
      }
      const all = order();
      const next = chipOf !== null && step === -1 ? chipOf : all[all.indexOf(current) + step];
      if (next !== undefined) {
        event.preventDefault();
        go(next);
        return;
      }
      // Focus the first or last item in the DOM so that the browser's default Tab handling leaves the canvas.
      const mounted = [...(frame?.querySelectorAll<HTMLElement | SVGElement>(itemSelector) ?? [])];
      mounted.at(step === 1 ? -1 : 0)?.focus({ preventScroll: true });
    }

    function onFocusIn({ target, relatedTarget }: FocusEvent): void {
      pendingFocusId = null;
      if (target instanceof SVGElement && target.matches(":focus-visible"))
        tools.canvas.setState({ focusedEdge: itemIdAt(target) });
      const isFromOutside = !(
        relatedTarget instanceof Element && relatedTarget.matches(`${itemSelector}, ${chipSelector} button`)
      );
      if (step === 0 || !isFromOutside || !(target instanceof Element) || !target.matches(itemSelector)) return;
      const first = order().at(step === 1 ? 0 : -1);
      if (first !== undefined && first !== itemIdAt(target)) go(first);
    }

    function onFocusOut(): void {
      if (tools.canvas.getState().focusedEdge !== null) tools.canvas.setState({ focusedEdge: null });
    }

    const resetStep = () => {
      step = 0;
    };
    const subscriptions = [
      listen(document, "keydown", onKeyDown),
      listen(document, "keyup", resetStep),
      listen(frame, "focusin", onFocusIn),
      listen(frame, "focusout", onFocusOut),
    ];
    return () => callAll(subscriptions);
  }, [tools, frame]);
}
