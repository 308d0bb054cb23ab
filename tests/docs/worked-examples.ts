import { kindDirectory } from "#library/catalog.ts";
import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { plan, readDesign, whatIf } from "#src/api/api.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { capitalize, formatMoney, formatMultiple, formatRate, formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { required } from "#src/core/util/required.ts";
import { openSketch, promptQuestion } from "#src/features/interview/model/questions/prompt-question.ts";
import { guessTraffic } from "#src/features/interview/model/steps/own-journeys.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { componentOf, type Example, formatCallRates, formatChanges, runExample } from "./example-tables.ts";
import { codeBlock, formatTable, inlineCode, readCodeBlockAbove } from "./pages.ts";

/** Formats Plimsoll's answer to `text`, which is the last code block above the generated section. */
type FormatAnswer = (text: string) => string;

const formatCost = (dollars: number | null): string => `${formatMoney(dollars, { digits: 2 })}/month`;

function formatSeverities(text: string): string {
  const slo = "shoppers 99.99% availability";
  const [before = [], after = []] = [runExample(text), runExample(text, slo)].map(
    ({ design }) => solvedStateOf(design, {}).report.risks,
  );
  const riskOf = (risks: typeof before, rule: string) => {
    const found = risks.find((risk) => risk.rule === rule);
    return required(found, `a risk from ${rule}`);
  };
  const rows = ["database.primary-down", "external.down", "structure.no-rate-limit"].map((rule) => {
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

function formatJourneyRows(text: string): string {
  const rowsOf = (example: Example) => refinedReport(example).journeys.flatMap(({ services = [] }) => services);
  const guessed = runExample(text);
  const edited = rowsOf(runExample(text, "shoppers writes 40/s to order service"));
  return formatTable(
    ["Row", "Guessed", "After you type 40"],
    rowsOf(guessed).map(({ id, offeredPerSecond }) => [
      journeyName(guessed.design, id),
      formatRate(offeredPerSecond),
      formatRate(edited.find((row) => row.id === id)?.offeredPerSecond),
    ]),
  );
}

function formatProposals(text: string): string {
  const formatRow = (name: string, design: Design): readonly string[] => {
    const { report } = solve(design);
    return [name, formatMaxRateOf(maxThroughputOf(report)), formatCost(report.cost.monthlyTotal)];
  };
  const current = sketchFrom(text);
  const proposals = [...current.proposals.values()].map((proposal) =>
    formatRow(proposal.name, applyProposal(current, proposal).design),
  );
  return formatTable(["Option", "Max throughput", "Cost"], [formatRow("Current", current), ...proposals]);
}

function formatWhatIf(text: string, options: Parameters<typeof whatIf>[1]): string {
  const { result, reason, fixes } = required(whatIf(readDesign(text), { ...options, first: 1 }).answer, "an answer");
  return [`- **Answer:** ${result} ${reason}`, ...fixes.map(({ title }) => `- **Fix:** ${title}.`)].join("\n");
}

function formatScalingSteps(text: string): string {
  const { steps } = plan(readDesign(text), { load: 10, steps: true });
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

function formatImport(text: string): string {
  const design = unwrapOrThrow(readDesignValue(readDesign(text, { rate: 1000 }), kindDirectory));
  const rows = solve(design).report.nodes.flatMap(({ id, instances, demandPerSecond }) => {
    const callerIds = edgesTo(design, id).map(({ source }) => source);
    if (callerIds.length === 0) return [];
    const type = inlineCode(design.nodes.get(id)?.kind);
    return [
      [nodeName(design, id), type, instances, nodeNames(design, callerIds).join(", "), formatRate(demandPerSecond)],
    ];
  });
  return formatTable(["Component", "Type", "Instances", "Called by", "Traffic"], rows);
}

function formatHeadline(text: string): string {
  const { design, report } = runExample(text);
  return `**${formatLead(design, report)}**`;
}

function formatPromptRows(): string {
  const prompts = [
    "Riders unlock 500k bikes per day",
    "We have 20,000 fridges. Each fridge reports every 10 seconds",
    "10k requests per second",
    "Design a photo album",
  ];
  const rows = prompts.map((prompt) => {
    const design = guessTraffic({ ...promptQuestion("Example", prompt), ...openSketch });
    const journeys = [...design.journeys.values()].map(
      ({ ratePerSecond, operation = "read", source }) =>
        `${formatRateOf(ratePerSecond, `${operation}s`, { digits: 2 })} from ${nodeName(design, source)}`,
    );
    return [inlineCode(prompt), journeys.join(", and ")];
  });
  return formatTable(["The prompt says", "Rows"], rows);
}

function formatStoredGuess(text: string): string {
  const { source, target, settings, guessed } = required(readDesign(text).edges?.at(-1), "a connection");
  return codeBlock("json", JSON.stringify({ source, target, settings, guessed }, null, 2));
}

const formatRates: FormatAnswer = (text) => formatCallRates({ Rate: runExample(text) });

/** The worked examples of each page, by the name of their generated section. */
const examplesByPage: Readonly<Record<string, Readonly<Record<string, FormatAnswer>>>> = {
  inference: {
    "guessed-rates": (text) =>
      formatCallRates({
        Guessed: runExample(text),
        "After `api -> stripe: 2%`": runExample(text, "api -> stripe: 2%"),
      }),
    "path-rates": formatRates,
    "keyword-rates": (text) =>
      formatCallRates({
        "Without keywords": runExample(text.replace(/, keywords: .*/g, "")),
        "With keywords": runExample(text),
      }),
    "stored-guess": formatStoredGuess,
  },
  "text-syntax": { "route-rates": formatRates },
  risks: { severities: formatSeverities },
  analysis: {
    "overload-answer": formatHeadline,
    outcomes: formatOutcomes,
  },
  journeys: { "journey-rows": formatJourneyRows },
  data: {
    "shard-queries": (text) =>
      formatChanges(text, ["orders db holds Order by email"], {
        "Queries to Orders DB": (example) => formatRate(componentOf(example, "orders-db").demandPerSecond),
        "Queries to Catalog DB": (example) => formatRate(componentOf(example, "catalog-db").demandPerSecond),
      }),
  },
  proposals: { "proposal-results": formatProposals },
  "what-if": {
    "spike-answer": (text) => formatWhatIf(text, { spike: 3, for: "10m" }),
    "failure-answer": (text) => formatWhatIf(text, { down: "api=1", for: "10m" }),
  },
  scaling: {
    "scaling-steps": formatScalingSteps,
    "instance-counts": (text) =>
      formatChanges(text, ["users reads 2700/s"], {
        Instances: (example) => String(componentOf(example, "api").instances),
      }),
  },
  machines: {
    capacities: (text) =>
      formatChanges(text, ["postgres (typical queries)", "postgres with 2 TB of data", "postgres (multi-AZ)"], {
        Capacity: (example) => formatMaxRateOf(componentOf(example, "postgresql").capacityPerSecond),
        Cost: ({ report }) => formatCost(report.cost.monthlyTotal),
      }),
  },
  importing: { "compose-import": formatImport },
};

export const workedExamples: Readonly<Record<string, () => string>> = {
  "prompt-rows": formatPromptRows,
  ...Object.fromEntries(
    Object.entries(examplesByPage).flatMap(([page, examples]) =>
      Object.entries(examples).map(([name, format]) => [
        name,
        () => format(readCodeBlockAbove(`docs/${page}.md`, name)),
      ]),
    ),
  ),
};
