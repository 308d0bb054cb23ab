import { computeAutoLayout } from "#src/core/design/auto-layout.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { placeMissing } from "#src/core/design/quick-layout.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { EditController } from "./edit-controller.ts";
import type { LayoutResult } from "./ports.ts";
import type { Session, SessionState } from "./session.ts";
import type { SessionOptions } from "./session-options.ts";

interface LayoutControllerOptions extends Pick<SessionOptions, "kinds" | "layout">, Pick<Session, "notify"> {
  readonly current: () => Pick<SessionState, "design" | "selectedNodes">;
  readonly edits: Pick<EditController, "change" | "runAsSeparateStep">;
  /** Returns false and notifies the user if the design is read-only. */
  readonly checkEditable: () => boolean;
  /** A layout that finishes after the session closes is discarded. */
  readonly isClosed: () => boolean;
}

interface LayoutController extends Pick<Session, "autoLayout"> {
  layoutIfNeeded(): Promise<void>;
  arrangeSelected(): Promise<LayoutResult | null>;
}

export function createLayoutController(options: LayoutControllerOptions): LayoutController {
  const { current: getState, edits, checkEditable, isClosed, notify } = options;

  async function autoLayout(): Promise<void> {
    if (!checkEditable()) return;
    const { design, selectedNodes } = getState();
    if (design.nodes.size === 0) return;
    try {
      const { signal } = new AbortController();
      const placement = await computeAutoLayout(design, selectedNodes, options.kinds.isContainer, (subDesign) =>
        options.layout.layout(subDesign, signal),
      );
      if (isClosed()) return;
      if (getState().design !== design) {
        notify("info", "Auto layout was canceled because the design changed. Run it again.");
        return;
      }
      if (placement === null) notify("info", "The layout is already up to date.");
      else edits.runAsSeparateStep("Auto layout", moveNodes, placement);
    } catch (error) {
      notify("problem", `Auto layout failed: ${errorMessageOf(error)}`);
    }
  }

  /** Positions the nodes that have no position. Falls back to the quick layout if the layout engine fails. */
  async function layoutIfNeeded(): Promise<void> {
    const { design } = getState();
    if (!needsLayout(design)) return;
    const isPartlyPlaced = [...design.nodes.values()].some((node) => node.position !== undefined);
    const { signal } = new AbortController();
    const placement = isPartlyPlaced ? null : await options.layout.layout(design, signal).catch(() => null);
    if (isClosed()) return;
    const now = getState().design;
    const moved = placement !== null && now === design ? moveNodes(now, placement) : null;
    const laidOut = moved?.ok === true ? moved.value : now;
    // The engine skips the members of collapsed containers.
    const placed = moveNodes(laidOut, placeMissing(laidOut, options.kinds.isContainer));
    if (placed.ok) edits.change(placed.value, "load");
  }

  /**
   * Computes an auto layout of the selection only. Returns null if the layout fails or the design changes meanwhile.
   */
  async function arrangeSelected(): Promise<LayoutResult | null> {
    const { design, selectedNodes } = getState();
    const { signal } = new AbortController();
    // The nodes were just added, so a frame that they happen to be in must not follow them.
    const annotations = new Map([...design.annotations].filter(([, { type }]) => type !== "frame"));
    const placement = await computeAutoLayout(
      { ...design, annotations },
      selectedNodes,
      options.kinds.isContainer,
      (subDesign) => options.layout.layout(subDesign, signal),
    ).catch(() => null);
    return isClosed() || getState().design !== design ? null : placement;
  }

  return { autoLayout, layoutIfNeeded, arrangeSelected };
}
