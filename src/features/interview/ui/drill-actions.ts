import { catalog } from "#library/catalog.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";

const keywords = ["failure", "drill", "interview", "outage", "runbook", "checklist", "incident", "practice"];

function selectedFailableNode({ selectedNodes, design }: SessionState): string | null {
  const [selectedId, ...others] = selectedNodes;
  const role = kindOfNode(design, catalog, selectedId ?? "")?.role;
  return selectedId !== undefined && others.length === 0 && role !== undefined && role !== "source" ? selectedId : null;
}

/** Returns the commands that open the selected component's failure drill and the practice mode. */
export function drillActions(session: Session): readonly Action[] {
  const disabledIfNotAnalyzed = ({ report, redaction }: SessionState) =>
    redaction !== null
      ? metricsHiddenMessage
      : report === null || report.journeys.length === 0
        ? "The design has no journeys yet."
        : null;
  return [
    {
      id: "drill",
      name: "Open failure drill",
      group: "tools",
      keywords,
      disabledReason: (state) =>
        selectedFailableNode(state) === null
          ? "Select one component or location that can fail."
          : disabledIfNotAnalyzed(state),
      run: () =>
        showDrill(session, { page: "answers", node: selectedFailableNode(session.store.getState()), extent: null }),
    },
    {
      id: "practise-failures",
      name: "Practice failure drills",
      group: "tools",
      keywords,
      disabledReason: disabledIfNotAnalyzed,
      run: () => showDrill(session, { page: "practice", node: null, extent: null }),
    },
  ];
}
