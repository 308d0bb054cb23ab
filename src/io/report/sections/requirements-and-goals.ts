import { requirementFields } from "#src/core/design/requirements.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { type Blocks, heading, list, table, text } from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { sizingRows } from "./estimates.ts";

/** Shows the design's summary, requirements, goals, and non-goals. */
export function contextSection(context: ReportContext): Blocks {
  const { requirements, about = {} } = context.design;
  const { summary = "", reviewers = [], goals = [], nonGoals = [] } = about;
  const titledList = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [heading(3, title), ...list(items)];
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
