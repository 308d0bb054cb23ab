import { createStore, type StoreApi } from "zustand/vanilla";
import { keepLoad } from "#src/analysis/editing/keep-load.ts";
import { failsBelowLimit, isLimitPending, limitsOf, unlimitedUpTo } from "#src/analysis/metrics/headline-metrics.ts";
import { allowGuesses, hasOptedOutRecords } from "#src/core/design/commands/allow-guesses.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { excluding, idsOf } from "#src/core/util/collections.ts";
import { roundDown } from "#src/core/util/precision.ts";
import { metricsHiddenMessage } from "./metrics-visibility.ts";
import { type PanePage, pageTitle } from "./pane-pages.ts";
import type { Session, SessionState } from "./session.ts";

export type ActionGroup = "design" | "edit" | "view" | "arrange" | "tools" | "sequence" | "panes" | "help";

/**
 * A user command. The top bar, menus, command palette, keyboard shortcuts, and help dialog all use these definitions.
 */
export interface Action {
  readonly id: string;
  /** The label, in the imperative: "Select all". */
  readonly name: string;
  /** Replaces the name in a submenu whose own label gives the rest. */
  readonly shortName?: string;
  /** Shown next to the name in the command palette. */
  readonly hint?: string;
  readonly group: ActionGroup;
  /** Shortcuts such as "Ctrl+Z". Ctrl means Command on macOS. The UI shows the first shortcut. */
  readonly shortcuts?: readonly string[];
  /**
   * Shortcuts that are shown but not bound, because the browser (copy and paste) or the focused canvas handles them.
   */
  readonly browserShortcuts?: readonly string[];
  /** If true, another action with the same shortcut takes priority when it's enabled for the selection. */
  readonly isLowPriority?: boolean;
  /** Related words for the command palette. Terms that must rank first go in `shell/standard-terms.json`. */
  readonly keywords?: readonly string[];
  /**
   * If true, the action is irreversible, so its single-letter shortcut is delayed in case the user is typing a word.
   */
  readonly isIrreversible?: boolean;
  /** Returns a sentence that explains why the action is disabled, or null if it's enabled. */
  readonly disabledReason?: (state: SessionState) => string | null;
  /** If present, the action is a toggle, and this function returns its state. */
  readonly isOn?: () => boolean;
  readonly run: () => void;
}

/** An action with its defaults: no shortcuts, and always enabled. */
export type RegisteredAction = Action & Required<Pick<Action, "shortcuts" | "disabledReason">>;

export interface ActionRegistry {
  readonly store: StoreApi<{ readonly actions: readonly RegisteredAction[] }>;
  /** Adds actions and returns a function that removes them. Throws if an ID is already registered. */
  register(actions: readonly Action[]): () => void;
}

export function createActionRegistry(initial: readonly Action[] = []): ActionRegistry {
  const store = createStore<{ readonly actions: readonly RegisteredAction[] }>(() => ({ actions: [] }));
  const registry: ActionRegistry = {
    store,
    register(definitions) {
      const added = definitions.map(
        (action): RegisteredAction => ({ shortcuts: [], disabledReason: () => null, ...action }),
      );
      const { actions } = store.getState();
      const ids = new Set(idsOf(actions));
      for (const { id } of added) if (ids.has(id)) throw new Error(`Duplicate action ID "${id}"`);
      store.setState({ actions: [...actions, ...added] });
      return () => store.setState(({ actions: all }) => ({ actions: excluding(all, added) }));
    },
  };
  registry.register(initial);
  return registry;
}

export function requireEditable(state: SessionState): string | null {
  return state.saveState.state === "read-only" ? "This design is read-only." : null;
}

export function isEditable({ store }: Session): boolean {
  return requireEditable(store.getState()) === null;
}

function requireDeletable(state: SessionState): string | null {
  const isEmpty = state.selectedNodes.size + state.selectedEdges.size === 0;
  const hasSharedItems = [...state.selectedNodes, ...state.selectedEdges].some(
    (id) => !state.diagram.annotations.has(id),
  );
  if (state.diagram.shown && hasSharedItems)
    return requireEditable(state) ?? "Use Remove from view or Delete from design.";
  return isEmpty ? "Nothing is selected." : requireEditable(state);
}

export function requireAnalysis({ report, redaction }: SessionState): string | null {
  if (redaction !== null) return metricsHiddenMessage;
  return report === null ? "The design hasn't been analyzed yet." : null;
}

/** Returns the actions that need only the session, not the canvas, files, or other UI. */
export function sessionActions(session: Session): readonly Action[] {
  const getState = session.getState;
  return [
    {
      id: "undo",
      name: "Undo",
      group: "edit",
      shortcuts: ["Ctrl+Z"],
      disabledReason: (state) => (state.canUndo ? requireEditable(state) : "Nothing to undo."),
      run: session.undo,
    },
    {
      id: "redo",
      name: "Redo",
      group: "edit",
      shortcuts: ["Ctrl+Shift+Z", "Ctrl+Y"],
      disabledReason: (state) => (state.canRedo ? requireEditable(state) : "Nothing to redo."),
      run: session.redo,
    },
    {
      id: "duplicate",
      name: "Duplicate selection",
      group: "edit",
      shortcuts: ["Ctrl+D"],
      keywords: ["copy", "clone"],
      disabledReason: (state) =>
        state.selectedNodes.size === 0 ? "No component is selected." : requireEditable(state),
      run: () => session.duplicateSelection(),
    },
    {
      id: "delete",
      name: "Delete selection",
      group: "edit",
      shortcuts: ["Delete", "Backspace"],
      keywords: ["remove"],
      disabledReason: requireDeletable,
      run: session.removeSelection,
    },
    {
      id: "select-all",
      name: "Select all",
      group: "edit",
      shortcuts: ["Ctrl+A"],
      disabledReason: ({ diagram }) => (canvasItemCount(diagram) === 0 ? "The design is empty." : null),
      run: () => {
        const design = visibleSubset(session.getDiagram());
        session.select([...design.nodes.keys(), ...design.annotations.keys()], design.edges.keys());
      },
    },
    {
      id: "select-none",
      name: "Deselect all",
      group: "edit",
      shortcuts: ["Escape"],
      isLowPriority: true,
      run: () => {
        session.select([], []);
        session.setTool("select");
        session.explain(null);
      },
    },
    {
      id: "arrange",
      name: "Auto layout",
      group: "arrange",
      shortcuts: ["Shift+T"],
      keywords: ["layout", "tidy", "auto"],
      disabledReason: requireComponents,
      run: () => void session.autoLayout(),
    },
    ...(["right", "down"] as const).map(
      (direction): Action => ({
        id: `arrange-${direction}`,
        name: direction === "right" ? "Lay out left to right" : "Lay out top to bottom",
        group: "arrange",
        keywords: ["layout", "direction", direction === "right" ? "horizontal" : "vertical"],
        disabledReason: requireComponents,
        run: () => void session.autoLayout(direction),
      }),
    ),
    {
      id: "infer-traffic",
      name: "Infer traffic",
      group: "design",
      keywords: ["guess", "assumptions", "reads", "writes"],
      disabledReason: (state) =>
        requireEditable(state) ??
        (hasOptedOutRecords(state.design) ? null : "Traffic is already inferred for this design."),
      run: () => {
        if (session.runOrNotify("Infer traffic", allowGuesses, null)) session.showPage("assumptions");
      },
    },
    {
      id: "tool-select",
      name: "Select tool",
      group: "tools",
      shortcuts: ["V", "1"],
      run: () => session.setTool("select"),
    },
    {
      id: "tool-pan",
      name: "Hand tool",
      group: "tools",
      shortcuts: ["H"],
      keywords: ["pan", "move the view"],
      run: () => session.setTool("pan"),
    },
    {
      id: "tool-pen",
      name: "Pen",
      group: "tools",
      shortcuts: ["P", "7"],
      keywords: ["draw", "ink", "freehand", "sketch"],
      disabledReason: requireEditable,
      run: () => session.setTool("pen"),
    },
    {
      id: "tool-eraser",
      name: "Eraser",
      group: "tools",
      shortcuts: ["E", "0"],
      keywords: ["rubber", "delete"],
      disabledReason: requireEditable,
      run: () => session.setTool("eraser"),
    },
    {
      id: "tool-laser",
      name: "Laser pointer",
      group: "tools",
      shortcuts: ["K"],
      keywords: ["point", "present"],
      run: () => session.setTool("laser"),
    },
    {
      id: "load-declared",
      name: "Reset to peak load",
      group: "design",
      keywords: ["reset", "dial", "slider"],
      disabledReason: ({ load }) => (load === 1 ? "Already at peak load." : null),
      run: () => session.setLoad(1),
    },
    {
      id: "keep-load",
      name: "Keep load",
      group: "design",
      disabledReason: (state) => (state.load === 1 ? "Preview another load first." : requireEditable(state)),
      run: () => {
        if (session.runOrNotify("Keep load", keepLoad, { load: getState().load })) session.setLoad(1);
      },
    },
    {
      id: "load-limit",
      name: "Set load to max throughput",
      group: "design",
      keywords: ["maximum", "limit", "dial", "slider", "breaks"],
      disabledReason: (state) => requireAnalysis(state) ?? loadLimitDisabledReason(state),
      run: () => {
        const { report } = getState();
        const limit = report && limitsOf(report).loadLimit;
        if (limit != null) session.setLoad(roundDown(limit.load));
      },
    },
    {
      id: "pane-questions",
      name: "Show questions",
      group: "panes",
      keywords: ["least certain", "check defaults", "confirm all"],
      run: () => session.showPage("questions"),
    },
    {
      id: "handled-by",
      name: "Edit traffic by service",
      group: "design",
      keywords: ["handled by", "choose services for journeys", "read and write mix", "route", "gateway", "guess"],
      run: () => session.showPage("journeys"),
    },
    ...paneCommands.map(
      ([id, page, title = pageTitle(page)]): Action => ({
        id: `pane-${id}`,
        name: `Show ${title.toLowerCase()}`,
        group: "panes",
        run: () => session.showPage(page),
      }),
    ),
  ];
}

/** The ID suffix of each command that opens the analysis pane, and the tab or section that it shows. */
const paneCommands: readonly (readonly [id: string, page: PanePage, title?: string])[] = [
  ["summary", "overview"],
  ["overview", "bottlenecks"],
  ["traffic", "journeys"],
  ["load", "performance"],
  ["load-curve", "load-curve"],
  ["capacity", "utilization"],
  ["percentiles", "percentiles"],
  ["paths", "journeys", "Latency by step"],
  ["findings", "risks"],
  ["failures", "spofs"],
  ["availability", "availability"],
  ["data", "durability", "Data table: durability and consistency"],
  ["costs", "cost"],
  ["cost", "component-cost"],
  ["prices", "prices"],
  ["assumptions", "assumptions"],
  ["guesses", "guesses"],
  ["defaults", "defaults", "Default values"],
  ["auto-sized", "auto-sized"],
  ["numbers", "capacity-estimate"],
  ["certainty", "defaults"],
];

function loadLimitDisabledReason({ report, reportRevision, modelRevision }: SessionState): string | null {
  const isOutdated = reportRevision !== modelRevision;
  if (report === null || isOutdated || isLimitPending(report)) return "Max throughput is still being computed.";
  if (failsBelowLimit(report)) return "Too many requests already fail at this load.";
  const { loadLimit } = limitsOf(report);
  if (loadLimit === null)
    return unlimitedUpTo(report) === null
      ? "No component has a known limit."
      : "Max throughput is over 100× this load.";
  return loadLimit.load === 0 ? "A latency SLO is missed at any load." : null;
}

function requireComponents(state: SessionState): string | null {
  return state.design.nodes.size === 0 ? "The design is empty." : requireEditable(state);
}

export function requireContent({ design }: SessionState): string | null {
  return canvasItemCount(design) === 0 ? "The design is empty." : null;
}
