import { cardScales, detailLevelAt, type NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { hasOwnAlert, tagAppearance, tagShapeOf } from "#src/analysis/appearance/card-status.ts";
import { edgeStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import { groupStep } from "#src/analysis/appearance/group-appearance.ts";
import { type IconLayout, labelOverhang, layoutIcon } from "#src/analysis/appearance/icon-layout.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { arrowMarks } from "#src/analysis/appearance/marks/arrow-marks.ts";
import { shapeTextArea } from "#src/analysis/appearance/marks/box-marks.ts";
import { sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import { type DiagramPalette, palettes } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { outsideEndsOf } from "#src/analysis/appearance/views/view-members.ts";
import { changeMarks, tagsOfItems } from "#src/analysis/comparison/marks/change-marks.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { JourneyStep } from "#src/analysis/metrics/steps/journey-steps.ts";
import { openRisksOfCard } from "#src/analysis/risks/open-risks.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Annotation, Design, Position } from "#src/core/design/document.ts";
import { strokeWidthAt } from "#src/core/design/geometry/arrow-heads.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { type BoxesById, expandBox } from "#src/core/design/geometry/box.ts";
import {
  type CardDecorations,
  decorationBoxes,
  noDecorations,
  outsideCountBox,
  tagBox,
} from "#src/core/design/geometry/card-decorations.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { withBadge } from "#src/core/design/geometry/container-title.ts";
import { exactTextOf } from "#src/core/design/geometry/exact-text.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";
import { labelFont } from "#src/core/design/geometry/label-shapes.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { boundingBoxOf, type SceneAnnotation, sceneOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { drawnNodeOf, isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";
import { isShape, outlineOf } from "#src/core/design/style/shapes.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { idsOf, joinNonEmpty } from "#src/core/util/collections.ts";
import { columnLevelOf, columnZoomOf, iconNameSizeOf, legibleSizeOf } from "./column-fit.ts";
import { type AppearanceOptions, type DiagramMetrics, diagramAppearance } from "./diagram-appearance.ts";
import { drawAnnotation, drawEnlargedNote } from "./draw-annotation.ts";
import { drawCard } from "./draw-card.ts";
import { definePatterns, withNumbers } from "./draw-card-metrics.ts";
import { drawContainers } from "./draw-containers.ts";
import { type DrawnEdges, drawEdges } from "./draw-edges.ts";
import { drawLinks, type ViewAnchors } from "./draw-links.ts";
import { outlineNumbersOf } from "./draw-outline.ts";
import { type DrawnCard, defineLogos } from "./draw-tile.ts";
import { drawTitleAndLegend } from "./draw-title-and-legend.ts";
import { enlargeNotes } from "./enlarge-notes.ts";
import type { ImageBackground } from "./image-options.ts";
import { layoutChanges } from "./layout-changes.ts";
import { type LegendEntry, legendEntries } from "./legend-entries.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { printedCard } from "./printed-card.ts";
import { isSmallNote, shortenNote } from "./small-notes.ts";
import { stackItems } from "./stack-items.ts";
import { backdropOf, svgRoot } from "./svg-root.ts";
import { boxAttributes, svgPill } from "./svg-text.ts";
import { drawOutsideCount, viewTitle } from "./view-labels.ts";

const size = 12.5;
const height = 20;

/** Draws a journey step's number on the top edge of its card, as `step-badge.module.css` does. */
function drawStepBadge(card: Position, step: JourneyStep, palette: DiagramPalette): string {
  const isParallel = step.hiddenMs !== null;
  const [fill, ink] = isParallel ? [palette.panel, palette.brand] : [palette.brand, palette.onBrand];
  const [x, y] = [card.x + 6, card.y + 3 - height];
  const width = Math.max(height, textWidth(step.label, size, 600) + 5);
  const paint = `fill="${fill}"${isParallel ? ` stroke="${ink}"` : ""}`;
  return svgPill({ x, y, width, height }, paint, step.label, { size, ink, isStrong: true });
}

export type { DiagramMetrics };

export interface RenderOptions extends AppearanceOptions {
  readonly theme: keyof typeof palettes;
  /** Defaults to the theme's canvas color. */
  readonly background?: ImageBackground;
  /** Text above the diagram. A view's name always follows it. */
  readonly title?: string;
  /** Draws only these items of the design, with the whole design's numbers. */
  readonly selection?: Design | null;
  /** Adds a legend of the styles that the diagram uses. */
  readonly hasLegend?: boolean;
  /** Draws compact cards and omits connection labels and annotations, for diagrams that are scaled far down. */
  readonly isOverview?: boolean;
  /** The scale at which the diagram will be shown. Defaults to 1. */
  readonly zoom?: number;
  /** How much larger than the diagram the caller draws the legend. Defaults to the scale that `renderSvg` uses. */
  readonly legendScale?: number;
  /** Replaces `zoom`: enlarges the text of a wide diagram for an 800 px column, and omits nothing. */
  readonly fitsColumn?: boolean;
  /** Set if the caller prints `smallNotes` below the diagram. Each then shows its first words at a legible size. */
  readonly hasCaptions?: boolean;
  /** Draws every component, even those in collapsed groups. */
  readonly isExpanded?: boolean;
  /** Anchor IDs by node ID, for pages that turn nodes into links. */
  readonly anchors?: ReadonlyMap<string, string>;
  readonly viewAnchors?: ViewAnchors;
}

const margin = 32;
/** In pixels. Labels and notes grow to this size in a zoomed-out diagram. */
const minFontSize = 10;

/**
 * Renders a diagram as SVG from the design, not from the DOM. The output is deterministic and has selectable text, no
 * scripts, and loads nothing. Run time grows with the number of nodes and edges (see `routeEdges`).
 */
export function renderSvg(
  design: Design,
  catalog: Catalog,
  report: DiagramMetrics | null,
  options: RenderOptions,
): string {
  const drawn = drawDiagram(design, catalog, report, options);
  const { backdrop } = drawn;
  const legend = drawn.legend.filter(({ isRequired }) => options.hasLegend || isRequired);
  const title = joinNonEmpty(
    [
      options.title,
      design.shown && !options.selection && viewTitle(design, options.isSketch ? null : report, options.answers),
    ],
    "\n",
  );
  // Lines and labels can extend into the margin. A negative size still gives the right sides.
  const content = boundingBoxOf([drawn.bounds, expandBox(drawn.extent, -margin + 4)]);
  const scale = options.fitsColumn ? drawn.textScale : 1;
  const { svg: titleAndLegend, bounds } = drawTitleAndLegend(content, title, legend, backdrop, scale);
  const padded = expandBox(bounds, margin);
  const view = { ...padded, width: Math.max(120, padded.width), height: Math.max(80, padded.height) };
  const background =
    options.background === "transparent" ? "" : `<rect ${boxAttributes(view)} fill="${backdrop.canvas}"/>`;
  const svg = joinNonEmpty(
    [svgRoot(view, design.name, drawn.hasLinks), background, drawn.body, titleAndLegend, "</svg>"],
    "\n",
  );
  return `${svg}\n`;
}

/** Positions are in canvas units. */
export interface DrawnDiagram extends Pick<DrawnEdges, "labels" | "omittedLabels"> {
  readonly cards: BoxesById;
  /** The boxes of the cards' stacks and tags. */
  readonly decorations: readonly Box[];

  /** The SVG elements. */
  readonly body: string;
  /** The box around the cards, groups, and annotations. */
  readonly bounds: Box;
  /** The box around everything, including routes, labels, and tags. */
  readonly extent: Box;
  readonly backdrop: DiagramPalette;
  /** How much larger than usual the labels are. */
  readonly textScale: number;
  readonly legend: readonly LegendEntry[];
  readonly hasLinks: boolean;
  /** With `hasCaptions`, the annotations whose text has no space to grow to a legible size. */
  readonly smallNotes: readonly Annotation[];
}

/** Draws a diagram without a frame, with the detail that the canvas has at `zoom`. */
export function drawDiagram(
  design: Design,
  catalog: Catalog,
  report: DiagramMetrics | null,
  options: Omit<RenderOptions, "title" | "hasLegend">,
): DrawnDiagram {
  const { theme, background, isOverview = false, fitsColumn = false } = options;
  const isContainer = (kind: string): boolean => catalog.get(kind)?.isContainer === true;
  const arranged = options.selection ?? (options.isExpanded === true ? withAllExpanded(design, isContainer) : design);
  const scene = sceneOf(
    isOverview ? { ...arranged, annotations: new Map() } : withLiveTables(arranged, catalog, design),
    isContainer,
  );
  const groups = collapsedViewOf(scene.design);
  const palette = palettes[theme];
  const backdrop = backdropOf(palette, background);
  const appearance = diagramAppearance(design, catalog, report, groups, options);
  const { isSketch, fullReport, journey } = appearance;
  const routes = routeScene(scene, catalog);
  const zoom = fitsColumn ? columnZoomOf(scene.bounds, isSketch) : (options.zoom ?? 1);
  const level = isOverview ? "small" : detailLevelAt(fitsColumn ? 1 : zoom);
  const textScale = Math.max(1, Math.ceil((100 * minFontSize) / labelFont.size / zoom) / 100);

  const severityOf = (id: string): Severity | null =>
    level === "tiny" ? null : (openRisksOfCard(fullReport?.risks, groups, id)[0]?.severity ?? null);
  const lines = [...routes.values()].map(({ points }) => points);
  const legibleSize = fitsColumn ? legibleSizeOf(scene.bounds) : 0;
  const containers = drawContainers(
    scene,
    { logos: options.logos, catalog, isContainer, design, zoom, legibleSize, lines, severityOf },
    backdrop,
  );
  const edges = Array.from(groups.design.edges.values(), (edge) => appearance.drawnEdge(edge, textScale, !isOverview));
  const annotationBoxes = scene.annotations.map(({ annotation, box }) => [annotation.id, box] as const);
  const printOptions = { level, isSketch, minFontSize: minFontSize / zoom };
  const nameSize = iconNameSizeOf(scene, level, fitsColumn);
  const cards = [...scene.nodeBoxes, ...annotationBoxes].flatMap(([id, box]) => {
    const node = drawnNodeOf(scene.design, id);
    const kind = node && catalog.get(node.kind);
    if (node === undefined || kind === undefined) return [];
    const drawn = appearance.drawnCard(node, kind);
    const ids = [id, ...idsOf(groups.members.get(id) ?? [])];
    const step = edgeStepNumbers(design, catalog).size > 0 ? undefined : groupStep(journey?.path, ids);
    const isOnPath = ids.some((member) => journey?.path.nodeIds.has(member));
    const card = options.hasCaptions ? printedCard(drawn, box, printOptions) : drawn.card;
    const icon = iconBoxOf(node) && layoutIcon(node, card, { level, isSketch: isSketch || isShape(node), nameSize });
    return [
      {
        ...drawn,
        card,
        icon,
        box,
        level: fitsColumn && isSketch && !icon ? columnLevelOf(drawn, box, zoom) : level,
        severity: hasOwnAlert(drawn.card) ? null : severityOf(id),
        step,
        isOnPath,
        rows: appearance.rowsOf(drawn.card, level),
      },
    ];
  });
  const decorations = new Map(cards.map((drawn) => [drawn.node.id, cardDecorations(drawn)]));
  const decorationsOf = (id: string): CardDecorations => decorations.get(id) ?? noDecorations;
  const outsideCounts = cards.flatMap(({ node, box }) => {
    const count = outsideEndsOf(scene.design).get(node.id)?.length;
    return count ? { ...outsideCountBox(box, textScale), count } : [];
  });
  const decorationBounds = [
    ...cards.flatMap(({ node, box }) => decorationBoxes(box, decorationsOf(node.id))),
    ...outsideCounts,
  ];
  const enlarged = enlargeNotes(scene, lines, fitsColumn ? textScale : 1);
  const shapeTexts = [
    ...cards.flatMap(({ node, box }) =>
      outlineOf(node) ? shapeTextArea(node, box, scene.backdrops.get(node.id)?.textSide) : [],
    ),
    ...cards.flatMap((drawn) => outlineNumbersOf(drawn)?.box ?? []),
    ...scene.annotations.flatMap(({ annotation, box }) =>
      annotation.type === "arrow" || isShapeAnnotation(annotation) ? [] : (exactTextOf(annotation, box)?.area ?? []),
    ),
  ];
  const changeOptions = { isContainer, isExpanded: options.isExpanded === true, isSelection: !!options.selection };
  const changed = options.changes && layoutChanges(design, scene, options.changes, changeOptions);
  const ghostBoxes = changed?.removed.items.flatMap(({ isCard, box }) => (isCard ? box : [])) ?? [];
  const changeTags = changed ? tagsOfItems({ ...changed, groups, decorationsOf, level }) : [];
  const obstacles = [
    ...ghostBoxes,
    ...changeTags.map(({ box }) => box),
    ...shapeTexts,
    ...enlarged.values(),
    ...cards.flatMap(({ node, box, rows }) => (scene.backdrops.has(node.id) ? [] : withNumbers(box, rows, level))),
    ...decorationBounds,
    ...containers.map(({ titleBounds }) => withBadge(titleBounds)),
    ...scene.annotations.flatMap(({ annotation, box }) =>
      annotation.type === "note" || (annotation.type === "text" && !isShapeAnnotation(annotation)) ? [box] : [],
    ),
  ];
  const inColumn = isSketch || options.hasAllNumbers ? "shrink" : "move";
  const edgeContext = {
    routes,
    cards: scene.nodeBoxes,
    containers: scene.containers,
    decorationsOf,
    obstacles,
    palette: backdrop,
    zoom,
    textScale,
    ifNoSpace: fitsColumn ? inColumn : "omit",
  } as const;
  const { below, above, labels, boxes: edgeBoxes, omittedLabels } = drawEdges(edges, edgeContext);
  const tagObstacles = changed ? [...obstacles, ...[...labels.values()].flatMap(labelBoxes)] : [];
  const marked = changed
    ? changeMarks({ ...changed, groups, routes, obstacles: tagObstacles, decorationsOf, level }, backdrop)
    : { below: [], above: [], boxes: [] };
  const drawNode = (drawn: (typeof cards)[number]): string => {
    const { box, node, severity, step, rows } = drawn;
    const journeyRole = journey === null ? null : drawn.isOnPath ? "on-path" : "off-path";
    const cardOptions = { level: drawn.level, isSketch, keepsIcon: fitsColumn, severity, journeyRole, rows } as const;
    const textSide = scene.backdrops.get(node.id)?.textSide;
    const decoration = decorationsOf(node.id);
    const tag = decoration.tag && tagBox(box, decoration.tag, decoration);
    const cardSvg = drawCard(box, drawn, { ...cardOptions, textSide, tag, icon: drawn.icon }, palette);
    const anchor = isShape(node) ? undefined : options.anchors?.get(node.id);
    return [
      anchor === undefined ? cardSvg : `<a data-to="${anchor}">${cardSvg}</a>`,
      step === undefined ? "" : drawStepBadge(box, step, palette),
    ].join("");
  };
  const { legendScale = fitsColumn ? textScale : 1 } = options;
  const subjects = {
    level,
    cards: cards.filter(({ node }) => !isShape(node)),
    containers,
    edges: edges.filter(({ edge }) => routes.has(edge.id)),
    widthKey: appearance.widthKey.map(({ rate, width }) => ({
      rate,
      width: strokeWidthAt(width, 1 / zoom) / legendScale,
    })),
    hasOutsideCounts: outsideCounts.length > 0,
    journeyName: journey?.name ?? null,
  };
  const smallNotes = scene.annotations.filter((item) => options.hasCaptions && isSmallNote(item, textScale));
  const drawItem = (item: SceneAnnotation): string => {
    const grown = enlarged.get(item.annotation.id);
    if (grown !== undefined) return drawEnlargedNote(item, grown, backdrop);
    if (smallNotes.includes(item)) return drawAnnotation(shortenNote(item, textScale), backdrop, textScale);
    return item.points === undefined
      ? drawAnnotation(item, backdrop, textScale)
      : marksToSvg(arrowMarks(item.annotation, item.points, backdrop, 1 / zoom));
  };
  const stack = stackItems(
    scene,
    new Map([
      ...scene.annotations.map((item) => [item.annotation.id, drawItem(item)] as const),
      ...cards.map((drawn) => [drawn.node.id, drawNode(drawn)] as const),
      ...containers.map(({ id, svg }) => [id, svg] as const),
    ]),
  );
  const links = drawLinks(scene, textScale, options.viewAnchors, palette);
  const body = [
    `<defs>${definePatterns(palette)}${defineLogos([...cards, ...containers])}</defs>`,
    ...stack.belowLines,
    marksToSvg(marked.below),
    ...below,
    ...stack.components,
    ...outsideCounts.map((box) => drawOutsideCount(box, box.count, palette)),
    ...above,
    ...stack.notes,
    marksToSvg(marked.above),
    ...links.map(({ svg }) => svg),
  ];
  const extent = boundingBoxOf([
    scene.bounds,
    ...decorationBounds,
    ...edgeBoxes,
    ...enlarged.values(),
    ...shapeTexts,
    ...containers.map(({ titleBounds }) => titleBounds),
    ...marked.boxes,
    ...links.map(({ box }) => box),
  ]);
  return {
    body: joinNonEmpty(body, "\n"),
    bounds: scene.bounds,
    extent: expandBox(extent, 6),
    backdrop,
    textScale,
    legend: legendEntries(subjects, palette, backdrop),
    hasLinks: links.length > 0,
    cards: scene.nodeBoxes,
    decorations: decorationBounds,
    labels,
    smallNotes: smallNotes.map(({ annotation }) => annotation),
    omittedLabels,
  };
}

interface PlacedCard extends DrawnCard {
  readonly box: Box;
  readonly level: NodeDetailLevel;
  readonly icon: IconLayout | undefined;
  readonly step: JourneyStep | undefined;
}

function cardDecorations({ card, node, group, box, level, icon, step }: PlacedCard): CardDecorations {
  const hasSheets = card.state !== "down" && !icon && !outlineOf(node) && (group !== undefined || !card.isAnalyzed);
  const drop = icon && labelOverhang(icon, box.height);
  const tag = tagAppearance(card);
  return {
    sheets: hasSheets ? sheetCount(card.machineCount) : 0,
    hasStep: step !== undefined,
    label: icon?.visible,
    tag: tag === null ? undefined : tagShapeOf(tag, level, node.parent !== undefined && !outlineOf(node), drop),
    ...(level !== "whole" && { compactFontSize: cardScales[level].fontSize }),
  };
}
