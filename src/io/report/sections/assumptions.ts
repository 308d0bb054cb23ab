import { verdictNote } from "#src/core/assumptions/guess.ts";
import { groupGuesses, reportGuesses } from "#src/core/assumptions/report-guesses.ts";
import { describeKeyAssumption } from "#src/core/assumptions/sensitivity/describe-key-assumption.ts";
import { availabilityCaveat } from "#src/core/metrics/availability-text.ts";
import { describeRefinement } from "#src/core/metrics/describe-refinement.ts";
import { formatCount } from "#src/core/util/format.ts";
import { type Blocks, caption, firstItems, heading, list, sizedTable, strong } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** Lists the defaults and guesses that matter most, and what the metrics leave out. */
export function assumptionSection(context: ReportContext, limit: RowLimit): Blocks {
  const { design, catalog, report, keyAssumptions = [], verdictChanges = {}, scalingPlan } = context;
  if (report.journeys.length === 0) return [];
  const defaults = keyAssumptions.flatMap((found) => describeKeyAssumption(design, catalog, found, report) ?? []);
  const guesses = groupGuesses(reportGuesses(design, report, verdictChanges)).rows.toSorted(
    (a, b) => Number(b.changesVerdict) - Number(a.changesVerdict),
  );
  const shownGuesses = guesses.slice(0, limit(5));
  const otherCount = guesses.length - shownGuesses.length;
  const planned = new Set(scalingPlan?.steps.flatMap(({ change }) => change.moves.flatMap((move) => move.assumptions)));
  const model = [
    "Results are steady-state predictions of a queueing model.",
    ...firstItems(describeRefinement(design, report), limit(2)),
  ];
  const notes = [
    ["Scaling plan", firstItems([...planned], limit(6))],
    ["Model", [...model, ...firstItems(report.warnings, limit(2))]],
    ["Availability", [availabilityCaveat]],
  ] as const;
  return [
    heading(2, "Assumptions"),
    ...sizedTable(
      [
        ["Not set in the design", 165],
        ["Assumed", 95],
        ["Why it matters", 250],
      ],
      [
        ...defaults.map(({ title, value, outcome }) => [title, value, outcome]),
        ...shownGuesses.map(({ subject, label, effect, reason, changesVerdict }) => [
          subject,
          label,
          `${effect === "" ? reason : `${effect}.`}${changesVerdict === true ? ` ${verdictNote}.` : ""}`,
        ]),
      ],
    ),
    ...caption(otherCount > 0 ? `The appendix of the full report has ${formatCount(otherCount)} more.` : ""),
    ...list(
      notes.flatMap(([topic, sentences]) =>
        sentences.length === 0 ? [] : [[strong(`${topic}:`), ` ${sentences.join(" ").trim()}`]],
      ),
    ),
  ];
}
