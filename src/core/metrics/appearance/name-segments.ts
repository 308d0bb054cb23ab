import { truncateMiddle } from "#src/core/design/geometry/wrap-text.ts";
import { areaNextToMetric, layoutNodeName, type NameArea, nameAreas, tryWrapName } from "./node-name-layout.ts";

/**
 * A node's level of detail, by its size on screen. "whole" shows everything, "medium" shows the icon, name, gauge, and
 * percentage, "small" drops the icon, and "least" shows the name above a thin gauge.
 */
export type NodeDetailLevel = "whole" | "medium" | "small" | "least";

/**
 * A segment of a name. All detail levels share the same segments and differ only in line breaks and truncation, so
 * zooming doesn't re-render a node.
 */
export interface NameSegment {
  readonly text: string;
  /** The zoom levels at which a line break follows this part of the name. */
  readonly breakAfterAt: readonly NodeDetailLevel[];
  /** The zoom levels at which "…" replaces this part of the name. */
  readonly hiddenAt: readonly NodeDetailLevel[];
}

type AreasByLevel = Readonly<Record<NodeDetailLevel, NameArea>>;

const { besideIcon: medium, alone: small, aloneLarge: smallest, sketched } = nameAreas;

/** Segments the name of a node that shows metrics. `metricText` is the utilization shown next to it at full detail. */
export function segmentNameWithMetrics(name: string, metricText: string | null) {
  const { lines, metricLine } = layoutNodeName(name, metricText);
  const fullArea = areaNextToMetric(metricText, metricLine);
  return {
    pieces: segmentName(name, { whole: fullArea, medium, small, least: smallest }),
    figureLine: metricLine,
    lines: lines.length,
  };
}

export function segmentPlainName(name: string): readonly NameSegment[] {
  return segmentName(name, { whole: sketched, medium: sketched, small, least: smallest });
}

export function isNameTruncated(segments: readonly NameSegment[], level: NodeDetailLevel): boolean {
  return segments.some(({ hiddenAt }) => hiddenAt.includes(level));
}

const detailLevels = ["whole", "medium", "small", "least"] as const;

function segmentName(name: string, areas: AreasByLevel): readonly NameSegment[] {
  const fullArea = new Map(detailLevels.map((level) => [level, tryWrapName(name, areas[level])]));
  const truncatedLevels = detailLevels.filter((level) => fullArea.get(level) === null);
  const truncated = truncateMiddle(name, (text) =>
    truncatedLevels.every((level) => tryWrapName(text, areas[level]) !== null),
  );
  const gap = truncatedLevels.length === 0 ? null : findTruncatedRange(name, truncated);
  const ends = new Map<number, NodeDetailLevel[]>();
  for (const level of detailLevels) {
    const lines = fullArea.get(level) ?? tryWrapName(truncated, areas[level]);
    if (lines === null || lines === undefined || lines.length < 2) continue;
    const text = fullArea.get(level) === null ? truncated : name;
    const end = endOfLine(text, lines[0] ?? "");
    const at = text === name || gap === null || end <= gap.from ? end : name.length - (text.length - end);
    ends.set(at, [...(ends.get(at) ?? []), level]);
  }
  const boundaries = [...new Set([...ends.keys(), ...(gap === null ? [] : [gap.from, gap.to]), name.length])];
  let start = 0;
  return boundaries
    .sort((first, second) => first - second)
    .flatMap((end) => {
      const from = start;
      start = end;
      const isHidden = gap !== null && from >= gap.from && end <= gap.to;
      const segment = {
        text: name.slice(from, end),
        breakAfterAt: ends.get(end) ?? [],
        hiddenAt: isHidden ? truncatedLevels : [],
      };
      return segment.text === "" ? [] : [segment];
    });
}

/** Returns the range of the name that "…" replaces. */
function findTruncatedRange(name: string, truncated: string): { readonly from: number; readonly to: number } {
  let from = 0;
  while (from < name.length && truncated[from] === name[from] && truncated[from] !== "…") from += 1;
  return { from, to: name.length - (truncated.length - from - 1) };
}

/** Returns the offset of the next line. Trailing whitespace belongs to the previous line. */
function endOfLine(text: string, line: string): number {
  let end = line.length;
  while (text[end] === " " || text[end] === "\t") end += 1;
  return end;
}
