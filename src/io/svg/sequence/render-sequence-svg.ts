import { palettes } from "#src/analysis/appearance/palette.ts";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import type { SequenceLayout, SequenceOptions } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import type { Design } from "#src/core/design/document.ts";
import { expandBox } from "#src/core/design/geometry/box.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawTitleAndLegend } from "../draw-title-and-legend.ts";
import type { RenderOptions } from "../render-svg.ts";
import { backdropOf, svgRoot } from "../svg-root.ts";
import { escapeXml, svgRect } from "../svg-text.ts";
import { drawSequence } from "./draw-sequence.ts";

interface SequenceImageOptions extends Pick<RenderOptions, "theme" | "background" | "title" | "logos"> {
  /** The image's accessible name. */
  readonly name: string;
  readonly margin?: number;
}

/** Renders all of a journey's calls as an image. If `title` is true, it names the design and the journey. */
export function renderJourneySvg(
  design: Design,
  sequence: JourneySequence,
  {
    title,
    caption,
    showMetrics,
    nodes,
    ...options
  }: Omit<SequenceImageOptions, "name" | "title"> &
    Pick<SequenceOptions, "showMetrics" | "nodes"> & {
      readonly title: string | boolean;
      readonly caption?: string | undefined;
    },
): string {
  const name = `${design.name}: ${journeyLabel(design, sequence.journey)}`;
  const withRow = designWithRow(design, sequence.journey);
  const layout = layoutSequence(withRow, sequence, { showMetrics, nodes, showAsyncCalls: true });
  const heading = joinNonEmpty([title === true ? name : title, caption], "\n");
  return renderSequenceSvg(design, layout, { ...options, name, title: heading });
}

export function renderSequenceSvg(design: Design, layout: SequenceLayout, options: SequenceImageOptions): string {
  const { theme, background, title = "", margin = 24 } = options;
  const palette = palettes[theme];
  const backdrop = backdropOf(palette, background);
  const panel = { x: 0, y: 0, width: layout.width, height: layout.height };
  const { svg: heading, bounds } = drawTitleAndLegend(panel, title, [], backdrop);
  const view = expandBox(bounds, margin);
  const { logos, grid, header, body, latencyHeader, latency } = drawSequence(design, layout, options);
  const svg = [
    svgRoot(view, options.name),
    `<desc>${escapeXml(layout.rows.map(({ spokenText }) => `${spokenText}.`).join(" "))}</desc>`,
    `<defs>${logos}</defs>`,
    background === "transparent" ? "" : svgRect(view, 0, `fill="${backdrop.canvas}"`),
    heading,
    svgRect(panel, 6, `fill="${palette.panel}"`),
    grid + header + latencyHeader + body + latency,
    svgRect(panel, 6, `fill="none" stroke="${palette.containerLine}"`),
    "</svg>",
  ].join("\n");
  return `${svg}\n`;
}
