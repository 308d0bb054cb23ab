import { useEffect } from "react";
import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, defineSlice, uiStore } from "./ui-store.ts";
import { useSessionCommands } from "./use-session.ts";

/** An uncommitted edit. The canvas draws its new components as previews. */
interface Preview {
  readonly design: Design | null;
  /** Existing components that the edit refers to. */
  readonly reusedNodeIds: readonly string[];
}

const noPreview: Preview = { design: null, reusedNodeIds: [] };

export const previewSlice = defineSlice<Preview>(() => noPreview);

/** Previews an uncommitted design on the canvas. Pass null to clear the preview. */
export function setPreview(session: Session, design: Design | null, reusedNodeIds: readonly string[] = []): void {
  uiStore(session).set(previewSlice, design === null ? noPreview : { design, reusedNodeIds });
}

export interface BlastRadius {
  readonly title: string;
  readonly nodes: ReadonlyMap<string, AnswerMark>;
  readonly cutEdges: ReadonlySet<string>;
}

/** The marks of the what-if answer that the canvas shows. */
export const blastRadiusSlice = defineNullableSlice<BlastRadius>();

/** The differences between the displayed design and an earlier version. */
export const comparisonSlice = defineNullableSlice<MarkedChanges>();

/** Like `comparisonSlice`, but the unchanged items aren't dimmed, because their metrics matter too. */
export const undimmedComparisonSlice = defineNullableSlice<MarkedChanges>();

/** The open proposal's changes. */
export const proposalChangesSlice = defineNullableSlice<MarkedChanges>();

/** IDs of the items to outline while two versions are compared. Setting a new array scrolls them into view. */
export const comparisonFocusSlice = defineSlice<readonly string[]>(() => []);

/** Setting a new array of IDs scrolls those items into view. */
export const revealedSlice = defineSlice<readonly string[]>(() => []);

/** The node IDs that each `useOutline` caller wants outlined. The canvas shows only the last caller's list. */
export const outlinesSlice = defineSlice<readonly (readonly string[])[]>(() => []);

/** Outlines components while the caller is mounted, without changing the selection. */
export function useOutline(nodeIds: readonly string[] | undefined): void {
  const session = useSessionCommands();
  useEffect(() => {
    if (nodeIds === undefined) return;
    const ui = uiStore(session);
    ui.set(outlinesSlice, [...ui.get(outlinesSlice), nodeIds]);
    return () => {
      const remaining = ui.get(outlinesSlice).filter((list) => list !== nodeIds);
      ui.set(outlinesSlice, remaining);
    };
  }, [session, nodeIds]);
}

export interface Presentation {
  readonly slideIndex: number;
  /** IDs of the items on the slide, or null for all items. */
  readonly visibleIds: ReadonlySet<string> | null;
  readonly isSlideListOpen?: boolean;
}

export const presentationSlice = defineNullableSlice<Presentation>();

/** Null ends the presentation. Starting one clears the selection, so that the arrow keys change slides. */
export function setPresentation(session: Session, presentation: Presentation | null): void {
  const ui = uiStore(session);
  if (ui.get(presentationSlice) === null && presentation !== null) session.select([], []);
  ui.set(presentationSlice, presentation);
}
