import { utilizationState } from "#src/core/metrics/utilization-text.ts";
import type { BlastMark } from "#src/core/what-if/blast-radius.ts";
import {
  type CardAppearance,
  type CardMetric,
  downAppearance,
  noMetrics,
  throughputMetric,
} from "./card-appearance.ts";
import type { DesignFacts } from "./card-facts.ts";
import { utilizationBar } from "./shard-bars.ts";

/** Returns a card with the metrics that it would have during the previewed failure. */
export function blastRadiusAppearance(
  card: CardAppearance,
  { state: impact, utilization, utilizationText, rateText }: BlastMark,
  noun: DesignFacts["rateNoun"],
): CardAppearance {
  if (impact === "lost") return { ...downAppearance(card), caption: "Down", throughput: throughputMetric(0, noun) };
  const isBlocked = utilizationText === "Blocked";
  const state = impact === "full" ? "over" : isBlocked ? "near" : utilizationState(utilization ?? 0);
  const [rate = "", period] = rateText.split("/");
  const throughput: CardMetric = {
    value: rate,
    label: `${noun}/${period}`,
    state: impact === "failing" ? "over" : "ok",
  };
  // A change such as "20 → 98%" leaves no space for a label.
  const label = utilization === null || isBlocked || utilizationText.includes("→") ? "" : "util";
  return {
    ...card,
    ...noMetrics,
    state,
    isBottleneck: false,
    throughput: period === undefined ? null : throughput,
    status: utilizationText === "" ? null : { value: utilizationText, label, state },
    bar: utilization === null ? null : utilizationBar(utilization, state),
  };
}
