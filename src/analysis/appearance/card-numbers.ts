import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { type CardAppearance, type CardMetric, formatCardMetric } from "./card-appearance.ts";
import { cardScales, hasMetricText, type NodeDetailLevel } from "./card-layout.ts";
import { toneOf } from "./card-status.ts";

/** The metrics at the left and right ends of a line. */
export type NumberRow = readonly [CardMetric | null, CardMetric | null];

/** The width of the bar and the numbers on a card of the default size. */
const rowWidth = 172;
/** The space beside a row, which it takes before it drops a number. */
const rowMargins = 22;
export const minRowGap = 6;
/** The distance from the bottom of a card to its bar, as in the card's CSS. */
export const barBottoms = { whole: 4, medium: 4, small: 3, least: 1, tiny: 4 } as const;
/** The distance from the bottom of a card to its numbers, as in the card's CSS. */
export const rowBottoms = { whole: 10, medium: 10, small: 8, least: 2, tiny: -10 } as const;

/** At the "least" level, the numbers are a little smaller than the name, to fit below its second line. */
export function numberFontSize(level: NodeDetailLevel): number {
  return cardScales[level].fontSize - (level === "least" ? 1 : 0);
}

/**
 * Whether a card shows its numbers at rest. A tiny card has no space for them, so it shows only those that stand out.
 * @param isRequested True with "Show all numbers", in a simulation, and if a what-if answer marks the card.
 */
export function showsNumbers(card: CardAppearance, level: NodeDetailLevel, isRequested: boolean): boolean {
  if (level !== "tiny" || isRequested) return true;
  return Boolean(card.isSource || card.isBlocked || card.journeyRole === "step") || toneOf(card) !== "plain";
}

const noTraffic: CardMetric = { value: "", label: "No traffic" };

/** Returns a card's rate and status. A collapsed group names the component that its bar shows. */
export function numberRows(card: CardAppearance, level: NodeDetailLevel): readonly NumberRow[] {
  const { throughput, worstName, width = nodeSize.width } = card;
  const status = card.status?.isUtilization ? { ...card.status, label: "" } : card.status;
  if ((throughput ?? status) === null) return [];
  if (card.isIdle && status === null) return [[noTraffic, null]];
  const size = numberFontSize(level);
  const rate = throughput && { value: throughput.value + throughput.label.replace(/^\w+/, ""), label: "" };
  if (worstName === undefined || card.journeyRole !== undefined || !hasMetricText(level))
    return [fitRow(rate, status, size, rowWidth + width - nodeSize.width)];
  const label = truncateToWidth(worstName, { size }, rowWidth - minRowGap - metricWidth(status, size));
  return [
    [rate, null],
    [{ value: "", label }, status],
  ];
}

/** Shortens a row until it fits. If it never does, the rate stays unless something is wrong. */
function fitRow(rate: CardMetric | null, status: CardMetric | null, size: number, width: number): NumberRow {
  const shortRate = rate && { ...rate, value: inThousands(rate.value) };
  // Without its label, an error rate would read as a utilization.
  const isBare = status?.isUtilization || status?.label === "busy";
  const shortStatus = status && { ...status, prefix: "", label: isBare ? "" : status.label };
  const candidates: readonly NumberRow[] = [
    [rate, status],
    [rate, shortStatus],
    [shortRate, shortStatus],
  ];
  const widthOf = ([left, right]: NumberRow) => metricWidth(left, size) + minRowGap + metricWidth(right, size);
  const fitting = candidates.find((row) => widthOf(row) <= width);
  if (fitting !== undefined) return fitting;
  if (widthOf([shortRate, shortStatus]) <= width + rowMargins) return [shortRate, shortStatus];
  return status === null || status.state === "ok" ? [shortRate, null] : [null, shortStatus];
}

/** Turns "12,300/s" into "12k/s", and "1,230/s" into "1.2k/s". */
function inThousands(rate: string): string {
  return rate.replace(/^(\d+),(\d{3})/, (_, thousands, rest) => {
    const amount = Number(`${thousands}.${rest}`);
    return `${formatNumber(amount, { digits: amount < 100 ? 2 : 3 })}k`;
  });
}

function metricWidth(metric: CardMetric | null, size: number): number {
  return metric === null ? 0 : textWidth(formatCardMetric(metric), size, 600);
}
