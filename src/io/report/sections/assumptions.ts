import { verdictNote } from "#src/analysis/assumptions/guess.ts";
import { groupGuesses, reportGuesses } from "#src/analysis/assumptions/report-guesses.ts";
import { availabilityCaveat } from "#src/analysis/metrics/text/availability-text.ts";
import { describeRefinement } from "#src/analysis/metrics/text/describe-refinement.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { formatInputRange, likelyMetricNames, likelyRangeDefinition } from "#src/analysis/metrics/text/likely-text.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { RankedInput } from "#src/core/results/likely-ranges.ts";
import { descending, excluding } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { type Blocks, caption, firstItems, heading, list, sizedTable, strong, text } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** Lists the inputs and guesses that matter most, and what the metrics leave out. */
export function assumptionSection(context: ReportContext, limit: RowLimit): Blocks {
  const { design, report, likely, verdictChanges = {}, scalingPlan } = context;
  if (report.journeys.length === 0) return [];
  const guesses = groupGuesses(reportGuesses(design, report, verdictChanges)).rows.toSorted(
    descending(({ changesVerdict }) => Number(changesVerdict)),
  );
  const shownGuesses = guesses.slice(0, limit(5));
  const otherCount = guesses.length - shownGuesses.length;
  const planned = new Set(scalingPlan?.steps.flatMap(({ change }) => change.moves.flatMap((move) => move.assumptions)));
  const model = [
    "Results are steady-state predictions of a queueing model.",
    ...firstItems(describeRefinement(design, report), limit(2)),
  ];
  // The verdict names them if they're a large fraction of the design.
  const { isPartial, unreached } = report.verdict.coverage;
  const idle = isPartial ? [] : nodeNames(design, unreached);
  const notes = [
    ["Not analyzed", idle.length === 0 ? [] : [`No traffic reaches ${formatNameList(idle)}.`]],
    ["Scaling plan", firstItems([...planned], limit(6))],
    ["Model", [...model, ...firstItems(report.warnings, limit(2))]],
    ["Availability", [availabilityCaveat]],
  ] as const;
  return [
    heading(2, "Assumptions"),
    ...inputBlocks(likely?.inputs.slice(0, limit(4)) ?? []),
    ...sizedTable(
      [
        ["Not set in the design", 165],
        ["Assumed", 95],
        ["Effect or reason", 250],
      ],
      shownGuesses.map(({ subject, label, effect, reason, changesVerdict }) => [
        subject,
        label,
        `${effect === "" ? reason : `${effect}.`}${changesVerdict === true ? ` ${verdictNote}.` : ""}`,
      ]),
    ),
    ...caption(otherCount > 0 ? `The appendix of the full report has ${formatCount(otherCount)} more.` : ""),
    ...list(
      notes.flatMap(([topic, sentences]) =>
        sentences.length === 0 ? [] : [[strong(`${topic}:`), ` ${sentences.join(" ").trim()}`]],
      ),
    ),
  ];
}

function inputLabel({ title, sharedWith, members = [] }: RankedInput): string {
  const others = excluding(sharedWith, members).length;
  return others === 0 ? title : `${title} (and ${formatCount(others)} similar)`;
}

function inputBlocks(inputs: readonly RankedInput[]): Blocks {
  const [next] = inputs;
  if (next === undefined) return [];
  return [
    ...text(strong("Measure next:"), ` ${next.title}.`),
    ...sizedTable(
      [
        ["Input to measure", 135],
        ["Value", 56, "number"],
        ["Range", 79, "number"],
        ["Mainly affects", 70],
        ["Source of the range", 170],
      ],
      inputs.map((input, index) => [
        inputLabel(input),
        formatSetting(input.value, input.unit),
        formatInputRange(input),
        likelyMetricNames[input.metric],
        input.source === inputs[index - 1]?.source ? "Same as above." : input.source,
      ]),
    ),
    ...caption(likelyRangeDefinition, "The verdict uses the central estimate."),
  ];
}
