import { createView, type ViewSubject } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf, isGroup, withDiagramLayout } from "#src/analysis/appearance/views/view-diagram.ts";
import { withMembers, withoutMembers } from "#src/analysis/appearance/views/view-members.ts";
import { asJourney } from "#src/analysis/editing/journeys/as-journey.ts";
import { rowToJourney } from "#src/analysis/editing/rates/row-to-journey.ts";
import { reachedBy } from "#src/analysis/metrics/edge-uses.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { retainItems } from "#src/core/design/commands/reparent-item.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { removeUnusedImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyLabel, recordName } from "#src/core/design/names.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import { undeletableItems } from "#src/core/design/queries.ts";
import type { View } from "#src/core/design/views/view.ts";
import { excluding, idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { isEditable } from "#src/editor/session/actions.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import type { Session } from "#src/editor/session/session.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { showDiagram } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import type { CanvasTools } from "../canvas-context.ts";

export function setViews(session: Session, label: string, views: Table<View>): void {
  const design = session.getDesign();
  if (views.size > limits.views)
    session.notify("problem", `A design can have at most ${limits.views} views. Delete one first.`);
  else session.runOrNotify(label, () => succeed(removeUnusedImages(design, pruneViews({ ...design, views }))), null);
}

export function saveView(session: Session, label: string, view: View): void {
  setViews(session, label, put(session.getDesign().views, view));
}

/** Opens a new view, unless the journey or group already has one. */
export function openSubject(tools: CanvasTools, subject: ViewSubject, shouldSave = false): void {
  const { session, view: flow } = tools;
  const design = session.getDesign();
  if (subject.journey !== undefined && !design.journeys.has(subject.journey)) {
    openRow(tools, subject.journey, shouldSave);
    return;
  }
  const existing = [...design.views.values()].find(
    ({ journey, group }) => !subject.members && journey === subject.journey && group === subject.group,
  );
  const view = existing ?? createView(design, subject, flow.frame());
  if (shouldSave && isEditable(session)) saveView(session, "Add view", view);
  if (shouldSave) selectJourney(session, null);
  showDiagram(session);
  session.select([], []);
  session.openView(view);
}

/** Only a journey can have a saved view. A view that isn't saved lists the row's components, and changes nothing. */
function openRow(tools: CanvasTools, id: string, shouldSave: boolean): void {
  const { session } = tools;
  const { design, journeyId } = asJourney(session.getDesign(), id);
  const name = journeyLabel(design, journeyId);
  if (!shouldSave || !isEditable(session)) {
    openSubject(tools, { name, members: [...reachedBy(design, journeyId)] });
    return;
  }
  // Both edits are one undo step.
  session.enterField("row view");
  if (session.runOrNotify("Add view", rowToJourney, { id })) openSubject(tools, { name, journey: journeyId }, true);
  session.leaveField("row view");
}

/** The other members stay where they are. A read-only view is replaced by an unsaved copy. */
function changeMembers(session: Session, label: string, diagram: Design, change: (view: View) => View): void {
  if (diagram.shown === undefined) return;
  const { main, view } = diagram.shown;
  const changed = change(withDiagramLayout(main, view, diagram));
  const next = withDiagramLayout(main, changed, diagramOf(main, changed));
  if (!main.views.has(view.id)) session.openView(next);
  else if (isEditable(session)) saveView(session, label, next);
  else session.openView(createView(main, { ...next, name: recordName(view) }));
}

export function addToView(session: Session, ids: readonly string[]): void {
  changeMembers(session, "Add to view", session.getDiagram(), (view) => withMembers(view, ids));
  refitDiagram(session);
}

/** Hides nodes and deletes annotations, except for locked ones. */
export function removeFromView(session: Session, itemIds: Iterable<string>): void {
  const { design, diagram } = session.getState();
  const unlocked = excluding([...itemIds], [...undeletableItems(diagram)]);
  const nodes = lookUpAll(design.nodes, unlocked);
  const ids = idsOf(nodes);
  const remaining = retainItems(diagram, (id) => design.nodes.has(id) || !unlocked.includes(id));
  changeMembers(session, "Remove from view", remaining, (view) => withoutMembers(design, view, ids));
  const label = "Delete from design";
  const run = () => session.runOrNotify(label, () => removeItems(session.getDesign(), { ids }), null);
  // A group can have members that the view doesn't show.
  const offer = ids.length === 0 || nodes.some(isGroup) ? undefined : { label, run, isForLastStep: true };
  const subject = formatShortList(nodes.map(recordName)) || describeItems(diagram, unlocked);
  if (unlocked.length === 0)
    session.notify("info", "Locked items stay in the view. Press Ctrl+Shift+L to unlock an item.");
  else session.notify("info", `Removed ${subject} from this view only.`, offer);
}
