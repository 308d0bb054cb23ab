import { verdictNote } from "#src/analysis/assumptions/guess.ts";
import { groupGuesses, reportGuesses } from "#src/analysis/assumptions/report-guesses.ts";
import { type Blocks, table, text } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

export function guessTable({ design, report, verdictChanges = {} }: ReportContext): Blocks {
  const { rows, summary } = groupGuesses(reportGuesses(design, report, verdictChanges));
  return [
    ...table(
      ["Guessed traffic", "Guessed value", "Effect", "Reason", "Alternatives"],
      rows.map(({ subject, label, effect, reason, alternatives, changesVerdict }) => [
        subject,
        label,
        changesVerdict === true ? `${effect}. ${verdictNote}.` : effect,
        reason,
        alternatives.join("; "),
      ]),
    ),
    ...(summary === null ? [] : text(summary)),
  ];
}
