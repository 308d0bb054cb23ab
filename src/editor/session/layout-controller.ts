import { catalog } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { directionOf, type FlowDirection, headingsOf } from "#src/core/design/layout/flow-direction.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import { placeMissing } from "#src/core/design/place-missing.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { EditController } from "./edit-controller.ts";
import type { LayoutRequest, LayoutView } from "./ports.ts";
import { storeOpenDesign } from "./proposal-state.ts";
import type { Session, SessionState } from "./session.ts";
import type { SessionOptions } from "./session-options.ts";

interface LayoutControllerOptions extends Pick<SessionOptions, "kinds" | "layout">, Pick<Session, "notify"> {
  readonly current: () => Pick<SessionState, "design" | "stored" | "proposalId" | "diagram" | "selectedNodes">;
  readonly edits: Pick<EditController, "change" | "runAsSeparateStep" | "runInOperation">;
  /** Returns false and notifies the user if the design is read-only. */
  readonly checkEditable: () => boolean;
}

interface LayoutController extends Pick<Session, "autoLayout" | "layOutPaste" | "setLayoutView"> {
  /** Positions the nodes that have no position. */
  layoutIfNeeded(): void;
  /** Discards the running auto layout, if any. */
  stopLayout(): void;
}

/** The layout of a larger paste would arrive so late that it would surprise the user. */
const maxPastedNodes = 150;

export function createLayoutController(options: LayoutControllerOptions): LayoutController {
  const { current: getState, kinds, edits, checkEditable, notify } = options;
  let view: LayoutView | null = null;
  let running: AbortController | null = null;
  let lastDirection: FlowDirection | undefined;

  function startRun(): AbortController {
    running?.abort();
    running = new AbortController();
    return running;
  }

  async function autoLayout(chosen = lastDirection): Promise<void> {
    const { diagram, selectedNodes } = getState();
    const design = visibleSubset(diagram);
    if (!checkEditable() || design.nodes.size === 0) return;
    const direction = chosen ?? directionOf(headingsOf(design, itemBoxesOf(design, kinds.isContainer)));
    lastDirection = direction;
    const run = startRun();
    const { signal } = run;
    const cancel = (message: string): void => {
      if (!signal.aborted) notify("info", message);
      run.abort();
    };
    const cancelIfStale = (): void => {
      if (getState().diagram !== diagram) cancel("Auto layout was canceled because the design changed. Run it again.");
    };
    const area = view?.measureFreeArea() ?? defaultLayoutTarget;
    const setProgress = view?.showProgress(signal, () => cancel("Auto layout was canceled."));
    const onProgress = (fraction: number): void => {
      setProgress?.(fraction);
      cancelIfStale();
    };
    const shown = withLiveTables(design, catalog, diagram);
    const laidOut: string[] = [];
    try {
      const { applyLayout, computeAutoLayout } = await import("#src/core/design/auto-layout.ts");
      const placement = await computeAutoLayout(shown, selectedNodes, kinds.isContainer, (subgraph) => {
        laidOut.push(...subgraph.nodes.keys());
        return options.layout.layout(subgraph, { area, direction, signal, onProgress });
      });
      cancelIfStale();
      if (signal.aborted) return;
      if (placement === null) notify("info", "The layout is already up to date.");
      else edits.runAsSeparateStep("Auto layout", applyLayout, placement);
      view?.reveal(selectedNodes.size > 0 && laidOut.length < design.nodes.size ? laidOut : null);
    } catch (error) {
      if (!signal.aborted) notify("problem", `Auto layout failed: ${errorMessageOf(error)}`);
    } finally {
      run.abort();
    }
  }

  async function layOutPaste(operationId: string, area?: LayoutRequest["area"]): Promise<void> {
    const { diagram } = getState();
    if (diagram.edges.size === 0 || diagram.nodes.size > maxPastedNodes) return;
    const run = startRun();
    const { signal } = run;
    const stopIfStale = (): void => {
      if (getState().diagram !== diagram) run.abort();
    };
    try {
      const { applyLayout, computeAutoLayout } = await import("#src/core/design/auto-layout.ts");
      // The paste can open a pane, so measure only now.
      const freeArea = area ?? view?.measureFreeArea() ?? defaultLayoutTarget;
      const shown = withLiveTables(visibleSubset(diagram), catalog, diagram);
      const placement = await computeAutoLayout(shown, new Set(), kinds.isContainer, (subgraph) =>
        options.layout.layout(subgraph, { area: freeArea, direction: "right", signal, onProgress: stopIfStale }),
      );
      stopIfStale();
      if (signal.aborted || placement === null) return;
      edits.runInOperation(operationId, "Auto layout", applyLayout, placement);
      view?.reveal(null);
    } catch {
      // The paste keeps its first layout. The user didn't ask for this one, so a failure needs no message.
    }
  }

  return {
    autoLayout,
    layOutPaste,
    setLayoutView(next) {
      view = next;
    },
    layoutIfNeeded() {
      const { design, stored, proposalId } = getState();
      if (!needsLayout(design)) return;
      const placed = moveNodes(design, placeMissing(design, kinds.isContainer));
      const saved = placed.ok ? storeOpenDesign(stored, { design: placed.value, proposalId }) : placed;
      if (saved.ok) edits.change(saved.value, "load");
    },
    stopLayout: () => running?.abort(),
  };
}
