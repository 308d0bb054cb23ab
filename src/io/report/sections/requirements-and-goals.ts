import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { requirementFields } from "#src/core/design/requirements.ts";
import { type Blocks, heading, list, strong, table, text, titledList } from "../document.ts";
import { fontSizes, textArea } from "../page-layout.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";
import { sizingRows } from "./estimates.ts";

/** Shows the design's summary, requirements, goals, and non-goals. */
export function contextSection(context: ReportContext): Blocks {
  const { requirements, about = {} } = context.design;
  const { summary = "", reviewers = [], goals = [], nonGoals = [] } = about;
  const rows = requirementFields.flatMap(({ name, title, unit }) =>
    requirements[name] === undefined ? [] : [[title, formatSetting(requirements[name], unit), "set in this design"]],
  );
  return [
    heading(2, "Context"),
    ...summary.split(/\n\s*\n/).flatMap((paragraph) => text(paragraph.trim())),
    ...(reviewers.length === 0 ? [] : text(`Reviewers: ${reviewers.join(", ")}.`)),
    ...(rows.length === 0
      ? text("The design has no requirements. Request rates are set on the journeys below.")
      : table(["Requirement", "Value", "Source", "In this design"], [...rows, ...sizingRows(context)])),
    ...titledList("Goals", goals),
    ...titledList("Non-goals", nonGoals),
  ];
}

/** Shows the author's goals, non-goals, open questions, and reviewers in one row each. The full report doesn't shorten them. */
export function scopeSection({ design }: ReportContext, limit: RowLimit): Blocks {
  const { goals = [], nonGoals = [], openQuestions = [], reviewers = [] } = design.about ?? {};
  const entries = { Goals: goals, "Non-goals": nonGoals, "Open questions": openQuestions, Reviewers: reviewers };
  const items = Object.entries(entries).flatMap(([title, values]) => {
    const content = truncateToWidth(values.join(" · "), { size: fontSizes.body }, limit(4) * textArea.width);
    return content === "" ? [] : [[strong(`${title}:`), ` ${content}`]];
  });
  return items.length === 0 ? [] : [heading(2, "Scope"), ...list(items)];
}
