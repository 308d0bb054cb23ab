import { noLoadMeetsSlo } from "#src/analysis/metrics/headline-metrics.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatMoney, formatRateOf, inSentence } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { questionsOf } from "#src/io/design-questions.ts";
import type { Question } from "./types.ts";

export function askQuestions(state: SolvedState, { inputs }: Pick<LikelyRanges, "inputs">): readonly Question[] {
  return questionsOf(state, inputs).map(({ id, type, question, nodes, edges, answers, template }) => ({
    id,
    type,
    question,
    nodes,
    edges,
    answers,
    template,
  }));
}

/** Formats questions as plain text for the CLI and the MCP server. */
export function formatQuestions(
  { design, report }: Pick<SolvedState, "design" | "report">,
  questions: readonly Question[],
  howToAnswer: string,
): string[] {
  const lines = questions.flatMap(({ question, answers, template }) => [
    `  ${question} Answer: ${template}`,
    ...answers.map(({ label, isAssumed, result: { passed, maxThroughputPerSecond, monthlyCost, traffic } }) => {
      const metrics = [
        maxThroughputPerSecond === 0 ? inSentence(noLoadMeetsSlo) : !passed && "fails",
        !!maxThroughputPerSecond && `max ${formatMaxRateOf(maxThroughputPerSecond)}`,
        monthlyCost !== null && `${formatMoney(monthlyCost, report.cost)}/month`,
        traffic[0] && `${edgeName(design, traffic[0].edge)} ${formatRateOf(traffic[0].demandPerSecond)}`,
      ];
      return `    ${label}${isAssumed ? " (assumed)" : ""}: ${joinNonEmpty(metrics, ", ")}`;
    }),
  ]);
  return lines.length === 0 ? [] : [`Questions that could change these results. ${howToAnswer}`, ...lines];
}
