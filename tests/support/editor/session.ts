import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { createSession } from "#src/editor/session/create-session.ts";
import type {
  AnalysisEngine,
  AnalysisRequest,
  AnalysisResponse,
  BackgroundAnalysisEngine,
  BackgroundAnalysisRequest,
  BackgroundAnalysisResponse,
  DesignStorage,
  LayoutEngine,
  LoadRequest,
  StorageError,
  UnsavedEdits,
} from "#src/editor/session/ports.ts";
import type {
  RunningSimulation,
  SimulationCommand,
  SimulationEngine,
  SimulationRequest,
  SimulationResponse,
} from "#src/editor/session/simulation-ports.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";

export const node = (id: string): DesignNode => ({ id, kind: "service", position: { x: 0, y: 0 } });

export function designWith(...ids: string[]): Design {
  return { ...emptyDesign("Design"), nodes: new Map(ids.map((id) => [id, node(id)])) };
}

/** Stores one design in memory. Set `gate` to delay saves, or `writeError` to fail them. */
class MemoryStorage {
  stored: { design: Design; revision: number } | null;
  readonly created: Design[] = [];
  readonly saves: string[] = [];
  /** Names of the designs that were written to crash recovery notes on page unload. */
  readonly notes: string[] = [];
  /** Editing state saved with the design. */
  editing: string | null = null;
  /** The data of the images that `editing` refers to. */
  editingImages: ImageDataByRef = new Map();
  /** The `replacesPreviousVersion` flag of each save. */
  readonly replacedVersions: boolean[] = [];
  listener: (designs: readonly []) => void = () => {};
  writeError: StorageError | null = null;
  gate: Promise<void> = Promise.resolve();

  constructor(design: Design) {
    this.stored = { design, revision: 1 };
  }

  summary(id: string) {
    const { design, revision } = this.stored ?? { design: emptyDesign(), revision: 0 };
    const { name, nodes, edges } = design;
    const nodeCount = nodes.size;
    return { id, name, revision, savedAtMs: 0, createdAtMs: 0, nodeCount, edgeCount: edges.size, trashedAtMs: null };
  }

  port(): DesignStorage {
    const unused = () => Promise.reject(new Error("not used by the session"));
    return {
      list: unused,
      watch: (listener) => {
        this.listener = listener;
        return () => {
          this.listener = () => {};
        };
      },
      onWrite: () => () => {},
      rename: unused,
      duplicate: unused,
      trash: unused,
      restore: unused,
      remove: unused,
      snapshots: unused,
      nameSnapshot: unused,
      importFromBackup: unused,
      loadEditingState: async () => succeed(null),
      loadSnapshot: unused,
      create: async (design) => {
        if (this.writeError !== null) return fail(this.writeError);
        this.created.push(design);
        this.stored = { design, revision: 1 };
        return succeed(this.summary("copy"));
      },
      load: async (id) =>
        this.stored === null
          ? fail({ code: "not-found", message: "gone" })
          : succeed({ design: this.stored.design, summary: this.summary(id) }),
      writeRecoveryNote: (_, design) => {
        this.notes.push(design.name);
        return true;
      },
      saveBeforeUnload: async (id, design, revision, extras) => {
        this.stored = { design, revision };
        this.editing = extras?.editing ?? null;
        this.editingImages = extras?.images ?? new Map();
        return succeed(this.summary(id));
      },
      save: async (
        id,
        design,
        expected,
        extras,
      ): Promise<Result<ReturnType<MemoryStorage["summary"]>, StorageError>> => {
        this.saves.push(design.name);
        await this.gate;
        if (this.writeError !== null) return fail(this.writeError);
        if (this.stored === null) return fail({ code: "not-found", message: "gone" });
        const storedRevision = this.stored.revision;
        if (storedRevision !== expected) return fail({ code: "conflict", message: "stale", storedRevision });
        this.stored = { design, revision: expected + 1 };
        this.editing = extras?.editing ?? null;
        this.editingImages = extras?.images ?? new Map();
        this.replacedVersions.push(extras?.replacesPreviousVersion === true);
        return succeed(this.summary(id));
      },
    };
  }
}

class RecordingEngine implements AnalysisEngine {
  readonly requests: AnalysisRequest[] = [];
  readonly loads: number[] = [];
  listener: (response: AnalysisResponse) => void = () => {};
  analyze(request: AnalysisRequest): void {
    this.requests.push(request);
  }
  changeLoad({ load }: LoadRequest): void {
    this.loads.push(load);
  }
  onResponse(listener: (response: AnalysisResponse) => void): () => void {
    this.listener = listener;
    return () => {};
  }
  dispose(): void {}
  report(revision: number, load = 1): void {
    const report = { maxLoad: revision, nodes: [], loadLimit: null, breakingLoads: [] } as never;
    this.listener({ type: "details", revision, load, report, pending: 0 });
  }
}

class RecordingBackgroundEngine implements BackgroundAnalysisEngine {
  readonly requests: BackgroundAnalysisRequest[] = [];
  /** Number of analyses stopped before they finished. */
  stopped = 0;
  listener: (response: BackgroundAnalysisResponse) => void = () => {};
  start(request: BackgroundAnalysisRequest, listener: (response: BackgroundAnalysisResponse) => void): () => void {
    this.requests.push(request);
    this.listener = listener;
    return () => {
      this.stopped += 1;
    };
  }
  dispose(): void {}
}

class RecordingSimulator implements SimulationEngine {
  readonly requests: SimulationRequest[] = [];
  readonly commands: (SimulationCommand | "stop")[] = [];
  listener: (response: SimulationResponse) => void = () => {};
  start(request: SimulationRequest, listener: (response: SimulationResponse) => void): RunningSimulation {
    this.requests.push(request);
    this.listener = listener;
    return { send: (command) => this.commands.push(command), stop: () => this.commands.push("stop") };
  }
}

export interface TestLock {
  held: boolean;
  lose: () => void;
}

export const createFakeEngines = () => ({
  engine: new RecordingEngine(),
  backgroundAnalysisEngine: new RecordingBackgroundEngine(),
  simulator: new RecordingSimulator(),
});

export const baseOptions = {
  designId: "d",
  revision: 1,
  kinds: testKinds,
  layout: { layout: () => Promise.reject(new Error("no layout engine in this test")) },
  currentWording: async (design: Design) =>
    (await import("#src/io/live-text/current-wording.ts")).currentWording(design),
  clock: { nowMs: () => Date.now() },
};

/** Creates a read-only session with no storage, such as the one that shows a recording. */
export function followSession(design: Design, follows: string) {
  const fakes = createFakeEngines();
  const session = createSession({ ...baseOptions, ...fakes, design, follows });
  return { ...fakes, session, state: session.store.getState };
}

export function openSession(
  design: Design,
  lock: TestLock = { held: false, lose: () => {} },
  editing: string | null = null,
  layout: LayoutEngine = baseOptions.layout,
  unsaved?: UnsavedEdits,
) {
  const storage = new MemoryStorage(design);
  const fakes = createFakeEngines();
  const session = createSession({
    ...baseOptions,
    ...fakes,
    layout,
    design,
    savedAtMs: 0,
    editing,
    unsaved,
    storage: storage.port(),
    lock: {
      acquire: async (_id, takeOver) => {
        if (lock.held && !takeOver) return null;
        const lost = new Promise<void>((resolve) => {
          lock.lose = resolve;
        });
        return { release: () => {}, lost };
      },
    },
  });
  return { storage, ...fakes, session, state: session.store.getState };
}
