import { isStalled } from "#src/core/compile/results/slo-verdict.ts";
import type { HeadlineReport, JourneyHeadline } from "#src/core/results/headline-report.ts";
import { indexById, maxBy } from "#src/core/util/collections.ts";
import { sortWorstFirst } from "./format-verdict.ts";

/**
 * Returns the selected journey, or else a failing or overloaded one, or else the one that does worst against its SLO.
 * Without SLOs, that's the slowest or least available journey. Prefers journeys with traffic, and returns null if the
 * report has no journeys.
 */
export function selectedOrWorstJourney<Journey extends JourneyHeadline>(
  { journeys, verdict }: Pick<HeadlineReport, "verdict"> & { readonly journeys: readonly Journey[] },
  selectedId: string | null,
  metric: "latency" | "availability",
): Journey | null {
  const selected = journeys.find(({ id }) => id === selectedId);
  if (selected !== undefined) return selected;
  const hasSlo = (id: string): number => Number(verdict.slos.some((slo) => slo.type === metric && slo.journey === id));
  const [failing] = journeys
    .filter((journey) => isStalled(journey) || (metric === "availability" && journey.id === verdict.failing?.journey))
    .sort((a, b) => a.answeredRatio - b.answeredRatio || hasSlo(b.id) - hasSlo(a.id));
  if (failing !== undefined) return failing;
  const active = indexById(journeys.filter(({ offeredPerSecond }) => offeredPerSecond > 0));
  const [slo] = sortWorstFirst(verdict.slos.filter((each) => each.type === metric && active.has(each.journey)));
  const badness = (journey: JourneyHeadline): number =>
    metric === "availability" ? 1 - journey.answeredRatio : (journey.latencyMs.p99 ?? 0);
  const worst = slo === undefined || slo.type === "budget" ? maxBy(active.values(), badness) : active.get(slo.journey);
  return worst ?? journeys[0] ?? null;
}
