import { whatIfHeading } from "#src/core/results/what-if-answer.ts";
import { formatTextTable, wrapLine } from "./text-layout.ts";
import type { Answer } from "./types.ts";

/** Formats an answer as lines of text, with the most important ones first. */
export function formatAnswerSummary(answer: Answer, width = Number.POSITIVE_INFINITY): readonly string[] {
  const { title, result, reason, rows, fixes, lists, notes } = answer;
  const hasFixes = rows.some(({ withFixes }) => withFixes !== undefined);
  const cells = rows.map(({ label, subject, now, whatIf, withFixes }) => [
    subject === undefined ? label : `${label} (${subject})`,
    ...[now, whatIf, withFixes].flatMap((cell) => cell?.text ?? []),
  ]);
  const section = (heading: string, items: readonly string[]): readonly string[] =>
    items.length === 0 ? [] : ["", heading, ...items.flatMap((item) => wrapLine("  - ", item, width))];
  return [
    ...wrapLine("What if: ", title, width),
    "",
    ...wrapLine("", `${result} ${reason}`.trim(), width),
    ...(rows.length === 0
      ? []
      : [
          "",
          ...formatTextTable(["", "Now", whatIfHeading(answer.question), ...(hasFixes ? ["With fixes"] : [])], cells),
        ]),
    ...section(
      "Fixes",
      fixes.map((fix) => `${fix.title}. ${fix.detail}`.trim()),
    ),
    ...lists.flatMap((list) =>
      section(
        list.title,
        list.items.map(({ text }) => text),
      ),
    ),
    ...section("Notes", notes),
  ];
}
