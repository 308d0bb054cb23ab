import type { Design } from "#src/core/design/document.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { MetricsVisibility } from "./metrics-visibility.ts";
import type {
  AnalysisEngine,
  BackgroundAnalysisEngine,
  Clock,
  DesignStorage,
  LayoutEngine,
  UnsavedEdits,
  WriterLock,
} from "./ports.ts";
import { followerSaveState } from "./read-only-saver.ts";
import type { SaveState, Session } from "./session.ts";
import type { SimulationEngine } from "./simulation-ports.ts";

export type SessionOptions = BaseSessionOptions & (PersistedSessionOptions | FollowerSessionOptions);

interface PersistedSessionOptions {
  readonly follows?: undefined;
  /** Null if the design isn't saved yet, in which case the session saves it as soon as possible. */
  readonly savedAtMs: number | null;
  readonly isTrashed?: boolean;
  /** The editing state that an earlier session saved, or null if there is none. */
  readonly editing: string | null;
  /** Present if the design has edits that an earlier page couldn't save. */
  readonly unsaved?: UnsavedEdits | undefined;
  readonly storage: DesignStorage;
  readonly lock: WriterLock;
}

/** Options for a read-only session that receives changes and computes metrics, but saves nothing. */
interface FollowerSessionOptions {
  /** A sentence that describes the design being shown, such as "This is a recording." */
  readonly follows: string;
}

interface BaseSessionOptions {
  readonly designId: string;
  readonly design: Design;
  /** The revision of the stored record, or 0 if there is no record. */
  readonly revision: number;
  readonly kinds: KindDirectory;
  readonly engine: AnalysisEngine;
  readonly backgroundAnalysisEngine: BackgroundAnalysisEngine;
  readonly simulator: SimulationEngine;
  readonly layout: LayoutEngine;
  readonly currentWording: Session["currentWording"];
  readonly clock: Clock;
  /** The metrics visibility that the user last chose for this design. */
  readonly metricsVisibility?: MetricsVisibility;
  /** The highest load, as a multiple of peak load. Defaults to 100. */
  readonly maxLoad?: number;
  readonly openAsNew?: (design: Design) => void;
}

export function initialSaveState(options: PersistedSessionOptions | FollowerSessionOptions): SaveState {
  if (options.follows !== undefined) return followerSaveState(options.follows);
  if (options.unsaved !== undefined) return { state: "failed", message: options.unsaved.message };
  return options.savedAtMs === null ? { state: "unsaved" } : { state: "saved", atMs: options.savedAtMs };
}
