import type { StoreApi } from "zustand/vanilla";
import type { EvaluatedState } from "#src/analysis/comparison/finding-diff.ts";
import type { ComparisonProgress } from "#src/analysis/comparison/option-comparison.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { FirstLimit } from "#src/analysis/metrics/first-limit.ts";
import type { Change } from "#src/core/design/change.ts";
import type { Command, Design, Position, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import type { Wording } from "#src/core/design/proposals/wording.ts";
import type { ProposalRemovals, RemovedItems } from "#src/core/design/removed/removed-items.ts";
import type { Shape } from "#src/core/design/style/style.ts";
import type { View } from "#src/core/design/views/view.ts";
import type { AnalysisReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import type { NodeCanvasMetrics } from "#src/core/results/loads-report.ts";
import type { FieldDraft } from "#src/core/util/field-draft.ts";
import type { TextHistory } from "#src/io/live-text/text-view.ts";
import type { ParsedText, ProposalBlock } from "#src/io/text-syntax/parsed-text.ts";
import type { MetricsVisibility } from "./metrics-visibility.ts";
import type { PanePage } from "./pane-pages.ts";
import type {
  BackgroundAnalysisQuery,
  BackgroundAnalysisType,
  BackgroundResults,
  LayoutRequest,
  LayoutView,
} from "./ports.ts";
import type { SimulationConfig, SimulationRun } from "./simulation-controller.ts";
import type { SimulationCommand } from "./simulation-ports.ts";

interface BackgroundAnalysisState<Value> {
  /** The progress of the current run, or null if nothing is running. */
  readonly progress: ComparisonProgress | null;
  /** The latest result and its inputs. A partial result never replaces a complete result. */
  readonly result: {
    readonly value: Value;
    readonly question: BackgroundAnalysisQuery;
    /** The `modelRevision` that the result was computed for. */
    readonly revision: number;
    readonly isComplete: boolean;
  } | null;
  /** The error message of the last run, until an edit or another run. */
  readonly failure: string | null;
}

export type BackgroundAnalysisStates = {
  readonly [Type in BackgroundAnalysisType]: BackgroundAnalysisState<BackgroundResults[Type]>;
};

export type SaveState =
  | { readonly state: "saved"; readonly atMs: number }
  | { readonly state: "unsaved" }
  | { readonly state: "saving" }
  | { readonly state: "failed"; readonly message: string }
  /** The design is editable here but stored elsewhere. `message` says where. */
  | { readonly state: "lent"; readonly message: string }
  /**
   * `canTakeOver` is false if no tab can write, such as when a newer app version is in use. `isFollowing` is set if the
   * session mirrors a design stored elsewhere, and `message` then says where.
   */
  | {
      readonly state: "read-only";
      readonly message: string;
      readonly canTakeOver?: boolean;
      readonly isFollowing?: true;
      readonly isTrashed?: true;
      /** True while a tab that lost the lock is still saving its last edits. */
      readonly hasUnsavedEdits?: boolean;
    };

/**
 * The active canvas tool. `place` is the component type that the next click adds, with an optional preset.
 * `write` is the annotation type that the next click creates.
 */
export type Tool =
  | "select"
  | "pan"
  | "pen"
  | "eraser"
  | "laser"
  | "arrow"
  | "line"
  | { readonly insert: string; readonly preset?: string; readonly product?: string; readonly variant?: Shape | "group" }
  | { readonly write: "text" | "note" | "frame" };

export interface NoticeAction {
  readonly label: string;
  readonly run: () => void;
  /** Dismisses the toast at the next edit or undo. */
  readonly isForLastStep?: boolean;
}

/** Where to insert new items: the center in canvas units, and the parent group, or null for the top level. */
export interface InsertionPoint {
  readonly center: Position;
  readonly container: string | null;
}

/** The origin of a change: the local user, loading the design, or a remote user. Only "user" changes can be undone. */
export type ChangeSource = "user" | "load" | "remote";

/** `isUndo` is true for both undo and redo. */
export type ChangeListener = (change: Change, source: ChangeSource, isUndo: boolean) => void;

/** Implements undo for a design that other users are also editing. */
export interface CollaborativeUndo {
  /** Applies a change, except to anything that other users have modified since. */
  applyUnconflicted(design: Design, change: Change): Design;
  /**
   * Applies the change like `applyUnconflicted` if the result is valid. Also returns a message about anything skipped.
   */
  undo(design: Design, change: Change): { readonly design: Design; readonly says: string | null };
}

/** The editor's state. React components read it with selectors by ID. Unchanged records keep their object identity. */
export interface SessionState extends BackgroundAnalysisStates {
  readonly designId: string;
  /** The design that the user edits and the panes analyze: the open proposal applied, or else `stored` itself. */
  readonly design: Design;
  /** The current design with all its proposals. Save, sync, and share only this. */
  readonly stored: Design;
  /** The open proposal. Null while the user edits the current design. */
  readonly proposalId: string | null;
  /** One sentence for each change of the open proposal that no longer applies. */
  readonly skipped: readonly string[];
  /** The design as the open view shows it (see `diagramOf`), or else `design` itself. Read geometry and annotations here. */
  readonly diagram: Design;
  /** The last view that was opened without being saved. If the design has its ID, the saved view applies instead. */
  readonly unsavedView: View | undefined;
  /** Increments on every change to saved data. */
  readonly revision: number;
  /**
   * Increments on every change that isn't purely visual, which marks earlier metrics, findings, and simulations as
   * stale. Editing a name or reason increments it only on blur, and doesn't change the metrics.
   */
  readonly modelRevision: number;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** The menu labels of the next undo and redo steps, such as "Move 3 components". */
  readonly undoLabel: string | null;
  readonly redoLabel: string | null;
  /**
   * Field text that can't be applied to the design, keyed by field name. Drafts are saved separately from the design.
   */
  readonly drafts: ReadonlyMap<string, FieldDraft>;
  /** Saved with the drafts, so that a line of text that returns restores its items. */
  readonly removedItems: RemovedItems;
  /** The removed items of closed proposals. `listProposalRemovals` adds those of the open one. */
  readonly proposalRemovals: readonly ProposalRemovals[];
  readonly selectedNodes: ReadonlySet<string>;
  readonly selectedEdges: ReadonlySet<string>;
  readonly tool: Tool;
  /** The load as a multiple of peak load, from 0.1 to the session's `maxLoad` option. */
  readonly load: number;
  /** The newest key metrics. They can be ahead of `report`, so a view reads only one of the two. */
  readonly headline: HeadlineReport | null;
  readonly report: AnalysisReport | null;
  /** The first limit of `headline`. While that's being computed, it's the previous one, so that its tag stays. */
  readonly firstLimit: FirstLimit | null;
  /** The per-node metrics on the canvas. While the load changes, they can be newer than the report. */
  readonly nodeMetrics: ReadonlyMap<string, NodeCanvasMetrics>;
  /** The model revision of the report. If it's behind `modelRevision`, the analysis is still running. */
  readonly reportRevision: number;
  /** The what-if effects of the report. They can change without a new revision. */
  readonly reportWhatIfEffects: readonly ScenarioEffect[];
  /** The number of rule checks that are still running for this report, or `unchecked`. */
  readonly pendingRiskChecks: number;
  readonly isRefining: boolean;
  /** The analysis results before and after the latest change. Null until both are complete. */
  readonly lastChange: { readonly before: EvaluatedState; readonly after: EvaluatedState } | null;
  readonly curve: readonly LoadCurvePoint[] | null;
  readonly analysisProblems: readonly Problem[];
  /** Set if the latest analysis failed or timed out. Only the metrics that it finished remain. */
  readonly analysisFailure: string | null;
  /** True until the design, load, and what-if effects have stopped changing. Background analyses wait for that. */
  readonly isEditing: boolean;
  /** The active what-if effects, such as an outage. They apply to all metrics but aren't part of the design. */
  readonly whatIfEffects: readonly ScenarioEffect[];
  /** The latest run. */
  readonly simulation: SimulationRun | null;
  readonly saveState: SaveState;
  /** The page last requested for the Analysis pane, as a new object per request. If null, the pane picks a default. */
  readonly requestedPage: { readonly page: PanePage } | null;
  /** Whether the user chose to show metrics. Use `shouldShowMetrics` for the effective value. */
  readonly metricsVisibility: MetricsVisibility;
  /**
   * While an interview hides the metrics, the IDs of the nodes that still show theirs (`report` is then null).
   * Otherwise null.
   */
  readonly redaction: readonly string[] | null;
  /** The design with the sizes that an interview assumes. If it's set, metrics are computed from it instead. */
  readonly sizedDesign: Design | null;
  readonly explainedMetric: MetricReference | null;
  /** The latest toast, such as for a rejected command or paste. `serial` distinguishes repeats of the same text. */
  readonly notice: {
    readonly serial: number;
    readonly tone: "info" | "problem";
    readonly text: string;
    readonly action?: NoticeAction;
    readonly topic?: NoticeTopic;
  } | null;
}

/** Marks a notice that follows an edit that worked. */
export type NoticeTopic = "route-set" | "guess-changed";

export interface Session {
  readonly store: StoreApi<SessionState>;
  getState(): SessionState;
  /** Returns the open design without subscribing to it. */
  getDesign(): Design;
  /** Returns the current design with all its proposals, to save, sync, or share. */
  getStored(): Design;
  getDiagram(): Design;
  /** Gets the wording for `outgoingDesign` from a worker. Rejects if the worker stops. */
  readonly currentWording: (design: Design) => Promise<Wording>;
  /** Opens a view, which doesn't have to be saved, or else the main diagram. */
  openView(view?: View): void;
  /** Opens a proposal, or else the current design. */
  openProposal(id: string | null): void;
  /** Runs a command on the stored design, whichever proposal is open. Otherwise like `run`, but without inference. */
  runOnStored<Args>(label: string, command: Command<Args>, args: Args): string | null;
  /** Adds and opens a proposal that gives `proposed`, as one undo step. Shows an error as a toast and returns false. */
  keepAsProposal(name: string, proposed: Design, note?: string): boolean;
  /** Adds or extends the proposals of text blocks. Shows an error as a toast and resolves to false. */
  addProposalsFromText(blocks: readonly ProposalBlock[]): Promise<boolean>;
  /**
   * Runs a command on the open diagram, as one undo step. Returns null, or an error message to show. Edits within a
   * second of each other that have the same label and `gesture` (such as the ID of a dragged slider) merge into one step.
   */
  run<Args>(label: string, command: Command<Args>, args: Args, gesture?: string | null): string | null;
  /** Like `run`, but shows the error as a toast. Returns true on success. */
  runOrNotify<Args>(label: string, command: Command<Args>, args: Args, gesture?: string | null): boolean;
  /**
   * Like `run`, for an edited design whose guesses are already up to date. Consecutive edits with the same operation ID
   * merge into one undo step.
   */
  applyDesign(label: string, design: Design, operationId: string): string | null;
  /**
   * Starts a field edit. All changes until `leaveField` merge into one undo step with the first change's label, or into
   * no step if they cancel out. Entering the active field again continues its step.
   */
  enterField(field: string): void;
  /** Ends a field edit. Does nothing if another field has been entered since. */
  leaveField(field: string): void;
  /** Returns a function that reverts the field edit to this point, and returns true if that changed anything. */
  checkpointField(): () => boolean;
  /** Returns the history of the open design, unless `scope` is "stored". */
  getTextHistory(scope?: "stored"): TextHistory;
  /** Passing null deletes the draft. */
  setDraft(key: string, draft: FieldDraft | null): void;
  undo(): void;
  redo(): void;
  /** Applies a remote change. If the session mirrors a design stored elsewhere, `message` becomes its status. */
  applyRemoteChange(change: Change, message?: string): void;
  /** Makes undo preserve other users' changes. New IDs get the given suffix and are never reused. */
  enableCollaboration(collaborativeUndo: CollaborativeUndo, idSuffix: string, hasOpaqueIds?: boolean): void;
  /** Enables or disables editing of a design stored elsewhere, and shows `message` as the status. */
  setFollowerEditable(message: string, canEdit: boolean): void;
  /** Calls the listener with each change to the stored design and its source. Returns an unsubscribe function. */
  onChange(listener: ChangeListener): () => void;
  /** Calls the listener before the design becomes read-only, so it can save a draft. Returns an unsubscribe function. */
  onLosingLock(listener: () => void): () => void;
  /** Ignores the items outside the open view. If there are only such items, opens the main diagram. */
  select(nodes: Iterable<string>, edges: Iterable<string>): void;
  setTool(tool: Tool): void;
  setLoad(load: number): void;
  /** Includes the slowest 1% of a journey or row in the report until the returned function is called. */
  subscribeToTail(journey: string): () => void;
  /** Computes the load curve until the returned function is called. Large designs have no curve otherwise. */
  subscribeToCurve(): () => void;
  /** Runs a failed analysis again. */
  retryAnalysis(): void;
  showPage(page: PanePage): void;
  setMetricsVisibility(choice: MetricsVisibility): void;
  setRedaction(redaction: SessionState["redaction"], sizedDesign?: Design | null): void;
  /** Drops the notices on a topic, until the returned function is called. */
  muteNotices(topic: NoticeTopic): () => void;
  explain(metric: MetricReference | null): void;
  /** Analyzes the design with these what-if effects. An empty list clears the what-if. */
  setWhatIfEffects(effects: readonly ScenarioEffect[]): void;
  /** Starts a background analysis, replacing any running analysis of the same type. Changing the design cancels it. */
  startBackgroundAnalysis(query: BackgroundAnalysisQuery): void;
  stopBackgroundAnalysis(type: BackgroundAnalysisType): void;
  /** Runs a failed background analysis again. */
  retryBackgroundAnalysis(type: BackgroundAnalysisType): void;
  /**
   * Starts a simulation of the current design, replacing any running simulation. Changing the design doesn't stop it.
   */
  simulate(query: SimulationConfig): void;
  /** Does nothing unless a simulation is running or paused. */
  controlSimulation(command: SimulationCommand): void;
  /** Cancels the simulation immediately and keeps the results shown so far. */
  stopSimulation(): void;
  /** Returns the selection as JSON for the clipboard, or null if nothing is selected. */
  copySelection(): string | null;
  /**
   * Validates, pastes, and selects a fragment or a design file. Repeated pastes at one position are offset. A design
   * file replaces an empty design entirely. If the text is invalid, the error toast offers `fallbackAction`.
   */
  paste(text: string, target?: InsertionPoint, fallbackAction?: NoticeAction): boolean;
  /**
   * Adds the nodes in parsed text as one undo step and selects them. In an empty design, they're centered in `area`.
   * Returns a message that describes the change, or null if nothing changed.
   */
  addFromText(parsedText: ParsedText, area?: PlacementArea, wording?: string): string | null;
  /** Duplicates the selection and selects the copies. `move` overrides their default offset and parent group. */
  duplicateSelection(move?: { readonly by: Position; readonly container: string | null }): void;
  /** Deletes the selected items, except locked ones. A deleted frame leaves its contents. */
  removeSelection(): void;
  /** Deletes the items that `copySelection` copies, which include the contents of frames. */
  removeCutItems(): void;
  /** Runs auto layout as one undo step. The direction defaults to the last one, or else to that of the diagram. */
  autoLayout(direction?: LayoutRequest["direction"]): Promise<void>;
  /**
   * Runs auto layout in the background after a paste into an empty design, as part of that operation's undo step. Any
   * edit cancels it. `area` defaults to the free canvas area.
   */
  layOutPaste(operationId: string, area?: LayoutRequest["area"]): Promise<void>;
  setLayoutView(view: LayoutView | null): void;
  /** Saves immediately, and resolves when the save succeeds or fails. See `saveState` for the result. */
  flush(): Promise<void>;
  /** Starts saving any unsaved edits synchronously. Call this when the page is hidden or unloads. */
  saveBeforeUnload(): void;
  /** Saves the design even if it's unchanged. Call this if the browser might have lost its storage. */
  forceSave(): void;
  notify(tone: "info" | "problem", text: string, action?: NoticeAction, topic?: NoticeTopic): void;
  /** Takes the writer lock from another tab. */
  takeOver(): Promise<void>;
  /** Shows an error as a toast. */
  restoreFromTrash(): Promise<void>;
  close(): Promise<void>;
}
