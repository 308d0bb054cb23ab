import { maxThroughputOf } from "#src/analysis/metrics/headline-metrics.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { sharedRoles } from "#src/features/interview/model/evaluation/roles/shared-roles.ts";
import { openSketch, promptQuestion } from "#src/features/interview/model/questions/prompt-question.ts";
import { guessTraffic } from "#src/features/interview/model/steps/own-journeys.ts";
import { limits, rejections } from "#src/server/rooms/limits.mjs";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatCost, type WorkedExamples } from "../example-tables.ts";
import { formatTable, inlineCode, readText } from "../pages.ts";

/** Reads the proposals from the guide's steps, each of which names one and then enters its change. */
function formatProposals(text: string, page: string): string {
  const steps = [...readText(page).matchAll(/name it "(.*?)".*?enter `(.*?)`/gs)];
  const blocks = steps.map(([, name, change]) => `proposal "${name}" { ${change} }`);
  const current = sketchFrom([text, ...blocks].join("\n"));
  const currentCost = Number(solve(current).report.cost.monthlyTotal);
  const formatRow = (name: string, design: Design): readonly string[] => {
    const { report } = solve(design);
    const extraCost = design === current ? "None" : formatCost(Number(report.cost.monthlyTotal) - currentCost);
    return [name, formatMaxRateOf(maxThroughputOf(report)), extraCost];
  };
  const proposals = [...current.proposals.values()].map((proposal) =>
    formatRow(proposal.name, applyProposal(current, proposal).design),
  );
  return formatTable(["Option", "Max throughput", "Extra cost"], [formatRow("Current", current), ...proposals]);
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

function formatRelayLimits(): string {
  const mebibytes = (bytes: number): string => `${bytes / 2 ** 20} MiB`;
  const response = (reason: keyof typeof rejections): string => `${rejections[reason][0]} ${inlineCode(reason)}`;
  const retention = `${limits.roomMs / 60_000} minutes`;
  return formatTable(
    ["Limit", "Response"],
    [
      ["Requests must come from the relay's own origin or from `--origin`", response("origin")],
      [`${limits.members} members per room`, response("full")],
      [`${mebibytes(limits.messageBytes)} per message`, response("too-large")],
      [`${limits.messagesPerSecond} messages/s per member`, response("too-many")],
      [`${mebibytes(limits.bytesPerSecond)}/s per member`, response("too-much")],
      [`${mebibytes(limits.unreadBytes)} of unread messages per member`, "The member is disconnected"],
      [`${limits.rooms.toLocaleString("en-US")} rooms`, response("busy")],
      [`A room expires ${retention} after its last member leaves`, response("unknown")],
      ["A closed room accepts no members", `${response("closed")} for ${retention}, and then ${response("unknown")}`],
    ],
  );
}

export const sharingExamples: WorkedExamples = {
  "proposal-results": formatProposals,
  "prompt-rows": formatPromptRows,
  "relay-limits": formatRelayLimits,
  "shared-roles": () => `The shared roles are ${Object.keys(sharedRoles).map(inlineCode).join(", ")}.`,
};
