import { createAnalysisEngine } from "#src/adapters/workers/analysis-engine.ts";
import { startAnalysisWorker } from "#src/adapters/workers/start-analysis-worker.ts";
import { always, createActionRegistry, sessionActions } from "#src/session/actions.ts";
import { lettingGoOr } from "#src/session/letting-go.ts";
import type { Session } from "#src/session/session.ts";
import { supposeActions } from "#src/session/suppose-actions.ts";
import { createVersions } from "#src/session/versions/versions.ts";
import { exportActions } from "#src/ui/export/export-actions.ts";
import { EmptyState } from "#src/ui/kit/empty-state.tsx";
import type { OpenEditor } from "#src/ui/use-session.ts";
import { VersionBar } from "#src/ui/versions/version-bar.tsx";
import { VersionsContext } from "#src/ui/versions/versions-context.ts";
import { VersionsPane } from "#src/ui/versions/versions-pane.tsx";
import { type EditorParts, editorParts } from "./editor-parts.tsx";
import { LookedAtPane } from "./looked-at-pane.tsx";
import { saveAction } from "./save-action.ts";
import { storage } from "./services.ts";
import { followDesign } from "./sessions.ts";

export interface OpenHistory {
  readonly editor: OpenEditor;
  readonly parts: EditorParts;
  close(): void;
}

const clock = { nowMs: () => Date.now() };

/** Everything about the version on the board. */
const analysis = (
  <LookedAtPane
    when="after it was brought back, or back in the editor"
    simulation={
      <EmptyState title="Earlier versions are not simulated">Bring this version back, and it can run.</EmptyState>
    }
  />
);

/** Shows earlier versions on the board of the editor, where they can be looked at and not edited. */
export function openHistory(live: Session, onClose: () => void): OpenHistory {
  const { designId, design } = live.store.getState();
  const { session: follower, close } = followDesign(designId, design, "This is the design as it is now");
  const engine = createAnalysisEngine(startAnalysisWorker, clock);
  const versions = createVersions({ live, follower, storage, engine, clock });
  const actions = createActionRegistry();
  actions.register([
    ...sessionActions(follower)
      .filter(({ group }) => group !== "panes")
      .map((action) => (action.id === "select-none" ? lettingGoOr(action, follower, onClose) : action)),
    ...supposeActions(follower),
    ...exportActions(follower),
    saveAction(live),
    {
      id: "back-to-editing",
      name: "Back to editing",
      group: "design",
      shortcuts: ["Shift+H"],
      keywords: ["history", "versions", "close"],
      disabledReason: always,
      run: onClose,
    },
  ]);
  const open = { versions, live, storage, onClose };
  return {
    editor: { session: follower, actions },
    parts: {
      palette: null,
      tools: null,
      touchBar: null,
      canvas: editorParts.canvas,
      quickLine: null,
      loadDial: (
        <VersionsContext value={open}>
          <VersionBar />
        </VersionsContext>
      ),
      pane: (
        <VersionsContext value={open}>
          <VersionsPane analysis={analysis} />
        </VersionsContext>
      ),
      paneName: "Versions",
    },
    close() {
      versions.close();
      engine.dispose();
      close();
    },
  };
}
