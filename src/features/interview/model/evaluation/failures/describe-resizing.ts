import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCount } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";

/** Returns a sentence about the typed instance counts that the analysis raised, or "" if it raised none. */
export function describeResizing({ design, sketch }: AnalyzedDesign, ids: Iterable<string>): string {
  const raised = [...new Set(ids)].flatMap((id) => {
    const typed = Number(userSettings(sketch?.drawn.nodes.get(id) ?? {})["instances"]);
    const used = Number(design.nodes.get(id)?.settings?.["instances"]);
    return used > typed ? `${nodeName(design, id)} from ${formatCount(typed)} to ${formatCount(used)}` : [];
  });
  return raised.length === 0
    ? ""
    : `To handle normal peak load, the analysis raises the instances of ${joinWithAnd(raised)}.`;
}
