import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import type { CollapsedView } from "#src/core/design/geometry/collapsed-view.ts";
import type { EdgeReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { sequenceCalls } from "#src/core/results/journey-sequence.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { mapValues, maxOf } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { isMarkedDown } from "./blast-radius-appearance.ts";
import { totalRate } from "./group-appearance.ts";
import { countVisits } from "./step-numbers.ts";

/** The calls per second of each drawn line. A line that isn't a call has no entry, and keeps its plain style. */
export type LineRates = ReadonlyMap<string, number>;

/** In canvas units. The widest line still leaves a gap to its neighbor in the next lane. */
const thinnest = 1.6;
const widthRange = 12;
/** Widths are rounded to this step, so that a small change of rate redraws nothing. */
const widthStep = 0.5;
/** With a smaller ratio between the highest and lowest rate, the cards' rates explain the widths. */
const minRatioForKey = 25;
/** Rates within this fraction of each other count as the same. */
const rateTolerance = 0.01;

/** One journey's calls, at the analyzed load. */
export interface JourneyTraffic {
  readonly rates: ReadonlyMap<string, number>;
  /** The connections whose rate differs from their caller's. Only these need a label. */
  readonly changedEdgeIds: ReadonlySet<string>;
  readonly edgeIds: ReadonlySet<string>;
}

export function journeyTrafficOf(
  row: Pick<JourneyReport, "flow" | "offeredPerSecond"> | undefined,
): JourneyTraffic | null {
  if (row?.flow === undefined) return null;
  const { sequence } = row.flow;
  const { byEdge, byNode } = countVisits(sequence);
  const changedEdgeIds = new Set<string>();
  for (const { edge, caller } of sequenceCalls(sequence.items)) {
    const received = caller === sequence.source ? 1 : (byNode.get(caller) ?? 0);
    const sent = byEdge.get(edge) ?? 0;
    if (Math.abs(sent - received) > rateTolerance * received) changedEdgeIds.add(edge);
  }
  const rates = mapValues(byEdge, (visits) => visits * row.offeredPerSecond);
  return { rates, changedEdgeIds, edgeIds: journeySteps(row.flow).edgeIds };
}

interface TrafficSources {
  readonly reportOf: (edgeId: string) => EdgeReport | undefined;
  readonly journey: JourneyTraffic | null;
  /** The rates at a simulation's playhead. */
  readonly simulated?: ReadonlyMap<string, number> | undefined;
  /** In a what-if answer, a connection that's normally idle can take over, so it isn't faded. */
  readonly isWhatIf: boolean;
  /** The what-if answer's marks, by component ID. */
  readonly marks: ReadonlyMap<string, AnswerMark> | undefined;
}

/** Below this rate, a simulated interval can have no calls by chance, and the line would flicker. */
const minSampledRate = 5;

function edgeRate(id: string, { reportOf, journey, simulated }: TrafficSources): number | undefined {
  const report = reportOf(id);
  if (report === undefined) return undefined;
  if (journey !== null && !journey.edgeIds.has(id)) return 0;
  // A replica stays in sync even without writes, so its line isn't faded.
  if (report.mode === "replication" && report.demandPerSecond === 0) return undefined;
  if (journey !== null) return journey.rates.get(id);
  const analyzed = report.demandPerSecond;
  const sampled = simulated?.get(id) ?? analyzed;
  return sampled === 0 && analyzed < minSampledRate ? analyzed : sampled;
}

/** Whether a what-if answer stops the traffic at either end of a line. */
function isStopped({ source, target }: DesignEdge, { marks }: TrafficSources): boolean {
  const isIdle = (id: string): boolean => marks?.get(id)?.utilization === 0;
  return isMarkedDown(marks?.get(source)) || isIdle(source) || isIdle(target);
}

/** A line to a collapsed group has the sum of its connections. */
export function lineRatesOf({ design, merged }: CollapsedView, sources: TrafficSources): LineRates {
  const rates = new Map<string, number>();
  const rateOf = (id: string): number | undefined => edgeRate(id, sources);
  for (const edge of design.edges.values()) {
    if (isStopped(edge, sources)) continue;
    const rate = totalRate(merged.get(edge.id) ?? [edge], rateOf);
    if (rate !== null && (rate > 0 || !sources.isWhatIf)) rates.set(edge.id, rate);
  }
  return rates;
}

function widthOf(rate: number, highest: number): number {
  if (rate === 0) return 0;
  const growth = widthRange * Math.sqrt(rate / highest);
  return thinnest + widthStep * Math.round(growth / widthStep);
}

/** Returns each line's width, which grows with the square root of its rate. It's 0 for a line without traffic. */
export function trafficWidths(rates: LineRates): ReadonlyMap<string, number> {
  const highest = maxOf([...rates.values()], (rate) => rate);
  return mapValues(rates, (rate) => widthOf(rate, highest));
}

export interface WidthKeyEntry {
  readonly rate: number;
  readonly width: number;
}

/** Returns three sample lines, from widest to thinnest, or none if the widths need no key. */
export function widthKeyOf(rates: LineRates): readonly WidthKeyEntry[] {
  const used = [...rates.values()].filter((rate) => rate > 0);
  const highest = maxOf(used, (rate) => rate);
  const lowest = used.reduce((least, rate) => Math.min(least, rate), highest);
  if (used.length === 0 || highest < minRatioForKey * lowest) return [];
  const middle = roundToDigits(highest / 5, 1);
  return [highest, middle, lowest].map((rate) => ({ rate, width: widthOf(rate, highest) }));
}
