import { formatStepTime, journeySteps, type StepMode, timedSteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { type CardAppearance, noMetrics, throughputMetric, withoutHitRate } from "./card-appearance.ts";
import { groupStep } from "./group-appearance.ts";
import { utilizationBar } from "./shard-bars.ts";
import { countVisits } from "./step-numbers.ts";

/** The selected journey, or one of its rows. */
export interface ShownJourney {
  readonly row: Pick<JourneyReport, "flow" | "offeredPerSecond">;
  readonly mode: StepMode;
  readonly isWrite: boolean;
}

/**
 * Replaces a card's numbers with a journey's: its rate there, the time that the card adds, and that time's share of the
 * latency. The caller doesn't wait for async work, so it has no time.
 * @param ids The card's components. A collapsed group has the rate of the first that the journey calls.
 */
export function journeyCard(card: CardAppearance, journey: ShownJourney, ids: readonly string[]): CardAppearance {
  const { flow, offeredPerSecond } = journey.row;
  if (flow === undefined || card.state === "down" || card.mark !== undefined) return card;
  const { sequence } = flow;
  const average = journeySteps(flow);
  const isOnPath = ids.some((id) => average.nodeIds.has(id));
  const own: CardAppearance = {
    ...card,
    subtitle: journey.isWrite ? withoutHitRate(card.subtitle) : card.subtitle,
    limit: card.limit && { ...card.limit, multiple: undefined },
  };
  // An overload has no bounded time, so its utilization says more.
  if (card.state === "over" || (card.isThrottled && !isOnPath)) return own;
  if (!isOnPath) return { ...own, ...noMetrics, state: "ok", journeyRole: "off-path" };

  const call = sequenceCalls(sequence.items).find(({ target }) => ids.includes(target));
  // A very long sequence omits calls.
  const calls = call === undefined ? groupStep(average, ids)?.visits : countVisits(sequence).byNode.get(call.target);
  const visits = ids.includes(sequence.source) ? 1 : calls;
  const noun = card.throughput?.label.startsWith("msg") ? "msg" : "req";
  const { steps, meanMs, slowest } = timedSteps(flow, journey.mode);
  const step = groupStep({ steps }, ids);
  const time = step === undefined ? "" : formatStepTime(step);
  const isSlowest = slowest !== null && steps.length > 1 && ids.includes(slowest.nodeId);
  return {
    ...own,
    ...noMetrics,
    state: "ok",
    journeyRole: isSlowest ? "slowest" : "step",
    throughput: visits ? throughputMetric(visits * offeredPerSecond, noun) : null,
    status: time === "" ? null : { value: time, label: "", fullLabel: modeLabels[journey.mode] },
    bar: time === "" || !meanMs ? null : utilizationBar((step?.addedMs ?? 0) / meanMs, "ok"),
  };
}

const modeLabels: Readonly<Record<StepMode, string>> = { average: "on average", slowest: "in the slowest 1%" };
