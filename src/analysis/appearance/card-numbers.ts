import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { type CardAppearance, type CardMetric, formatCardMetric } from "./card-appearance.ts";
import { cardScales, hasMetricText, type NodeDetailLevel } from "./card-layout.ts";

/** The metrics at the left and right ends of a line. */
export type NumberRow = readonly [CardMetric | null, CardMetric | null];

/** The width of the bar and the numbers on a card of the default size. */
const rowWidth = 172;
export const minRowGap = 6;

/**
 * Decides which numbers a card shows at rest, on the canvas and in images: its own, those of its step in the selected
 * journey, or none. On the canvas, hover, focus, and selection also reveal its own.
 * @param isRequested True with "Show all numbers", in a simulation, and if a what-if answer marks the card.
 */
export function shownNumbers(
  { state, isBlocked }: CardAppearance,
  isRequested: boolean,
  isOnPath: boolean,
): "own" | "step" | "none" {
  if (isOnPath && state !== "over") return "step";
  return isRequested || isBlocked || state !== "ok" ? "own" : "none";
}

/** Returns a card's own numbers. A collapsed group names the component that its bar shows. */
export function numberRows(card: CardAppearance, level: NodeDetailLevel): readonly NumberRow[] {
  const { throughput, status, worstName, isBlocked, width = nodeSize.width } = card;
  if ((throughput ?? status) === null) return [];
  if (isBlocked && status !== null)
    return [[level === "whole" && width >= nodeSize.width ? status : { ...status, label: "" }, null]];
  if (worstName === undefined || !hasMetricText(level)) return [fitRow([throughput, status], level, width)];
  const { fontSize: size } = cardScales[level];
  const label = truncateToWidth(worstName, { size }, rowWidth - minRowGap - metricWidth(status, size));
  return [
    [throughput, null],
    [{ value: "", label }, status],
  ];
}

/** Shortens a row for a compact card. If both metrics still don't fit, the rate stays unless something is wrong. */
export function fitRow(
  [rate, status]: NumberRow,
  level: NodeDetailLevel,
  cardWidth: number = nodeSize.width,
): NumberRow {
  const { fontSize } = cardScales[level];
  const fits = (left: CardMetric | null): boolean =>
    metricWidth(left, fontSize) + minRowGap + metricWidth(status, fontSize) <= rowWidth + cardWidth - nodeSize.width;
  if (level === "whole" && fits(rate)) return [rate, status];
  const shortRate = rate && { value: rate.value + rate.label.replace(/^\w+/, ""), label: "" };
  if (status === null || (hasMetricText(level) && fits(shortRate))) return [shortRate, status];
  const isNarrow = cardWidth < 7.4 * fontSize;
  if (status.isUtilization || status.label === "")
    return [isNarrow ? null : shortRate, { ...status, prefix: "", label: "" }];
  return status.state === undefined ? [shortRate, null] : [null, status];
}

function metricWidth(metric: CardMetric | null, size: number): number {
  return metric === null ? 0 : textWidth(formatCardMetric(metric), size, 600);
}
