import { catalog } from "#library/catalog.ts";
import { answerDesign, withOutages } from "#src/api/answer-design.ts";
import { formatAnswerSummary } from "#src/api/answer-summary.ts";
import { hasQuestion } from "#src/api/parse-question.ts";
import { whatIfFormat } from "#src/api/results.ts";
import { formatTextTable } from "#src/api/text-layout.ts";
import type { WhatIfOptions } from "#src/api/types.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatMultiple, formatUtilization } from "#src/core/util/format.ts";
import {
  conclusiveRemovals,
  describeConsequence,
  describeRemoval,
  formatOutageErrors,
  formatOutageName,
  formatOutageVerdict,
  formatSlowestP99,
  formatWhatIfHeadline,
  likelyOutages,
  scenarioResults,
} from "#src/core/what-if/format-what-if.ts";
import { assessOutages, type WhatIf } from "#src/core/what-if/what-if.ts";
import { exitCodes } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { prepareDesign, withDesign } from "./read-design.ts";
import { textWidth } from "./standard-streams.ts";
import { tuneV8ForShortRun } from "./tune-v8.ts";

export interface WhatIfCommandOptions extends ImportFlags, WhatIfOptions {
  readonly load: number;
  readonly check?: boolean;
  readonly json?: boolean;
}

type Print = (text: string) => void;

/** Answers the question in the options, or else prints the impact of each outage. Returns the exit code. */
export async function printWhatIf(file: string, options: WhatIfCommandOptions, print: Print): Promise<number> {
  const isBad = await withDesign(file, options, (design) =>
    hasQuestion(options) ? printAnswer(design, options, print) : printOutages(file, design, options, print),
  );
  return options.check === true && isBad ? exitCodes.targetMissed : exitCodes.done;
}

/** Returns true if the outcome is bad. */
function printAnswer(design: Design, options: WhatIfCommandOptions, print: Print): boolean {
  const { json, load, scenario } = options;
  tuneV8ForShortRun({ isFullReport: false });
  const answered = withProgress("Steps computed", answerDesign(design, options));
  const applied = scenario === undefined ? "" : `, scenario: ${design.scenarios.get(scenario)?.name ?? scenario}`;
  const heading = `${design.name} at ${formatMultiple(load)} peak load${applied}`;
  print(
    json === true
      ? JSON.stringify(withProgress("Analyzing outages", withOutages(answered, options)), null, 2)
      : [heading, ...formatAnswerSummary(answered.answer, textWidth())].join("\n"),
  );
  return answered.answer.outcome === "bad";
}

/** Returns true if the design can't survive one of the outages. */
function printOutages(file: string, design: Design, options: WhatIfCommandOptions, print: Print): boolean {
  const outages = assessOutages(prepareDesign(file, design, options.scenario), catalog, {
    load: options.load,
    withSpared: true,
    ...definedFields({ first: options.first }),
  });
  const result = withProgress("Analyzing outages", outages);
  print(
    options.json === true ? JSON.stringify({ ...whatIfFormat, ...result }, null, 2) : formatSummary(design, result),
  );
  return likelyOutages(result).some(({ verdict }) => verdict === "lost");
}

function formatSummary(design: Design, result: WhatIf): string {
  const smallestOutages = likelyOutages(result);
  const rows = smallestOutages.map((consequence) => {
    const { loss, verdict, saturated, fullestNext } = consequence;
    const busiest = saturated[0] ?? fullestNext;
    return [
      formatOutageName(design, loss),
      verdict === "lost" ? "DOWN" : formatOutageVerdict(result, consequence),
      formatOutageErrors(consequence).join(" "),
      busiest === null ? "" : `${nodeName(design, busiest.node)} ${formatUtilization(busiest.utilization)}`,
      formatSlowestP99(design, consequence).toReversed().join(": "),
    ];
  });
  const { singlePoints, managedServices } = result;
  const listLine = (title: string, ids: readonly string[]) =>
    ids.length === 0 ? [] : [`${title}: ${nodeNames(design, ids).join(", ")}`];
  const harmful = smallestOutages.filter(
    ({ verdict, loss }) => verdict !== "fine" || (loss.withoutZones ?? []).length > 0,
  );
  return [
    `${design.name} at ${formatMultiple(result.load)} peak load`,
    `${formatWhatIfHeadline(result)}.`,
    ...listLine(
      "Single points of failure",
      singlePoints.filter((id) => !managedServices.includes(id)),
    ),
    ...listLine("Managed services and vendors", managedServices),
    "",
    ...formatTextTable(["Outage", "", "errors", "busiest component", "p99 change"], rows),
    ...harmful.flatMap((consequence) => [
      "",
      `If ${formatOutageName(design, consequence.loss)} fails:`,
      ...describeConsequence(design, consequence).map((line) => `  ${line}`),
    ]),
    ...scenarioResults(result).flatMap((consequence) => [
      "",
      `Scenario "${formatOutageName(design, consequence.loss)}":`,
      ...describeConsequence(design, consequence).map((line) => `  ${line}`),
    ]),
    ...(conclusiveRemovals(result).length === 0 ? [] : ["", "Can the component be removed?"]),
    ...conclusiveRemovals(result).map(
      (candidate) => `  ${nodeName(design, candidate.node)}: ${describeRemoval(design, candidate)}`,
    ),
  ].join("\n");
}
