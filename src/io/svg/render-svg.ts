import { icons } from "#library/icons.ts";
import { type CardAppearance, tagOf } from "#src/core/appearance/card-appearance.ts";
import { cardScales, detailLevelAt, type NodeDetailLevel } from "#src/core/appearance/card-layout.ts";
import { edgeLayers } from "#src/core/appearance/edge-appearance.ts";
import { edgeTextOf } from "#src/core/appearance/edge-text.ts";
import type { FocusView } from "#src/core/appearance/focus-view.ts";
import { groupStep, mergedEdgeLabel, totalRate } from "#src/core/appearance/group-appearance.ts";
import { isGroup } from "#src/core/appearance/is-group.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import { type DiagramPalette, palettes, swatchOf } from "#src/core/appearance/palette.ts";
import { styledEdges } from "#src/core/appearance/styled-edges.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Annotation, Design, Position } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import {
  type CardDecorations,
  decorationBoxes,
  endBeforeCard,
  noDecorations,
} from "#src/core/design/geometry/card-decorations.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import {
  fitTitleSize,
  titleBox,
  titleIconWidth,
  titleInset,
  titleSizes,
} from "#src/core/design/geometry/container-title.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { type LabelShape, labelFont, labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { type LabelPlacement, placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { JourneyStep } from "#src/core/metrics/diagrams/journey-steps.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { openRisksOfCard } from "#src/core/risks/open-risks.ts";
import { ascending, idsOf, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { embedInSvg } from "../embedded-design.ts";
import { type AppearanceOptions, type DiagramMetrics, diagramAppearance } from "./diagram-appearance.ts";
import { drawAnnotation, fitAnnotationText } from "./draw-annotation.ts";
import { drawCard, drawRiskIcon } from "./draw-card.ts";
import { definePatterns } from "./draw-card-metrics.ts";
import { drawEdge } from "./draw-edge.ts";
import { drawEdgeLabel, drawLeaderLine } from "./draw-edge-labels.ts";
import { defineLogos } from "./draw-tile.ts";
import { drawTitleAndLegend } from "./draw-title-and-legend.ts";
import { iconStrokes } from "./icon-strokes.ts";
import type { ImageBackground } from "./image-options.ts";
import { type LegendEntry, legendEntries } from "./legend-entries.ts";
import { svgRoot } from "./svg-root.ts";
import { baselineAt, escapeXml, num, svgRect, svgText } from "./svg-text.ts";

const size = 12.5;
const height = 20;

/** Draws a journey step's number on the top edge of its card, as `step-badge.module.css` does. */
function drawStepBadge(card: Position, step: JourneyStep, palette: DiagramPalette): string {
  const isParallel = step.hiddenMs !== null;
  const [fill, ink] = isParallel ? [palette.panel, palette.brand] : [palette.brand, palette.onBrand];
  const [x, y] = [card.x + 6, card.y + 3 - height];
  const width = Math.max(height, textWidth(step.label, size, 600) + 5);
  return [
    svgRect({ x, y, width, height }, height / 2, `fill="${fill}"${isParallel ? ` stroke="${ink}"` : ""}`),
    svgText(x + width / 2, baselineAt(y + height / 2, size), step.label, {
      size,
      ink,
      isStrong: true,
      align: "middle",
    }),
  ].join("");
}

export type { DiagramMetrics };

export interface RenderOptions extends AppearanceOptions {
  readonly theme: keyof typeof palettes;
  /** Defaults to the theme's canvas color. */
  readonly background?: ImageBackground;
  /** Text above the diagram. */
  readonly title?: string;
  /** Draws only this part of the design, and names it in the title. */
  readonly focus?: FocusView | null;
  /** Adds a legend of the styles that the diagram uses. */
  readonly hasLegend?: boolean;
  /** Embeds the design file in the SVG metadata, so that the image can be reopened. */
  readonly withSource: boolean;
  /** Draws compact cards and omits connection labels and annotations, for diagrams that are scaled far down. */
  readonly isOverview?: boolean;
  /** The scale at which the diagram will be shown. Defaults to 1. */
  readonly zoom?: number;
  /** Draws every component, even those in collapsed groups. */
  readonly isExpanded?: boolean;
  /** Anchor IDs by node ID, for pages that turn nodes into links. */
  readonly anchors?: ReadonlyMap<string, string>;
}

const margin = 32;
/** In pixels. Labels and notes grow to this size in a zoomed-out diagram. */
const minFontSize = 10;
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
  const drawn = drawDiagram(design, catalog, report, options);
  const { labels, backdrop } = drawn;
  const legend = options.hasLegend === true ? drawn.legend : [];
  // A label can extend halfway into the margin. A negative size still gives the right sides.
  const labelCores = [...labels.values()].map(({ center, shape }): Box => {
    const [width, height] = [shape.width - margin, shape.height - margin];
    return { x: center.x - width / 2, y: center.y - height / 2, width, height };
  });
  const content = boundingBoxOf([drawn.bounds, ...labelCores]);
  const { svg: titleAndLegend, bounds } = drawTitleAndLegend(content, titleOf(options), legend, backdrop);
  const view = {
    x: bounds.x - margin,
    y: bounds.y - margin,
    width: Math.max(120, bounds.width + 2 * margin),
    height: Math.max(80, bounds.height + 2 * margin),
  };
  const frame = `x="${num(view.x)}" y="${num(view.y)}" width="${num(view.width)}" height="${num(view.height)}"`;
  const background = options.background === "transparent" ? "" : `<rect ${frame} fill="${backdrop.canvas}"/>`;
  const svg = joinNonEmpty([svgRoot(view, design.name), background, drawn.body, titleAndLegend, "</svg>"], "\n");
  return `${options.withSource ? embedInSvg(svg, printDesignFile(design)) : svg}\n`;
}

/** Positions are in canvas units. */
export interface DrawnDiagram {
  readonly cards: ReadonlyMap<string, Box>;
  readonly labels: ReadonlyMap<string, LabelPlacement<LabelShape>>;
  /** The SVG elements. */
  readonly body: string;
  /** The box around the cards, groups, and annotations. */
  readonly bounds: Box;
  /** The box around everything, including routes, labels, and tags. */
  readonly extent: Box;
  readonly backdrop: DiagramPalette;
  readonly legend: readonly LegendEntry[];
  readonly truncatedNotes: readonly Annotation[];
  readonly omittedLabels: readonly { readonly source: string; readonly target: string; readonly label: string }[];
}

/** Draws a diagram without a frame, with the detail that the canvas has at `zoom`. */
export function drawDiagram(
  design: Design,
  catalog: Catalog,
  report: DiagramMetrics | null,
  options: Omit<RenderOptions, "withSource" | "title" | "hasLegend">,
): DrawnDiagram {
  const { theme, background, isOverview = false, zoom = 1, hasAllNumbers = false } = options;
  const level = isOverview ? "small" : detailLevelAt(zoom);
  const textScale = Math.max(1, Math.ceil((100 * minFontSize) / labelFont.size / zoom) / 100);
  const isContainer = (kind: string): boolean => catalog.get(kind)?.isContainer === true;
  const arranged =
    options.focus?.design ?? (options.isExpanded === true ? withAllExpanded(design, isContainer) : design);
  const scene = sceneOf(isOverview ? { ...arranged, annotations: new Map() } : arranged, isContainer);
  const groups = collapsedViewOf(scene.design);
  const visibleEdges = groups.design.edges;
  const palette = palettes[theme];
  // Text and lines on a white background need the light theme's colors, even if the cards are dark.
  const backdropTheme = background === "white" ? "light" : theme;
  const backdrop = background === "white" ? { ...palettes.light, canvas: "#ffffff" } : palette;
  const kindOf = (id: string) => kindOfNode(scene.design, catalog, id);
  const appearance = diagramAppearance(design, catalog, report, groups, options);
  const { index, isSketch, fullReport, journey, rateOf } = appearance;
  const routes = routeEdges(scene.obstacles, styledEdges(scene.design, catalog));

  const severityOf = (id: string): Severity | null =>
    level === "tiny" ? null : (openRisksOfCard(fullReport?.risks, groups, id)[0]?.severity ?? null);
  const lines = [...routes.values()].map(({ points }) => points);
  const containers = scene.containers.flatMap(({ id, box }): readonly DrawnContainer[] => {
    const node = scene.design.nodes.get(id);
    if (node === undefined || isGroup(node)) return [];
    const name = node.name ?? kindOf(id)?.title ?? id;
    const titleType = { size: fitTitleSize(box.width, name, titleSizes[detailLevelAt(zoom)]) };
    const title = truncateToWidth(name, titleType, box.width - 2 * titleInset.x - titleIconWidth(titleType.size));
    const fill = `fill="${backdrop.panel}" fill-opacity="${kindOf(id)?.wash === 1 ? 0 : containerOpacity[backdropTheme]}"`;
    const titleBounds = titleBox(box, title, titleType.size, lines);
    const isDashed = kindOf(id)?.wash === 1;
    return [
      {
        box,
        kind: node.kind,
        name,
        title,
        titleSize: titleType.size,
        titleBounds,
        fill,
        isDashed,
        severity: severityOf(id),
      },
    ];
  });
  const textOptions = { hasMetrics: !isSketch, isQuiet: !hasAllNumbers, hitRatio: null, isCut: false };
  const edges = new Map(
    [...visibleEdges].map(([id, edge]) => {
      const merged = groups.merged.get(id);
      const hasWrites = journey ? journey.isWrite && journey.path.edgeIds.has(id) : "any";
      const label =
        merged === undefined
          ? edgeTextOf(design, edge, index.edges.get(id), { ...textOptions, hasWrites }).label
          : mergedEdgeLabel(merged, isSketch);
      const rate = hasAllNumbers ? totalRate(merged ?? [edge], rateOf) : null;
      const text = joinNonEmpty([rate !== null && formatRate(rate), label], ", ");
      return [id, { ...appearance.edgeStyle(edge), text }] as const;
    }),
  );
  const cards = [...scene.nodeBoxes].flatMap(([id, box]) => {
    const node = scene.design.nodes.get(id);
    const kind = kindOf(id);
    if (node === undefined || kind === undefined) return [];
    const drawn = appearance.drawnCard(node, kind);
    const ids = [id, ...idsOf(groups.members.get(id) ?? [])];
    const step = groupStep(journey?.path, ids);
    const isOnPath = ids.some((member) => journey?.path.nodeIds.has(member));
    return [
      {
        ...drawn,
        box,
        severity: severityOf(id),
        step,
        isOnPath,
        rows: appearance.rowsOf(drawn.card, ids, isOnPath, level),
      },
    ];
  });
  const decorations = new Map(
    cards.map(({ node, card, step }) => [node.id, cardDecorations(card, step !== undefined, level)]),
  );
  const decorationsOf = (id: string): CardDecorations => decorations.get(id) ?? noDecorations;
  const shapes = new Map(
    [...(isOverview ? [] : edges)].flatMap(([id, { text }]) =>
      text === "" ? [] : [[id, labelShapes(text, textScale)] as const],
    ),
  );
  const decorationBounds = cards.flatMap(({ node, box }) => decorationBoxes(box, decorationsOf(node.id)));
  const obstacles = [
    ...scene.nodeBoxes.values(),
    ...decorationBounds,
    ...containers.map(({ titleBounds }) => titleBounds),
    ...scene.annotations.flatMap(({ annotation, box }) =>
      annotation.type === "note" || annotation.type === "text" ? [box] : [],
    ),
  ];
  const labels = placeLabels(routes, shapes, obstacles, textScale === 1 ? "cover" : "leave-out");
  const nodeElements = cards.flatMap((drawn) => {
    const { box, node, card, severity, step, rows } = drawn;
    const journeyRole = journey === null ? null : drawn.isOnPath ? "on-path" : "off-path";
    const cardSvg = drawCard(box, drawn, { level, isSketch, severity, journeyRole, rows }, palette);
    const anchor = options.anchors?.get(node.id);
    const label = `${card.name} ${card.bar === null ? (tagOf(card) ?? "") : card.status?.value}`.trim();
    return [
      ...(node.highlight === undefined ? [] : [drawHighlight(box, swatchOf(node.highlight, backdrop))]),
      anchor === undefined ? cardSvg : `<a data-to="${anchor}" data-name="${escapeXml(label)}">${cardSvg}</a>`,
      step === undefined ? "" : drawStepBadge(box, step, palette),
    ];
  });

  const subjects = { level, cards, containers, edges: [...edges.values()], journeyName: journey?.name ?? null };
  const body = [
    `<defs>${definePatterns(palette)}${defineLogos(cards)}</defs>`,
    ...containers.map((container) => drawContainer(container, 1 / zoom, backdrop)),
    ...scene.annotations.map((annotation) => drawAnnotation(annotation, backdrop, textScale)),
    ...[...routes]
      .sort(ascending(([id]) => edgeLayers[edges.get(id)?.state ?? "normal"]))
      .map(([id, { points, sharedEnd, branch }]) => {
        const [style, target = ""] = [edges.get(id), visibleEdges.get(id)?.target];
        const line = endBeforeCard(points, scene.nodeBoxes.get(target), decorationsOf(target));
        return style === undefined ? "" : drawEdge(line, { ...style, sharedEnd, branch }, backdrop, 1 / zoom);
      }),
    ...[...labels.values()].map((placement) => drawLeaderLine(placement, backdrop)),
    ...nodeElements,
    ...[...edges].map(([id, { text, state }]) => {
      const placement = labels.get(id);
      return placement === undefined ? "" : drawEdgeLabel(text, placement, state === "over", palette);
    }),
  ];
  const extent = boundingBoxOf([
    scene.bounds,
    ...decorationBounds,
    ...lines.flat().map((point) => ({ ...point, width: 0, height: 0 })),
    ...[...labels.values()].map(({ center, shape: { width, height } }) => ({
      x: center.x - width / 2,
      y: center.y - height / 2,
      width,
      height,
    })),
  ]);
  return {
    body: joinNonEmpty(body, "\n"),
    bounds: scene.bounds,
    extent: { x: extent.x - 6, y: extent.y - 6, width: extent.width + 12, height: extent.height + 12 },
    backdrop,
    legend: legendEntries(subjects, palette, backdrop),
    cards: scene.nodeBoxes,
    labels,
    truncatedNotes: scene.annotations.flatMap(({ annotation, box, image }) =>
      annotation.type !== "arrow" && image === undefined && fitAnnotationText(annotation, box, textScale).isTruncated
        ? annotation
        : [],
    ),
    omittedLabels: [...visibleEdges.values()].flatMap(({ id, source, target }) =>
      shapes.has(id) && !labels.has(id) ? { source, target, label: edges.get(id)?.text ?? "" } : [],
    ),
  };
}

/** A focus always has a title, so that readers don't take the image for the whole design. */
function titleOf({ title = "", focus }: RenderOptions): string {
  return focus ? `${title}\nFocus: ${focus.subject}, ${focus.extent}` : title;
}

interface DrawnContainer {
  readonly box: Box;
  readonly name: string;
  readonly title: string;
  readonly titleSize: number;
  readonly titleBounds: Box;
  readonly kind: string;
  /** The fill attributes. */
  readonly fill: string;
  readonly isDashed: boolean;
  readonly severity: Severity | null;
}

function drawContainer(container: DrawnContainer, lineWidth: number, palette: DiagramPalette): string {
  const { box, kind, name, title, titleSize: size, titleBounds, fill, isDashed, severity } = container;
  const { x, y } = titleBounds;
  return [
    name === title ? "<g>" : `<g><title>${escapeXml(name)}</title>`,
    svgRect(
      box,
      16,
      `${fill} stroke="${palette.containerLine}" stroke-width="${num(lineWidth)}"${isDashed ? ` stroke-dasharray="${num(3 * lineWidth)}"` : ""}`,
    ),
    `<g transform="translate(${num(x)} ${num(y + 2)}) scale(${num(size / 24)})">${iconStrokes(icons.get(kind) ?? "", palette.muted)}</g>`,
    svgText(x + titleIconWidth(size), y + size, title, { size, ink: palette.muted }),
    severity === null ? "" : drawRiskIcon({ x: x + titleBounds.width + 6, y: y + 2 }, severity, palette),
    "</g>",
  ].join("");
}

function cardDecorations(card: CardAppearance, hasStep: boolean, level: NodeDetailLevel): CardDecorations {
  const sheets = card.state === "down" ? 0 : sheetCount(card.machineCount);
  return {
    sheets,
    hasStep,
    hasTag: tagOf(card) !== null,
    ...(level !== "whole" && { compactFontSize: cardScales[level].fontSize }),
  };
}

/** Draws the highlight around a node. */
function drawHighlight(
  { x, y, width, height }: Box,
  { fill, ink }: { readonly fill: string; readonly ink: string },
): string {
  return svgRect(
    { x: x - 5.5, y: y - 5.5, width: width + 11, height: height + 11 },
    15,
    `fill="${fill}" stroke="${ink}"`,
  );
}
