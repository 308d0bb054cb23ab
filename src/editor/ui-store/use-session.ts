import { createContext, useContext, useLayoutEffect } from "react";
import { useStore } from "zustand";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { findById } from "#src/core/util/collections.ts";
import type { Action, ActionRegistry, RegisteredAction } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";

/** The open session and the registry of its available actions. */
export interface OpenEditor {
  readonly session: Session;
  readonly actions: ActionRegistry;
}

export const EditorContext = createContext<OpenEditor | null>(null);

export function useEditor(): OpenEditor {
  const editor = useContext(EditorContext);
  if (editor === null) throw new Error("Session hooks must be called inside an EditorContext provider.");
  return editor;
}

/** Returns the session without subscribing to its state, so it never causes a render. */
export function useSessionCommands(): Session {
  return useEditor().session;
}

/** Selects a value from the session's state. The component renders again only if the value changes by identity. */
export function useSession<Selected>(selector: (state: SessionState) => Selected): Selected {
  return useStore(useEditor().session.store, selector);
}

export function useDesign(): Design {
  return useSession((state) => state.design);
}

/** Returns the design with the geometry and annotations of the open view. */
export function useDiagram(): Design {
  return useSession((state) => state.diagram);
}

export function useReport(): AnalysisReport | null {
  return useSession((state) => state.report);
}

export function useHeadline(): HeadlineReport | null {
  return useSession((state) => state.headline);
}

export function useLoad(): number {
  return useSession((state) => state.load);
}

/** True once the first analysis has a report or an error. Preloading waits for it, so that the metrics appear sooner. */
export function useIsAnalyzed(): boolean {
  return useSession((state) => state.reportRevision >= 0 || state.analysisFailure !== null);
}

export function useIsReadOnly(): boolean {
  return useSession((state) => state.saveState.state === "read-only");
}

/** Whether an exercise hides the metrics. */
export function useIsRedacted(): boolean {
  return useSession((state) => state.redaction !== null);
}

export function useActions(): readonly RegisteredAction[] {
  return useStore(useEditor().actions.store, (state) => state.actions);
}

/** Returns the action store without subscribing to it, for use in event handlers. */
export function useActionStore(): ActionRegistry["store"] {
  return useEditor().actions.store;
}

/** Registers actions while the calling component is mounted. Memoize the list. */
export function useRegisteredActions(actions: readonly Action[]): void {
  const { actions: registry } = useEditor();
  // Register before paint, so that shortcuts work as soon as the component is visible.
  useLayoutEffect(() => registry.register(actions), [registry, actions]);
}

/** Returns an action and the reason it's disabled, if any. Returns null if the action isn't registered. */
export function useAction(
  id: string,
): { readonly action: RegisteredAction; readonly disabledReason: string | null } | null {
  const action = useStore(useEditor().actions.store, ({ actions }) => findById(actions, id) ?? null);
  const disabledReason = useSession((state) => action?.disabledReason(state) ?? null);
  return action === null ? null : { action, disabledReason };
}
