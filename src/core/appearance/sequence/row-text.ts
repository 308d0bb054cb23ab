import { conditionLabels, formatBatch } from "#src/core/assumptions/guessed-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { listedCalls } from "#src/core/design/route.ts";
import type { Step } from "#src/core/metrics/sequence-steps.ts";
import { formatNumber, formatPercent, toSingleLine } from "#src/core/util/format.ts";
import { familyName, summarizeNames } from "#src/core/util/group-similar-rows.ts";
import type { SequenceChip, SequenceOptions } from "./sequence-layout.ts";

export type ChipContent = Omit<SequenceChip, "box">;

export const isOnce = (count: number): boolean => Math.abs(count - 1) < 0.005;

export function participantName(design: Design, nodeIds: readonly string[]): string {
  const names = nodeIds.map((id) => toSingleLine(nodeName(design, id)));
  const [family, ...others] = new Set(names.map(familyName));
  if (names.length > 1 && others.length === 0) return `${family} ×${names.length}`;
  return names.length === 2 ? names.join(" / ") : summarizeNames(names);
}

/** Says when and how often a row's call runs.  */
export function conditionChips(
  design: Design,
  journeyId: string,
  hops: readonly Step[],

  { isEditable }: SequenceOptions,
): readonly ChipContent[] {
  const [step] = hops;
  if (step === undefined) return [];
  const { condition, calls, edge } = step.call;
  const batch = Number(design.edges.get(edge)?.settings?.["batch"] ?? 1);
  const count = calls * step.share;
  const text = [
    condition === "always" ? "" : conditionLabels[condition],
    isOnce(count) || isOnce(count * batch) ? "" : formatCallCount(count),
    batch > 1 ? formatBatch(batch) : "",
    step.visits === 0 && condition === "always" ? "not reached" : "",
  ]
    .filter(Boolean)
    .join(", ");
  const guess = isEditable ? hops.find((hop) => isGuessedCall(design, journeyId, hop)) : undefined;
  if (guess !== undefined) return [{ text: text || describeGuess(design, guess), guessedEdge: guess.call.edge }];
  return text === "" ? [] : [{ text }];
}

function formatCallCount(count: number): string {
  return count < 1 ? `${formatPercent(count, { digits: 2 })} of requests` : `×${formatNumber(count)}`;
}

function describeGuess(design: Design, { call }: Step): string {
  const edge = design.edges.get(call.edge);
  const isCondition = edge !== undefined && isGuessed(edge, "condition") && !isGuessed(edge, "calls");
  return (isCondition && conditionLabels[String(edge.settings?.["condition"])]) || "guessed";
}

function isGuessedCall(design: Design, journeyId: string, { call }: Step): boolean {
  if (listedCalls(design.journeys.get(journeyId) ?? {}, call.caller) !== null) return false;
  return ["calls", "condition", "weight"].some((key) => isGuessed(design.edges.get(call.edge) ?? {}, key));
}
