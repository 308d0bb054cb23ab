import { catalog } from "#library/catalog.ts";
import { structuralRules } from "#src/analysis/risks/rules/structural-rules.ts";
import { plan, readDesign, whatIf } from "#src/api/api.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { unique } from "#src/core/util/collections.ts";
import { capitalize, formatMultiple, formatRate } from "#src/core/util/format.ts";
import { required } from "#src/core/util/required.ts";
import {
  componentOf,
  type Example,
  formatChanges,
  formatCost,
  runExample,
  type WorkedExamples,
} from "../example-tables.ts";
import { formatTable, inlineCode } from "../pages.ts";
import { formatAnswer, shopExamples } from "./answer-shop.ts";

function formatSeverities(text: string): string {
  const slo = "shoppers 99.99% availability";
  const before = solvedStateOf(runExample(text).design, {}).report.risks;
  const after = solvedStateOf(runExample(text, slo).design, {}).report.risks;
  const riskOf = (risks: typeof before, rule: string) => {
    const found = risks.find((risk) => risk.rule === rule);
    return required(found, `a risk from ${rule}`);
  };
  const rows = ["database.primary-down", "external.down", "structure.no-circuit-breaker"].map((rule) => {
    const { title, severity } = riskOf(before, rule);
    return [title, capitalize(severity), capitalize(riskOf(after, rule).severity)];
  });
  return formatTable(["Risk", "Severity", `After ${inlineCode(slo)}`], rows);
}

function formatOutcomes(text: string): string {
  const outcomeOf = ({ report }: Example) => required(report.journeys[0]?.outcome, "an outcome");
  const formatRounded = (perSecond: number): string => formatRate(Math.round(perSecond));
  return formatChanges(text, ["api (max queue length: 100)", "users -> api: timeout 1s", "api x8"], {
    OK: (example) => formatRounded(outcomeOf(example).okPerSecond),
    Slow: (example) => formatRounded(outcomeOf(example).slowPerSecond),
    Failed: (example) => formatRounded(outcomeOf(example).failedPerSecond),
  });
}

function formatWhatIf(text: string, options: Parameters<typeof whatIf>[1]): string {
  const { result, reason, fixes } = required(whatIf(readDesign(text), { ...options, first: 1 }).answer, "an answer");
  return [`- **Answer:** ${result} ${reason}`, ...fixes.map(({ title }) => `- **Fix:** ${title}.`)].join("\n");
}

function formatScalingSteps(text: string): string {
  const { steps } = plan(readDesign(text), { load: 100, steps: true });
  const formatLoad = (load: number): string => formatMultiple(load, { digits: 2 });
  return formatTable(
    ["Load", "Change", "Cost at the highest load"],
    steps.map(({ fromLoad, toLoad, change, monthlyCost }) => [
      `${formatLoad(fromLoad)} to ${formatLoad(toLoad)}`,
      change.title,
      formatCost(monthlyCost),
    ]),
  );
}

function formatPreview(text: string, requestsPerSecond: number): string {
  const { design, report } = runExample(text);
  const peak = report.journeys.reduce((sum, journey) => sum + journey.offeredPerSecond, 0);
  return formatAnswer(design, solvedStateOf(design, { load: requestsPerSecond / peak }).report);
}

/** These rules have no titles, so the list groups their IDs by category. */
function formatStructuralRules(): string {
  const rows = [...Map.groupBy(structuralRules, ({ category }) => category)].map(([category, rules]) => [
    capitalize(category.replaceAll("-", " ")),
    unique(rules.map(({ id }) => inlineCode(id)))
      .sort()
      .join(", "),
  ]);
  return formatTable(["Category", "Rules"], rows.sort());
}

function formatComponentRules(): string {
  const rules = [...catalog.values()].flatMap((kind) => kind.rules);
  const titles = new Map(rules.map(({ id, title }) => [inlineCode(id), title]));
  return formatTable(["Rule", "Risk"], [...titles].sort());
}

export const answerExamples: WorkedExamples = {
  ...shopExamples,
  severities: formatSeverities,
  "structural-rules": formatStructuralRules,
  "component-rules": formatComponentRules,
  outcomes: formatOutcomes,
  "load-answer": (text) => formatPreview(text, 4000),
  "spike-answer": (text) => formatWhatIf(text, { spike: 3, for: "1h" }),
  "failure-answer": (text) => formatWhatIf(text, { down: "orders-postgres=1", for: "10m" }),
  "scaling-steps": formatScalingSteps,
  "instance-counts": (text) =>
    formatChanges(text, ["users reads 2700/s"], {
      Instances: (example) => String(componentOf(example, "api").instances),
    }),
};
