import { checklistOf, checklistTitles } from "#src/analysis/what-if/drill/checklist.ts";
import { checklistQuestions } from "#src/core/design/failure-answers.ts";
import { nodeName } from "#src/core/design/names.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { type Blocks, heading, list, table } from "../document.ts";
import { formatNameList } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";

/** Lists the author's open questions and the unanswered failure checklist items. */
export function questionSection(context: ReportContext): Blocks {
  const { design, report } = context;
  const open = failureQuestions(context);
  const authorQuestions = design.about?.openQuestions ?? [];
  if (authorQuestions.length + open.length === 0) return [];
  return [
    heading(2, "Open questions"),
    ...list([...authorQuestions, ...report.warnings]),
    ...table(["Unanswered failure question", "Components"], open),
  ];
}

function failureQuestions(context: ReportContext): readonly (readonly string[])[] {
  const { whatIf, design } = context;
  if (whatIf === null) return [];
  const open = new Map(checklistQuestions.map((question): [string, string[]] => [question, []]));
  const components = whatIf.consequences.filter(({ loss }) => loss.scope === "part");
  for (const { loss } of components) {
    for (const { question, state } of checklistOf(context, whatIf, loss.target) ?? []) {
      if (state === "open") open.get(question)?.push(nodeName(design, loss.target));
    }
  }
  const rows = checklistQuestions.flatMap((question) => {
    const names = open.get(question) ?? [];
    if (names.length === 0) return [];
    const countText =
      names.length === components.length ? "all components" : `${names.length} of ${components.length} components`;
    return [{ question: checklistTitles[question], parts: names.length > 3 ? countText : formatNameList(names) }];
  });
  return groupSimilarRows(rows, ["question"]).map(({ row, all }) => [
    all.map(({ question }) => question).join(" "),
    row.parts,
  ]);
}
