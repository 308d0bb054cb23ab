import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { openSketch, promptQuestion } from "#src/features/interview/model/questions/prompt-question.ts";
import { guessTraffic } from "#src/features/interview/model/steps/own-journeys.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatCost, type WorkedExamples } from "../example-tables.ts";
import { formatTable, inlineCode } from "../pages.ts";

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

export const sharingExamples: WorkedExamples = {
  "proposal-results": formatProposals,
  "prompt-rows": formatPromptRows,
};
