import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { writeName, writeNodeFacts } from "./live-text/write-lines.ts";
import { withAnswer } from "./plan-edit.ts";
import { withoutProse } from "./text-syntax/detect-sketch.ts";
import { changedRecords, writeChangedRecords } from "./text-syntax/write-text-syntax.ts";

/**
 * Returns the text that turns a design into one with added or changed records. It's lines such as "API x6" if those
 * give exactly that design. They can't clear a setting or move a connection, so other edits are declarations.
 */
export function writeEdit(before: Design, after: Design): string {
  const nodes = changedRecords(before.nodes, after.nodes);
  const text = nodes.map((node) => writeSettings(before, after, node)).join("\n");
  const typed = withAnswer(before, withoutProse(text).text);
  const isExact = typed !== null && sameJson(recordsOf(typed), recordsOf(finishEdit(before, after)));
  return isExact ? text : writeChangedRecords(before, after);
}

function writeSettings(before: Design, after: Design, { id, settings = {} }: DesignNode): string {
  const old = before.nodes.get(id)?.settings ?? {};
  const paths = Object.keys(settings)
    .filter((key) => !sameJson(old[key], settings[key]))
    .map((key) => `settings.${key}`);
  const { bare, listed } = writeNodeFacts(after, id, paths);
  return joinNonEmpty([writeName(after, id), ...bare, listed.length > 0 && `(${listed.join(", ")})`], " ");
}

function recordsOf({ nodes, edges, journeys, entities }: Design): readonly object[] {
  return [...nodes.values(), ...edges.values(), ...journeys.values(), ...entities.values()];
}
