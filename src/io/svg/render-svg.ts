import { icons } from "#library/icons.ts";
import { hasTraffic } from "#src/core/compile/has-traffic.ts";
import type { Catalog } from "#src/core/compile/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import {
  type CardDecorations,
  decorationBoxes,
  endBeforeCard,
  noDecorations,
} from "#src/core/design/geometry/card-decorations.ts";
import { titleBox, titleIconWidth, titleInset, titleSizes } from "#src/core/design/geometry/container-title.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelShape, labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { openRisksOf } from "#src/core/findings/open-risks.ts";
import {
  type CardAppearance,
  cardAppearance,
  downAppearance,
  sketchAppearance,
  tagOf,
} from "#src/core/metrics/appearance/card-appearance.ts";
import { designFactsOf, reportFactsOf } from "#src/core/metrics/appearance/card-facts.ts";
import {
  type EdgeAppearance,
  edgeAppearance,
  indexReports,
  plainEdgeAppearance,
} from "#src/core/metrics/appearance/edge-appearance.ts";
import { isGroup } from "#src/core/metrics/appearance/is-group.ts";
import { sheetCount } from "#src/core/metrics/appearance/node-appearance.ts";
import { bottleneckOf } from "#src/core/metrics/headline-metrics.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { embedInSvg } from "../embedded-design.ts";
import { logoOf } from "../logos/logo-of.ts";
import { drawAnnotation } from "./draw-annotation.ts";
import { drawCard } from "./draw-card.ts";
import { definePatterns } from "./draw-card-metrics.ts";
import { drawEdge, drawEdgeLabel } from "./draw-edge.ts";
import { drawHighlight } from "./draw-highlight.ts";
import { type DrawnCard, defineLogos, xlinkNamespace } from "./draw-tile.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { colorPalettes, type DiagramPalette, palettes } from "./palette.ts";
import { escapeXml, num, svgRect, svgText } from "./svg-text.ts";

export interface RenderOptions {
  readonly theme: keyof typeof palettes;
  /** If false, the background is transparent. */
  readonly background: boolean;
  /** Hides metrics. Defaults to true if the design has no traffic. */
  readonly isSketch?: boolean;
  /** Defaults to true. If false, components show their type's glyph instead of a product logo. */
  readonly showLogos?: boolean;
  /** Embeds the design file in the SVG metadata, so that the image can be reopened. */
  readonly withSource: boolean;
  /** Draws compact cards and omits connection labels, for diagrams that are scaled far down. */
  readonly isOverview?: boolean;
  /** The IDs of components that are down. */
  readonly downNodeIds?: ReadonlySet<string>;
  /** Anchor IDs by node ID, for pages that turn nodes into links. */
  readonly anchors?: ReadonlyMap<string, string>;
}

/** Only a full report adds the bottleneck, risks, and shards. */
export type DiagramMetrics = AnalysisReport | Pick<AnalysisReport, "nodes" | "edges">;

const margin = 32;
/** Fallback fonts that are no wider than Inter are listed first. */
const font = "Inter, 'Inter Variable', Arial, 'Liberation Sans', Helvetica, sans-serif";
const titleType = { size: titleSizes.whole } as const;
const containerOpacity = { light: 0.55, dark: 0.2, page: 0.35 } as const;

/**
 * Renders a diagram as SVG from the design, not from the DOM. The output is deterministic and has selectable text, no
 * scripts, and no external references. Run time grows with the number of nodes and edges (see `routeEdges`).
 */
export function renderSvg(
  design: Design,
  catalog: Catalog,
  report: DiagramMetrics | null,
  options: RenderOptions,
): string {
  const scene = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
  const palette = palettes[options.theme];
  const kindOf = (id: string) => catalog.get(scene.design.nodes.get(id)?.kind ?? "");
  const index = indexReports(report);
  const isSketch = options.isSketch ?? !hasTraffic(design);
  const routes = routeEdges(scene.obstacles, [...design.edges.values()]);
  const view = {
    x: scene.bounds.x - margin,
    y: scene.bounds.y - margin,
    width: Math.max(120, scene.bounds.width + 2 * margin),
    height: Math.max(80, scene.bounds.height + 2 * margin),
  };

  const lines = [...routes.values()].map(({ points }) => points);
  const containers = scene.containers.flatMap(({ id, box }): readonly DrawnContainer[] => {
    const node = scene.design.nodes.get(id);
    if (node === undefined || isGroup(node)) return [];
    const name = node.name ?? kindOf(id)?.title ?? id;
    const title = truncateToWidth(name, titleType, box.width - 2 * titleInset.x - titleIconWidth(titleType.size));
    const fill = `fill="${palette.panel}" fill-opacity="${kindOf(id)?.wash === 1 ? 0 : containerOpacity[options.theme]}"`;
    const titleBounds = titleBox(box, title, titleType.size, lines);
    return [{ box, kind: node.kind, name, title, titleBounds, fill, isDashed: kindOf(id)?.wash === 1 }];
  });
  const edgeStyles = new Map<string, EdgeAppearance>();
  for (const edge of design.edges.values()) {
    const style = edgeAppearance(scene.design, edge, kindOf, index.edges.get(edge.id), index.nodes.get(edge.target));
    const shown = isSketch ? plainEdgeAppearance(edge, style) : style;
    edgeStyles.set(edge.id, options.downNodeIds?.has(edge.target) === true ? { ...shown, state: "down" } : shown);
  }
  const fullReport = !isSketch && report !== null && "risks" in report ? report : null;
  const cards = [...scene.nodeBoxes].flatMap(([id, box]): readonly (DrawnCard & { readonly box: Box })[] => {
    const node = scene.design.nodes.get(id);
    const kind = kindOf(id);
    if (node === undefined || kind === undefined) return [];
    const card = isSketch
      ? sketchAppearance(node, kind)
      : cardAppearance(node, kind, {
          facts: designFactsOf(design, catalog, id),
          metrics: index.nodes.get(id),
          reportFacts: fullReport === null ? undefined : reportFactsOf(fullReport, id),
          isBottleneck: fullReport !== null && bottleneckOf(fullReport) === id,
        });
    const logo = options.showLogos === false ? null : logoOf(node, kind);
    return [{ box, node, logo, card: options.downNodeIds?.has(id) === true ? downAppearance(card) : card }];
  });
  const level = options.isOverview === true ? "small" : "whole";
  const decorations = new Map(cards.map(({ node, card }) => [node.id, cardDecorations(card, level)]));
  const decorationsOf = (id: string): CardDecorations => decorations.get(id) ?? noDecorations;
  const labels = placeLabels(new Map([...routes].map(([id, { points }]) => [id, points])), labelsOf(edgeStyles), [
    ...scene.nodeBoxes.values(),
    ...cards.flatMap(({ node, box }) => decorationBoxes(box, decorationsOf(node.id))),
    ...containers.map(({ titleBounds }) => titleBounds),
    ...scene.annotations.flatMap(({ annotation, box }) =>
      annotation.type === "note" || annotation.type === "text" ? [box] : [],
    ),
  ]);
  const nodeElements = cards.flatMap((drawn) => {
    const { box, node, card } = drawn;
    const severity = openRisksOf(fullReport?.risks, node.id)[0]?.severity ?? null;
    const cardSvg = drawCard(box, drawn, { level, isSketch, severity }, palette);
    const anchor = options.anchors?.get(node.id);
    const label = `${card.name} ${card.bar === null ? (tagOf(card) ?? "") : card.status?.value}`.trim();
    return [
      ...(node.highlight === undefined ? [] : [drawHighlight(box, colorPalettes[options.theme][node.highlight])]),
      anchor === undefined ? cardSvg : `<a data-to="${anchor}" data-name="${escapeXml(label)}">${cardSvg}</a>`,
    ];
  });

  const frame = `x="${num(view.x)}" y="${num(view.y)}" width="${num(view.width)}" height="${num(view.height)}"`;
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" ${xlinkNamespace} width="${num(view.width)}" height="${num(view.height)}" viewBox="${num(view.x)} ${num(view.y)} ${num(view.width)} ${num(view.height)}" font-family="${font}" text-rendering="geometricPrecision" role="img">`,
    `<title>${escapeXml(design.name)}</title>`,
    `<defs>${definePatterns(palette)}${defineLogos(cards)}</defs>`,
    options.background ? `<rect ${frame} fill="${palette.canvas}"/>` : "",
    ...containers.map((container) => drawContainer(container, palette)),
    ...scene.annotations.map((annotation) => drawAnnotation(annotation, palette, colorPalettes[options.theme])),
    ...[...routes].map(([id, { points }]) => {
      const [style, target = ""] = [edgeStyles.get(id), design.edges.get(id)?.target];
      const line = endBeforeCard(points, scene.nodeBoxes.get(target), decorationsOf(target));
      return style === undefined ? "" : drawEdge(line, style, palette);
    }),
    ...nodeElements,
    ...[...(options.isOverview ? [] : labels)].map(([id, place]) =>
      drawEdgeLabel(edgeStyles.get(id)?.label ?? "", place, palette),
    ),
    "</svg>",
  ]
    .filter((element) => element !== "")
    .join("\n");
  return `${options.withSource ? embedInSvg(svg, printDesignFile(design)) : svg}\n`;
}

interface DrawnContainer {
  readonly box: Box;
  readonly name: string;
  readonly title: string;
  readonly titleBounds: Box;
  readonly kind: string;
  /** The fill attributes. */
  readonly fill: string;
  readonly isDashed: boolean;
}

function drawContainer(container: DrawnContainer, palette: DiagramPalette): string {
  const { box, kind, name, title, titleBounds, fill, isDashed } = container;
  const { x, y } = titleBounds;
  const { size } = titleType;
  return [
    name === title ? "<g>" : `<g><title>${escapeXml(name)}</title>`,
    svgRect(box, 16, `${fill} stroke="${palette.containerLine}"${isDashed ? ' stroke-dasharray="3 3"' : ""}`),
    `<g transform="translate(${num(x)} ${num(y + 2)}) scale(${num(size / 24)})">${iconStrokes(icons.get(kind) ?? "", palette.muted)}</g>`,
    svgText(x + titleIconWidth(size), y + size, title, { size, ink: palette.muted }),
    "</g>",
  ].join("");
}

function cardDecorations(card: CardAppearance, level: "small" | "whole"): CardDecorations {
  const sheets = card.state === "down" ? 0 : sheetCount(card.machineCount);
  return { sheets, hasStep: false, hasTag: tagOf(card) !== null, ...(level === "small" && { compactFontSize: 22 }) };
}

function labelsOf(edgeStyles: ReadonlyMap<string, EdgeAppearance>): ReadonlyMap<string, readonly LabelShape[]> {
  return new Map(
    [...edgeStyles].flatMap(([id, { label }]) => (label === "" ? [] : [[id, labelShapes(label)] as const])),
  );
}
