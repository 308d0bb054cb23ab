import { kindDirectory } from "#library/catalog.ts";
import { startAnalysisWorker } from "#src/app/workers/start-analysis-worker.ts";
import { startSimulationWorker } from "#src/app/workers/start-simulation-worker.ts";
import type { Design } from "#src/core/design/document.ts";
import { succeed } from "#src/core/util/result.ts";
import { createSession } from "#src/editor/session/create-session.ts";
import { hasEditsAtRisk } from "#src/editor/session/has-edits-at-risk.ts";
import type { AnalysisEngine, StorageResult } from "#src/editor/session/ports.ts";
import { loadMetricsVisibility, saveMetricsVisibility } from "#src/editor/storage/metrics-visibility-storage.ts";
import { createAnalysisEngine } from "#src/editor/workers/analysis-engine.ts";
import { createBackgroundAnalysisEngine } from "#src/editor/workers/background-analysis-engine.ts";
import { createLayoutEngine } from "#src/editor/workers/layout/layout-engine.ts";
import { layoutWorkers } from "#src/editor/workers/layout/layout-workers.ts";
import { createSimulationEngine } from "#src/editor/workers/simulation-engine.ts";
import { rememberOpenDiagram } from "./remember-open-diagram.ts";
import { clock, lock, type OpenDesign, openAsNew, openDesigns, storage } from "./services.ts";
import { currentWording } from "./workers/text-engine.ts";

/** Every session shares these, but has its own analysis worker. */
const sharedServices = {
  kinds: kindDirectory,
  backgroundAnalysisEngine: createBackgroundAnalysisEngine(startAnalysisWorker),
  simulator: createSimulationEngine(startSimulationWorker),
  layout: createLayoutEngine(layoutWorkers),
  currentWording,
  clock,
};

export async function openDesign(id: string): Promise<StorageResult<OpenDesign>> {
  await openDesigns.closing;
  const parked = openDesigns.parked.get(id);
  if (parked !== undefined) {
    openDesigns.parked.delete(id);
    openDesigns.session = parked.session;
    return succeed(parked);
  }
  const unsavedDesign = openDesigns.unstored.get(id);
  const loaded = unsavedDesign === undefined ? await storage.load(id) : null;
  if (loaded !== null && !loaded.ok) return loaded;
  const editing = loaded === null ? null : await storage.loadEditingState(id);
  const engine = createAnalysisEngine(startAnalysisWorker, clock);
  const stored = loaded?.value ?? null;
  const storedEditing = editing?.ok === true ? editing.value : null;
  const design = stored?.design ?? unsavedDesign;
  if (design === undefined) throw new Error("The loaded design is missing");
  const session = createSession({
    designId: id,
    design,
    revision: stored?.summary.revision ?? 0,
    savedAtMs: stored === null || stored.summary.revision === 0 ? null : stored.summary.savedAtMs,
    isTrashed: stored !== null && stored.summary.trashedAtMs !== null,
    editing: stored?.unsaved === undefined ? storedEditing : stored.unsaved.editing,
    unsaved: stored?.unsaved,
    ...sharedServices,
    storage,
    lock,
    engine,
    openAsNew: (other) => void openAsNew(other),
    metricsVisibility: loadMetricsVisibility(id),
  });
  rememberOpenDiagram(session);
  session.store.subscribe(({ designId, metricsVisibility }, before) => {
    if (metricsVisibility !== before.metricsVisibility || designId !== before.designId)
      saveMetricsVisibility(designId, metricsVisibility);
  });
  openDesigns.session = session;
  const opened: OpenDesign = {
    session,
    close() {
      if (openDesigns.session === session) openDesigns.session = null;
      openDesigns.closing = endSession(opened, engine);
    },
  };
  return succeed(opened);
}

/**
 * Opens a session that mirrors a design stored elsewhere, with metrics. `statusMessage` is shown instead of the save
 * status.
 */
export function openMirrorSession(designId: string, design: Design, statusMessage: string): OpenDesign {
  const { session, close } = openFollower({ designId, design, follows: statusMessage });
  openDesigns.mirror = session;
  return {
    session,
    close() {
      if (openDesigns.mirror === session) openDesigns.mirror = null;
      close();
    },
  };
}

/** Opens a read-only session with its own analysis worker. Nothing in it is saved or shared. */
export function openFollower(options: {
  readonly designId: string;
  readonly design: Design;
  readonly follows: string;
  readonly maxLoad?: number;
}): OpenDesign {
  const engine = createAnalysisEngine(startAnalysisWorker, clock);
  const session = createSession({ ...sharedServices, ...options, engine, revision: 0 });
  return {
    session,
    close() {
      void session.close();
      engine.dispose();
    },
  };
}

async function endSession(opened: OpenDesign, engine: AnalysisEngine): Promise<void> {
  const { session } = opened;
  await session.flush();
  const { designId, saveState } = session.getState();
  if (hasEditsAtRisk(saveState) || saveState.state === "unsaved") {
    openDesigns.parked.set(designId, opened);
    return;
  }
  await session.close();
  openDesigns.unstored.delete(designId);
  engine.dispose();
}
