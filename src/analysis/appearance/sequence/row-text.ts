import { catalog } from "#library/catalog.ts";
import { conditionLabels, formatBatch } from "#src/analysis/assumptions/guessed-traffic.ts";
import type { Step } from "#src/analysis/metrics/steps/sequence-steps.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { directCalls } from "#src/core/results/journey-sequence.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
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

  { isInteractive }: SequenceOptions,
): readonly ChipContent[] {
  const [step] = hops;
  if (step === undefined) return [];
  const { condition, calls, edge, operation } = step.call;
  const batch = operation === "write" ? Number(design.edges.get(edge)?.settings?.["batch"] ?? 1) : 1;
  const count = calls * step.share;
  const text = joinNonEmpty(
    [
      condition === "always" ? "" : conditionLabels[condition],
      isOnce(count) || isOnce(count * batch) ? "" : formatCallCount(count),
      batch > 1 ? formatBatch(batch) : "",
      step.visits === 0 && condition === "always" ? "not reached" : "",
    ],
    ", ",
  );
  const notes = isInteractive && isAssumedWrite(design, journeyId, hops) ? [{ text: "assumed write" }] : [];
  return text === "" ? notes : [...notes, { text }];
}

function formatCallCount(count: number): string {
  return count < 1 ? `${formatPercent(count, { digits: 2 })} of requests` : `×${formatNumber(count)}`;
}

const roleOf = (design: Design, id: string): string | undefined => kindOfNode(design, catalog, id)?.role;

/** Whether a call between services writes to a database only because the journey is a write. It may be a lookup. */
function isAssumedWrite(design: Design, journeyId: string, hops: readonly Step[]): boolean {
  const [first, last, journey = {}] = [hops[0]?.call, hops.at(-1)?.call, design.journeys.get(journeyId)];
  if (first?.mode !== "sync" || last?.operation !== "write" || listedCalls(journey, last.target) !== null) return false;
  const listed = listedCalls(journey, first.caller)?.[first.callIndex ?? -1];
  return (
    (listed ?? design.edges.get(first.edge)?.settings)?.operation === undefined &&
    [first.caller, last.target].every((id) => roleOf(design, id) === "server") &&
    directCalls(last.items).some(({ target, operation }) => operation === "write" && roleOf(design, target) === "store")
  );
}
