import type { AnswerCell, WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { whatIfHeading } from "#src/core/results/what-if-answer.ts";
import { questionOf, questionTitle, reportedQuestions, savedQuestionTitle } from "#src/core/what-if/saved-questions.ts";
import { type Blocks, type Cell, caption, firstItems, heading, list, sizedTable, strong, text } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** The number of questions that get a table instead of one row. "full" adds every detail, and "few" omits rows. */
export type QuestionDetail = number | "full" | "few" | "none";

export function savedQuestionSection(context: ReportContext, limit: RowLimit, tables: QuestionDetail): Blocks {
  const isFull = tables === "full";
  const { design, answers } = context;
  const scenarios = reportedQuestions(context);
  const answered = scenarios.slice(0, tables === "few" ? limit(20) : undefined).flatMap((scenario) => {
    const answer = answers?.get(scenario.id);
    const [name, title] = [savedQuestionTitle(design, scenario), questionTitle(design, questionOf(scenario))];
    return answer === undefined
      ? []
      : { id: scenario.id, name, note: name.toLowerCase().includes(title.toLowerCase()) ? "" : title, answer };
  });
  if (answered.length === 0) return [];
  const namesFrom = (start: number): string =>
    firstItems(
      scenarios.slice(start).map((scenario) => savedQuestionTitle(design, scenario)),
      limit(32),
    ).join("; ");
  if (tables === "none") return caption(`The full report answers the saved what-if questions: ${namesFrom(0)}.`);
  const detailed = answered
    .flatMap(({ answer, ...item }) => (answer.ok ? { ...item, answer: answer.value } : []))
    .slice(0, isFull ? undefined : tables === "few" ? 0 : tables);
  const rows = answered
    .filter((item) => !detailed.some(({ id }) => id === item.id))
    .map(({ name, note, answer }): readonly Cell[] => [
      { text: name, isStrong: true, note },
      answer.ok ? `${answer.value.result} ${answer.value.reason}`.trim() : `No answer: ${answer.problem.message}`,
      answer.ok
        ? firstItems(
            answer.value.fixes.map(({ title }) => title),
            limit(4),
          ).join("; ")
        : "",
    ]);
  const omitted = namesFrom(answered.length);
  const source = answers?.size === scenarios.length ? "the full report" : '"plimsoll what-if --question"';
  return [
    heading(2, "What-if questions"),
    ...detailed.flatMap(({ id, name, note, answer }) => [
      heading(3, name, `question-${id}`),
      ...caption(note),
      ...text(strong(answer.result), answer.reason === "" ? "" : ` ${answer.reason}`),
      ...answerTable(answer),
      ...(isFull ? fullDetails(answer) : briefDetails(answer, limit)),
      ...caption(...answer.notes),
    ]),
    ...sizedTable(
      [
        ["Question", 3],
        ["Answer", 5],
        ["Fixes", 3],
      ],
      rows,
    ),
    ...caption(omitted === "" ? "" : `Not shown: ${omitted}. For the answers, use ${source}.`),
  ];
}

/** Has a column for each metric, which takes less of the page than a row. */
function answerTable({ rows, question }: WhatIfAnswer): Blocks {
  const cases = [
    ["Now", "now"],
    [whatIfHeading(question), "whatIf"],
    ["With fixes", "withFixes"],
  ] as const;
  const titles = rows.map(({ label, subject }) => (subject === undefined ? label : `${label} (${subject})`));
  return sizedTable(
    [["Case", 2], ...titles.map((title) => [title, 3, "number"] as const)],
    cases
      .filter(([, key]) => rows.some((row) => row[key] !== undefined))
      .map(([label, key]) => [label, ...rows.map((row) => toCell(row[key]))]),
  );
}

function fullDetails({ fixes, lists }: WhatIfAnswer): Blocks {
  return [
    ...titledList(
      "Fixes",
      fixes.map(({ title, detail }) => `${title}. ${detail}`),
    ),
    ...lists.flatMap(({ title, items }) =>
      titledList(
        title,
        items.map((item) => item.text),
      ),
    ),
  ];
}

function briefDetails({ question, fixes, lists }: WhatIfAnswer, limit: RowLimit): Blocks {
  // The lists of a spike or a failure only break down its table.
  const shown = "effects" in question ? [] : lists;
  return [
    ...(fixes.length === 0 ? [] : text(strong("Fixes:"), ...fixes.map(({ title }) => ` ${title}.`))),
    ...shown.flatMap(({ title, items }) =>
      text(
        strong(`${title}:`),
        ` ${firstItems(
          items.map((item) => item.text.replace(/\.?$/, ".")),
          limit(4),
        ).join(" ")}`,
      ),
    ),
  ];
}

function titledList(title: string, items: readonly string[]): Blocks {
  return items.length === 0 ? [] : [...text(strong(title)), ...list(items)];
}

function toCell(cell: AnswerCell | undefined): Cell {
  if (cell?.change === undefined) return cell?.text ?? "";
  return { text: cell.text, tone: cell.change === "better" ? "met" : "missed" };
}
