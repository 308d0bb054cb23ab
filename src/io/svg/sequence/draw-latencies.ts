import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { SequenceLayout } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { baselineAt, svgRect, svgText } from "../svg-text.ts";

const size = 11.5;
const padding = 12;
const tag = { text: "slowest", size, width: 48 } as const;

function axisOf({ latencyX, width, rows }: SequenceLayout) {
  const [left, right] = [latencyX + padding, width - padding];
  const valueWidth = maxOf(rows, ({ latency }) => textWidth(latency?.text ?? "", size, 600), 30);
  return { left, right, length: Math.max(2, right - left - valueWidth - 5), hasBars: right - left > 2 * tag.width };
}

export function drawLatencyHeader(layout: SequenceLayout, palette: DiagramPalette): string {
  if (layout.total === null) return "";
  const { left, right, length, hasBars } = axisOf(layout);
  const y = layout.headerHeight - 11;
  const style = { size, ink: palette.muted, align: "right" } as const;
  const hasAxis = hasBars && layout.rows.some(({ isAfterResponse }) => !isAfterResponse);
  return [
    svgText(left, y - 20, hasBars ? "Mean latency" : "Latency", { size: 12, ink: palette.ink, isStrong: true }),
    hasAxis ? svgText(left, y, "0", { ...style, align: "left" }) + svgText(left + length, y, layout.total, style) : "",
    svgText(right, y, "ms", style),
  ].join("");
}

/** Draws the waterfall, each row's time, and the total. */
export function drawLatencies(layout: SequenceLayout, palette: DiagramPalette): string {
  const { rows, response, after, total } = layout;
  if (total === null) return "";
  const { left, right, length, hasBars } = axisOf(layout);
  const muted = { size, ink: palette.muted };
  const strong = { size, ink: palette.ink, isStrong: true };
  const elements = rows.flatMap(({ latency, arrow }) => {
    const y = arrow.y - 7;
    if (latency === null) return svgText(right, baselineAt(y, size), "–", { ...muted, align: "right" });
    const { text, isSlowest, isInTotal } = latency;
    const value = svgText(right, baselineAt(y, size), text, { ...(isSlowest ? strong : muted), align: "right" });
    if (!hasBars) return value;
    const width = Math.max(2, latency.length * length);
    const x = left + Math.min(latency.start * length, length - width);
    const hasTagInside = isSlowest && width >= tag.width;
    const height = hasTagInside ? 16 : 8;
    const tagStyle = { size: tag.size, ink: hasTagInside ? palette.onBrand : palette.brand, isStrong: true };
    const tagX = Math.max(left + tag.width / 2 - 2, Math.min(x + width / 2, left + length - tag.width / 2));
    return [
      svgRect(
        { x, y: y - height / 2, width, height },
        Math.min(2, width / 2),
        `fill="${palette.brand}"${isInTotal ? "" : ' fill-opacity="0.45"'}`,
      ),
      isSlowest
        ? svgText(tagX, baselineAt(hasTagInside ? y : y - 12, tag.size), tag.text, { ...tagStyle, align: "middle" })
        : "",
      value,
    ];
  });
  if (response !== null) {
    const { y } = response.arrow;
    elements.push(
      `<path d="M${left} ${y - 20}H${right}" stroke="${palette.edge}" stroke-opacity="0.3"/>`,
      hasBars ? svgText(left, y, "Total", muted) : "",
      svgText(right, y, `${total} ms`, { ...strong, size: 12, align: "right" }),
    );
  }
  if (after !== null)
    elements.push(
      svgText(left, after.box.y + 20, response === null || !hasBars ? "Per call" : "Not in the total", muted),
    );
  return elements.join("");
}
