import { asIfFixedNote } from "#src/analysis/metrics/text/outcome-text.ts";
import { buildDrill, type Drill, stepTitles, userDrillAnswers } from "#src/analysis/what-if/drill/drill.ts";
import { rankOutages } from "#src/analysis/what-if/drill/rank-outages.ts";
import { describeConsequence, formatOutageName, outageLevelOf } from "#src/analysis/what-if/format-what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { failureSteps } from "#src/core/design/failure-answers.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { type Blocks, heading, list, strong, text, titledList } from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { removalList } from "../tables/outage-table.ts";

/**
 * The number of failures that the report covers in detail, with six questions each. Failures with user-written answers
 * are added to these.
 */
const maxDrills = 3;

/** Lists failure drills, every user-visible failure with its metrics, and whether components can be removed. */
export function failureAppendix(context: ReportContext): Blocks {
  const { design, whatIf } = context;
  if (whatIf === null) return [];
  const userVisible = rankOutages(design, whatIf)
    .map(({ consequence }) => consequence)
    .filter((each) => outageLevelOf(each) !== "fine");
  const worst = userVisible.slice(0, maxDrills);
  const answered = whatIf.consequences.filter(
    (consequence) => !worst.includes(consequence) && hasKeys(userDrillAnswers(design, consequence)),
  );
  return [
    ...text(asIfFixedNote(design, whatIf.relieved)),
    ...[...worst, ...answered].flatMap((consequence) => drillBlocks(context, buildDrill(context, consequence))),
    ...titledList(
      "Impact of each failure",
      userVisible.map((consequence) => [
        strong(`Failure of ${formatOutageName(design, consequence.loss)}:`),
        ` ${describeConsequence(design, consequence).join(" ")}`,
      ]),
    ),
    ...removalList(design, whatIf),
  ];
}

function drillBlocks({ design }: ReportContext, drill: Drill | null): Blocks {
  if (drill === null) return [];
  const title = `Failure drill: ${formatOutageName(design, drill.consequence.loss)}`;
  return [heading(3, title), ...drillList(design, drill)];
}

/** Lists a drill's steps. The user's answers replace the computed ones. */
export function drillList(design: Design, { consequence, answers }: Drill): Blocks {
  const own = userDrillAnswers(design, consequence);
  return list(failureSteps.map((step) => [strong(`${stepTitles[step].title}:`), ` ${own[step] ?? answers[step]}`]));
}
