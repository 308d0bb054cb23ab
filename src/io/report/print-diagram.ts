import { cardScales, legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, overlaps, type Size } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nodeName } from "#src/core/design/names.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { maxOf } from "#src/core/util/collections.ts";
import type { ViewAnchors } from "../svg/draw-links.ts";
import { drawLegend } from "../svg/draw-title-and-legend.ts";
import { type DiagramMetrics, type DrawnDiagram, drawDiagram, type RenderOptions } from "../svg/render-svg.ts";
import { svgRoot } from "../svg/svg-root.ts";
import { num } from "../svg/svg-text.ts";
import { firstItems, type ReportDiagram } from "./document.ts";
import { estimateCaptionHeight } from "./estimate-height.ts";
import { diagramAreas, type Orientation, textArea } from "./page-layout.ts";
import type { ReportContext } from "./report-context.ts";

export type PrintedDiagram = Pick<ReportDiagram, "svg" | "captions" | "page"> & Size;

/** Text of 7 pt on paper is about as legible as text of 10 px on screen. */
const pointsPerPixel = 0.7;
/** Cards have their largest names at this zoom. A smaller diagram is a reduced copy. */
const minZoom = 1 / 3;
/** Points per unit of the legend, which sets its text in 7 pt. */
const legendScale = 0.5;
// These lengths are in points.
const sideLegendWidth = 100;
const legendGap = 8;
const imageMargins = 12;
const headingHeight = 20;
/** The legend and two lines of captions. */
const usualFooterHeight = 40;
/** Longer captions continue on the next page. */
const maxCaptionHeight = 110;

export const mainDiagramAnchor = "view-main";

export function viewAnchorsOf({ views }: Design): ViewAnchors {
  const anchors = [...views.keys()].map((id, index) => [id, `view-${index}`] as const);
  return new Map<string | null, string>([[null, mainDiagramAnchor], ...anchors]);
}

/** Prints a design as the canvas shows it at the zoom that fits the paper. */
export class DiagramPrinter {
  private readonly context: Pick<ReportContext, "design" | "catalog" | "logos" | "hasAllNumbers">;
  private readonly draw: (zoom: number, hasCaptions: boolean) => DrawnDiagram;
  private readonly bounds: Box;
  /** The lowest zoom at which every name and tag is legible. */
  private readonly minInlineZoom: number;

  constructor(
    context: DiagramPrinter["context"],
    metrics: DiagramMetrics | null,
    options: Pick<RenderOptions, "anchors" | "downNodeIds" | "answers" | "changes" | "isSketch">,
  ) {
    const { design, catalog, logos, hasAllNumbers } = context;
    const scene = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
    const drawings = new Map<string, DrawnDiagram>();
    const style = { ...options, theme: "page", logos, hasAllNumbers, viewAnchors: viewAnchorsOf(design) } as const;
    this.context = context;
    this.bounds = scene.bounds;
    this.minInlineZoom = maxOf(
      [...scene.nodeBoxes.keys()],
      (id) => legibleZoomOf(nodeName(design, id)),
      cardScales.least.minZoom,
    );
    this.draw = (wanted, hasCaptions) => {
      const zoom = Math.max(minZoom, wanted);
      return drawings.getOrInsertComputed(`${zoom} ${hasCaptions}`, () =>
        drawDiagram(scene.design, catalog, metrics, {
          ...style,
          zoom,
          hasCaptions,
          legendScale: legendScale / (zoom * pointsPerPixel),
        }),
      );
    };
  }

  /** Fits the diagram in the text column, or returns null if a name would be under 7 pt. */
  inline(height: number): PrintedDiagram | null {
    const space = { width: textArea.width, height: height - imageMargins };
    if (zoomToFit(this.bounds, space) < this.minInlineZoom) return null;
    // A tall diagram would be a thumbnail without icons, between wide margins.
    if (space.height < this.bounds.height * cardScales.small.minZoom * pointsPerPixel) return null;
    const { zoom, printed } = this.fit(space, []);
    const isShort = estimateCaptionHeight(printed.captions ?? [], space.width) <= maxCaptionHeight;
    return zoom >= this.minInlineZoom && isShort ? printed : null;
  }

  /** Fits the diagram on a page of its own. `remarkIfTooLarge` goes below a diagram that has enlarged segments. */
  onPage(remarkIfTooLarge?: string): PrintedDiagram {
    const page = this.orientation();
    const remarks = remarkIfTooLarge !== undefined && this.isTooLarge() ? [remarkIfTooLarge] : [];
    return { ...this.fit(spaceOn(page), remarks).printed, page };
  }

  /** Divides a diagram that's too large for one page into overlapping segments, and omits those that have no cards. */
  segments(): readonly (PrintedDiagram & { readonly name: string })[] {
    if (!this.isTooLarge()) return [];
    const page = this.orientation();
    const space = spaceOn(page);
    const { body, extent, cards } = this.draw(minZoom, false);
    const zoom = Math.min(cardScales.least.minZoom, maxEnlargement * zoomToFit(extent, space));
    const scale = zoom * pointsPerPixel;
    const [width, height] = [
      Math.min(extent.width, space.width / scale),
      Math.min(extent.height, space.height / scale),
    ];
    const [columns, rows] = [segmentOffsets(extent.width, width), segmentOffsets(extent.height, height)];
    return rows.flatMap((top, row) =>
      columns.flatMap((left, column) => {
        const view = { x: extent.x + left, y: extent.y + top, width, height };
        if (![...cards.values()].some((card) => overlaps(card, view))) return [];
        const name = `Diagram: row ${row + 1} of ${rows.length}, column ${column + 1} of ${columns.length}`;
        return {
          name,
          page,
          svg: `${svgRoot(view, name)}\n${body}\n</svg>\n`,
          width: width * scale,
          height: height * scale,
        };
      }),
    );
  }

  private estimateZoomOn(page: Orientation): number {
    const { width, height } = spaceOn(page);
    return zoomToFit(this.bounds, { width, height: height - usualFooterHeight });
  }

  private orientation(): Orientation {
    return this.estimateZoomOn("portrait") > this.estimateZoomOn("landscape") ? "portrait" : "landscape";
  }

  private isTooLarge(): boolean {
    return this.estimateZoomOn(this.orientation()) < minZoom;
  }

  /** The labels, legend, and captions depend on the zoom, so this lowers the zoom until they fit too. */
  private fit(space: Size, remarks: readonly string[]): { readonly zoom: number; readonly printed: PrintedDiagram } {
    for (let zoom = 0.98 * zoomToFit(this.bounds, space); ;) {
      const drawn = this.draw(zoom, true);
      const captions = [...remarks, ...this.captionsOf(drawn)];
      const height = space.height - Math.min(maxCaptionHeight, estimateCaptionHeight(captions, space.width));
      const legend = placeLegend(drawn, { width: space.width, height }, this.context.design.shown !== undefined);
      if (legend.zoom >= zoom || legend.zoom <= 0) {
        return {
          zoom: Math.min(zoom, legend.zoom),
          printed: { ...compose(drawn, legend, zoom, this.context.design.name), captions },
        };
      }
      zoom = 0.99 * legend.zoom;
    }
  }

  /** Spells out the notes and labels that the diagram has no space for. */
  private captionsOf({ smallNotes, omittedLabels }: DrawnDiagram): readonly string[] {
    const nameOf = (id: string): string => nodeName(this.context.design, id);
    const labels = omittedLabels.map(({ source, target, label }) => `${nameOf(source)} → ${nameOf(target)} (${label})`);
    return [
      ...smallNotes.map(
        ({ pinnedTo, text = "" }) =>
          `Note${pinnedTo === undefined ? "" : ` on ${nameOf(pinnedTo)}`}: ${plainText(text).trim().replace(/\s+/g, " ")}`,
      ),
      ...(labels.length === 0 ? [] : [`Other labels: ${firstItems(labels, this.isTooLarge() ? 3 : 12).join(" · ")}`]),
    ];
  }
}

function spaceOn(page: Orientation): Size {
  const { width, height } = diagramAreas[page];
  return { width, height: height - headingHeight - imageMargins };
}

function zoomToFit(content: Size, space: Size): number {
  return Math.min(pointsPerPixel, space.width / content.width, space.height / content.height) / pointsPerPixel;
}

/** Limits the segments to about three rows of three. */
const maxEnlargement = 2.7;
/** In canvas units. It's more than a card's width, so every card is whole in some segment. */
const segmentOverlap = 220;

function segmentOffsets(total: number, length: number): readonly number[] {
  if (total <= length) return [0];
  const steps = Math.ceil((total - length) / (length - segmentOverlap));
  return Array.from({ length: steps + 1 }, (_, step) => (step * (total - length)) / steps);
}

/** The size is in points. */
interface PlacedLegend extends Size {
  readonly svg: string;
  readonly isBeside: boolean;
  /** The zoom at which the diagram fits the remaining space. */
  readonly zoom: number;
}

/** Puts the legend below the diagram or beside it, whichever leaves the diagram larger. */
function placeLegend({ legend, extent }: DrawnDiagram, space: Size, isView: boolean): PlacedLegend {
  const layOut = (isBeside: boolean): PlacedLegend => {
    const drawn = drawLegend(
      legend,
      { x: 0, y: 0 },
      (isBeside ? sideLegendWidth : space.width) / legendScale,
      palettes.page,
      isBeside,
    );
    const [width, height] = [drawn.width * legendScale, drawn.height * legendScale];
    const remaining = isBeside
      ? { ...space, width: space.width - width - legendGap }
      : { ...space, height: space.height - height - legendGap };
    return { svg: drawn.svg, width, height, isBeside, zoom: zoomToFit(extent, remaining) };
  };
  const [below, beside] = [layOut(false), layOut(true)];
  // The side column would truncate a view's longer labels.
  return !isView && beside.zoom > below.zoom && beside.height <= space.height ? beside : below;
}

/** Joins the diagram and its legend in an SVG that has the canvas's coordinates. */
function compose({ body, extent }: DrawnDiagram, legend: PlacedLegend, zoom: number, title: string): PrintedDiagram {
  const scale = zoom * pointsPerPixel;
  const [legendWidth, legendHeight, gap] = [legend.width / scale, legend.height / scale, legendGap / scale];
  const width = legend.isBeside ? extent.width + gap + legendWidth : Math.max(extent.width, legendWidth);
  const height = legend.isBeside ? Math.max(extent.height, legendHeight) : extent.height + gap + legendHeight;
  const view = { x: extent.x - (legend.isBeside ? 0 : (width - extent.width) / 2), y: extent.y, width, height };
  const left = view.x + (width - legendWidth) / (legend.isBeside ? 1 : 2);
  const transform = `translate(${num(left)} ${num(view.y + height - legendHeight)}) scale(${(legendScale / scale).toFixed(4)})`;
  const svg = `${svgRoot(view, title)}\n${body}\n<g transform="${transform}">${legend.svg}</g>\n</svg>\n`;
  return { svg, width: width * scale, height: height * scale };
}
