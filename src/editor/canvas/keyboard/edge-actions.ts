import { kindDirectory } from "#library/catalog.ts";
import { reverseConnection } from "#src/analysis/editing/drawing/reverse-connection.ts";
import { setEdgeParallel } from "#src/analysis/editing/journeys/call-order.ts";
import { isCallerListed } from "#src/analysis/metrics/edge-uses.ts";
import { buildReversedEdge, invalidCallReason, setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { connectionName } from "#src/core/design/names.ts";
import { findById } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { requireEditable } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { type CanvasTools, getSelectedEdge } from "../canvas-context.ts";
import { type NumberedCall, numberCalls, parallelCallsLabel, sequentialCallLabel } from "../edges/call-numbers.ts";
import { notifyIfDrawnOnly } from "../edges/connect-gesture.ts";
import { lineActions } from "../edges/line-actions.ts";

/** Returns the reason that edge actions are disabled, or null if they're enabled. */
const requireEditableEdge = (state: SessionState): string | null => {
  return requireEditable(state) ?? (getSelectedEdge(state) === null ? "Select one connection first." : null);
};

/** Returns the numbered calls of the selected edge's source node, and the selected edge's own entry. */
function getSiblingCalls(
  current: SessionState,
): { readonly own: NumberedCall; readonly all: readonly NumberedCall[] } | null {
  const edge = getSelectedEdge(current);
  const all = edge === null ? [] : numberCalls(current.design, edge.source);
  const own = findById(all, edge?.id);
  return own === undefined ? null : { own, all };
}

function requireSharedOrder(current: SessionState): string | null {
  const isRouted = isCallerListed(current.design, getSelectedEdge(current)?.source ?? "");
  return isRouted && getSiblingCalls(current) === null
    ? "Routes set the order of these calls. Change it in each journey's block, in the text pane."
    : null;
}

function findPreviousCall(current: SessionState): string | null {
  const calls = getSiblingCalls(current);
  return calls?.all.find(({ number }) => number === calls.own.number - 1)?.id ?? null;
}

function isParallelCall(current: SessionState): boolean {
  const calls = getSiblingCalls(current);
  return calls?.all.some(({ id, number }) => number === calls.own.number && id !== calls.own.id) ?? false;
}

/** Actions on the selected edge, other than renaming. */
export function edgeActions(tools: CanvasTools): readonly Action[] {
  const { session } = tools;
  const state = session.getState;
  const withSelectedEdge = (run: (edge: DesignEdge, design: Design) => void) => () => {
    const edge = getSelectedEdge(state());
    if (edge !== null) run(edge, state().design);
  };
  return [
    {
      id: "set-connection-rate",
      name: "Change connection rate",
      group: "edit",
      shortcuts: ["J"],
      keywords: ["amount", "call rate", "calls per request", "percentage", "share", "traffic", "weight"],
      // The field would take the rest of a label that starts with this letter.
      isIrreversible: true,
      disabledReason: (current) => {
        if (current.redaction !== null) return metricsHiddenMessage;
        const isDrawnOnly = getSelectedEdge(current)?.drawnOnly === true;
        return requireEditableEdge(current) ?? (isDrawnOnly ? "A display-only connection carries no traffic." : null);
      },
      run: withSelectedEdge(({ id }) => tools.canvas.setState({ rateEditorId: id })),
    },
    {
      id: "turn-edge",
      name: "Reverse direction",
      group: "edit",
      shortcuts: ["Shift+H"],
      keywords: ["reverse", "flip", "direction", "swap"],
      disabledReason: requireEditableEdge,
      run: withSelectedEdge((edge, design) => {
        const { droppedSettings } = buildReversedEdge(design, edge, kindDirectory);
        const removedSuffix = droppedSettings.length === 0 ? "" : ` and remove “${joinWithAnd(droppedSettings)}”`;
        const label = `Reverse ${connectionName(design, edge)}${removedSuffix}`;
        session.runOrNotify(label, reverseConnection, { id: edge.id });
        notifyIfDrawnOnly(session, edge.id);
      }),
    },
    {
      id: "drawn-only",
      name: "Display only",
      group: "edit",
      keywords: ["push", "reply", "not counted", "dotted"],
      disabledReason: (current) => {
        const edge = getSelectedEdge(current);
        const isDrawnOnly = edge?.drawnOnly === true;
        return (
          requireEditableEdge(current) ?? (isDrawnOnly ? invalidCallReason(current.design, edge, kindDirectory) : null)
        );
      },
      isOn: () => getSelectedEdge(state())?.drawnOnly === true,
      run: withSelectedEdge((edge, design) => {
        const drawnOnly = edge.drawnOnly !== true;
        const label = drawnOnly
          ? `Make ${connectionName(design, edge)} display-only`
          : `Route traffic over ${connectionName(design, edge)}`;
        session.runOrNotify(label, setDrawnOnly, { id: edge.id, drawnOnly, kinds: kindDirectory });
      }),
    },
    {
      id: "join-call",
      name: "Run in parallel with previous call",
      group: "edit",
      keywords: ["parallel", "order", "together", "concurrent"],
      disabledReason: (current) =>
        requireEditableEdge(current) ??
        requireSharedOrder(current) ??
        (findPreviousCall(current) === null ? "This connection has no previous call." : null),
      run: withSelectedEdge(({ id }) => {
        const before = findPreviousCall(state());
        if (before !== null) session.runOrNotify(parallelCallsLabel, setEdgeParallel, { id, with: before });
      }),
    },
    {
      id: "part-call",
      name: "Run sequentially",
      group: "edit",
      keywords: ["parallel", "order", "sequential", "alone"],
      disabledReason: (current) =>
        requireEditableEdge(current) ??
        requireSharedOrder(current) ??
        (isParallelCall(current) ? null : "This call doesn't run in parallel with another."),
      run: withSelectedEdge(({ id }) => session.runOrNotify(sequentialCallLabel, setEdgeParallel, { id, with: null })),
    },
    ...lineActions(tools),
  ];
}
