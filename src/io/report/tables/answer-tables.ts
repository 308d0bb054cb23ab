import {
  type AnswerCell,
  type AnswerFix,
  type AnswerList,
  type WhatIfAnswer,
  type WhatIfQuestion,
  whatIfHeading,
} from "#src/core/results/what-if-answer.ts";
import { type Blocks, metricColumn, type RichCell, strong, text, titledList } from "../document.ts";
import { changeCell, dataTable } from "./data-table.ts";

/** The fields that the library's public answer also has. */
interface Answer extends Pick<WhatIfAnswer, "result" | "reason" | "premise" | "rows" | "notes"> {
  readonly question: Pick<WhatIfQuestion, "type">;
  readonly fixes: readonly Pick<AnswerFix, "title" | "detail">[];
  readonly lists: readonly AnswerList[];
}

/** Compares a what-if answer's metrics before and after. */
export function answerTable({ rows, question, premise }: Answer): Blocks {
  return dataTable(
    "Before and after",
    rows.map(({ label, subject = "", now, whatIf, withFixes }) => ({
      [metricColumn]: { text: label, note: subject, ...(subject !== "" && { inlineNote: subject }) },
      [premise ? "No outage" : "Now"]: toCell(now),
      [whatIfHeading(question)]: toCell(whatIf),
      "With fixes": withFixes === undefined ? "" : toCell(withFixes),
    })),
  );
}

const toCell = ({ text, change }: AnswerCell): RichCell => changeCell(text, change);

/** Shows a whole answer, with the most important facts first. */
export function answerBlocks(answer: Answer, premise = answer.premise): Blocks {
  const { result, reason, fixes, lists, notes } = answer;
  return [
    ...text(strong(result), reason && ` ${reason}`),
    ...text(premise ?? ""),
    ...answerTable(answer),
    ...titledList(
      "Fixes",
      fixes.map(({ title, detail }) => `${title}. ${detail}`.trim()),
    ),
    ...lists.flatMap(({ title, items }) =>
      titledList(
        title,
        items.map((item) => item.text),
      ),
    ),
    ...titledList("Notes", notes),
  ];
}
