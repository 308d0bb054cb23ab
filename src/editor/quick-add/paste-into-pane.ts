import { limits } from "#src/core/design/limits.ts";
import type { PlacementArea } from "#src/core/design/place-new-nodes.ts";
import type { Session } from "#src/editor/session/session.ts";
import { openTextPane } from "#src/editor/ui-store/text-pane-state.ts";
import { detect as isMermaid } from "#src/io/formats/mermaid/detect.ts";
import { parsePastedText } from "#src/io/text-syntax/parse-pasted-text.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { isAppendable } from "#src/io/with-wording.ts";

/** Applies several lines of text syntax and opens the text pane. Returns false for any other text. */
export function pasteIntoPane(session: Session, text: string, area?: PlacementArea): boolean {
  const design = session.getDesign();
  const parsed = isMermaid(text) ? null : parsePastedText(text, design);
  if (!parsed?.wording?.includes("\n")) return false;
  const { nodes, edges, journeys } = planText(parsed, { design, maxNodes: limits.nodes, isWholeDesign: true }).drawn;
  const isEdit =
    [...nodes, ...edges].some(({ id }) => design.nodes.has(id) || design.edges.has(id)) ||
    journeys.some(({ id }) => design.journeys.has(id));
  // An appended edit would contradict the line that it replaces.
  const appends = !isEdit && isAppendable(design, parsed.wording);
  // The pane shows every warning about appended text, except the one about skipped prose, which has no range.
  const notice = appends
    ? parsed.warnings.find(({ at }) => at.to === 0)?.text
    : session.addFromText(parsed, area, parsed.wording);
  if (notice === null) return false;
  if (notice) session.notify("info", notice);
  openTextPane(session, appends ? parsed.wording : "");
  return true;
}
