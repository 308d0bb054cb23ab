import { tagOf } from "#src/core/appearance/card-appearance.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { endBeforeCard, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { boundingBoxOf, type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { formatCount } from "#src/core/util/format.ts";
import { embedInSvg } from "../../embedded-design.ts";
import { type AppearanceOptions, type DiagramMetrics, diagramAppearance } from "../diagram-appearance.ts";
import { definePatterns } from "../draw-card-metrics.ts";
import { drawEdge } from "../draw-edge.ts";
import { defineLogos } from "../draw-tile.ts";
import { drawTitleAndLegend } from "../draw-title-and-legend.ts";
import { type LegendEntry, legendEntries } from "../legend-entries.ts";
import { palettes } from "../palette.ts";
import { svgRoot } from "../svg-root.ts";
import { escapeXml, svgRect, svgText } from "../svg-text.ts";
import { cellsAsDrawn, transposed, wrappedCells } from "./arrange-cells.ts";
import { drawPrintCard, nameLines, printCardHeight, printFontSize } from "./draw-print-card.ts";
import { cardWidths, fitCells, gaps, type PrintGroup, type PrintLayout } from "./fit-cells.ts";

export interface PrintOptions extends Pick<AppearanceOptions, "logos" | "downNodeIds"> {
  /** The space on the page, in points. */
  readonly space: Size;
  readonly withSource: boolean;
  /** Anchor IDs by node ID, for pages that turn nodes into links. */
  readonly anchors?: ReadonlyMap<string, string>;
}

/** An SVG in the `page` palette, and the size in points to print it at. */
export interface PrintSvg extends Size {
  readonly svg: string;
}

/** Points per canvas unit, for text of 9, 8, and 7 pt. */
const [largeScale, mediumScale, minScale] = [9 / printFontSize, 8 / printFontSize, 7 / printFontSize];
/** Leaves space for stacked cards and for connections that go around a card. */
const margin = 16;
/** A wrapped layout has at most this many columns, so that most names fit on two lines. */
const maxColumns = 5;
const palette = palettes.page;

/**
 * Renders a compact diagram with a legend for a printed page, with no text below 7 pt. It keeps the canvas layout if
 * that fits, and otherwise wraps the cards into rows. If there are too many, it uses the design's collapsed groups, and
 * then only the busiest components. The legend says what's omitted.
 */
export function renderPrintSvg(
  design: Design,
  catalog: Catalog,
  report: DiagramMetrics | null,
  options: PrintOptions,
): PrintSvg {
  const isContainer = (kind: string): boolean => catalog.get(kind)?.isContainer === true;
  const bare = { ...design, annotations: new Map() };
  const total = [...design.nodes.values()].filter(({ kind }) => !isContainer(kind)).length;
  const { width, height } = options.space;
  const columns = Math.max(1, Math.min(maxColumns, Math.floor(width / minScale / (cardWidths.min + gaps.column.min))));
  const maxCards = columns * Math.ceil(height / minScale / (printCardHeight(1) + gaps.row.min));
  const scene = sceneOf(total > maxCards ? bare : withAllExpanded(bare, isContainer), isContainer);
  const diagram = { design, catalog, report, options, scene, columns };
  // An excerpt is easier to read if it doesn't fill every cell.
  const firstCount = scene.nodeBoxes.size <= maxCards ? scene.nodeBoxes.size : Math.floor(maxCards / 2);
  for (let count = firstCount; ; count = columns * (Math.ceil(count / columns) - 1)) {
    const printed = printCards(diagram, count);
    if (printed !== null) return printed;
    if (count === 0) throw new RangeError(`A diagram doesn't fit in ${width} × ${height} pt`);
  }
}

interface Diagram {
  readonly design: Design;
  readonly catalog: Catalog;
  readonly report: DiagramMetrics | null;
  readonly options: PrintOptions;
  readonly scene: Scene;
  readonly columns: number;
}

/** Returns null if this many cards don't fit. */
function printCards(diagram: Diagram, count: number): PrintSvg | null {
  const { design, catalog, options, scene } = diagram;
  const { cards, edges, boxes, legend, omission } = contentOf(diagram, count);
  const groups = omission === null ? groupsOf(scene) : [];
  const asDrawn = omission === null ? cellsAsDrawn(boxes) : null;
  const sheets = new Map(
    cards.map(({ node, card }) => [node.id, card.state === "down" ? 0 : sheetCount(card.machineCount)]),
  );
  const linesAt = (width: number): number =>
    Math.max(1, ...cards.map(({ card }) => nameLines(card.name, width).length));
  const wholeNames = (width: number) => (linesAt(width) > 2 ? null : printCardHeight(linesAt(width)));
  const twoLines = (width: number) => printCardHeight(Math.min(2, linesAt(width)));

  function* attempts(): Generator<readonly [scale: number, maxDepth: number, (space: Size) => PrintLayout | null]> {
    for (const maxDepth of asDrawn === null ? [] : [Number.POSITIVE_INFINITY, 1, 0, -1]) {
      const shown = groups.filter(({ depth }) => depth <= maxDepth);
      for (const cells of asDrawn === null ? [] : [asDrawn, transposed(asDrawn)])
        for (const scale of [largeScale, mediumScale, minScale])
          yield [scale, maxDepth, (space) => fitCells(cells, shown, space, scale === minScale ? twoLines : wholeNames)];
    }
    const minRows = Math.max(1, Math.ceil(count / diagram.columns));
    // An extra row lets connected cards get closer to each other.
    for (const [rows, heightAt] of [
      [minRows + 1, twoLines],
      [minRows, twoLines],
      [minRows, () => printCardHeight(1)],
    ] as const)
      yield [minScale, -1, (space) => fitCells(wrappedCells(boxes, edges, diagram.columns, rows), [], space, heightAt)];
  }

  for (const [scale, maxDepth, layOut] of attempts()) {
    const hidden = groups.filter(({ depth }) => depth > maxDepth).length;
    const note = omission ?? (hidden === 0 ? null : `Not shown: ${hidden} of ${groups.length} group outlines.`);
    const entries: readonly LegendEntry[] = note === null ? legend : [...legend, { label: note, symbol: "", width: 0 }];
    const width = options.space.width / scale - 2 * margin;
    const legendAt = (box: Box) => drawTitleAndLegend({ ...box, height: box.height - margin }, "", entries, palette);
    const legendHeight = Math.max(0, legendAt({ x: 0, y: 0, width, height: 0 }).bounds.height);
    const maxHeight = options.space.height / scale - margin - (entries.length === 0 ? margin : legendHeight + 2);
    const layout = layOut({ width, height: maxHeight });
    if (layout === null) continue;

    const content = boundingBoxOf([...layout.cards.values(), ...layout.groups.values()]);
    const frame = { ...content, x: content.x - (width - content.width) / 2, width };
    const footer = entries.length === 0 ? margin : legendHeight + 2;
    const view = {
      x: frame.x - margin,
      y: frame.y - margin,
      width: width + 2 * margin,
      height: frame.height + margin + footer,
    };
    // Connections that the user rerouted have canvas coordinates.
    const routes = routeEdges(
      layout.cards,
      edges.map(({ id, source, target }) => ({ id, source, target })),
    );
    const svg = [
      svgRoot(view, design.name),
      `<defs>${definePatterns(palette)}${defineLogos(cards)}</defs>`,
      ...groups.map(({ id }) =>
        drawGroup(layout.groups.get(id), design.nodes.get(id)?.name ?? kindOfNode(design, catalog, id)?.title ?? id),
      ),
      ...edges.map((edge) => {
        const decorations = { ...noDecorations, sheets: sheets.get(edge.target) ?? 0 };
        const points = endBeforeCard(routes.get(edge.id)?.points ?? [], layout.cards.get(edge.target), decorations);
        return drawEdge(points, edge, palette);
      }),
      ...cards.map((drawn) => {
        const [box, anchor] = [layout.cards.get(drawn.node.id), options.anchors?.get(drawn.node.id)];
        const cardSvg = box === undefined ? "" : drawPrintCard(box, drawn, palette);
        const { card } = drawn;
        const label = `${card.name} ${card.bar === null ? (tagOf(card) ?? "") : card.status?.value}`.trim();
        return anchor === undefined ? cardSvg : `<a data-to="${anchor}" data-name="${escapeXml(label)}">${cardSvg}</a>`;
      }),
      legendAt(frame).svg,
      "</svg>",
    ].join("\n");
    const file = `${options.withSource ? embedInSvg(svg, printDesignFile(design)) : svg}\n`;
    return { svg: file, width: options.space.width, height: Math.min(options.space.height, view.height * scale) };
  }
  return null;
}

/** Chooses the cards and connections to show, and their legend. */
function contentOf({ design, catalog, report, options, scene }: Diagram, count: number) {
  const collapsed = collapsedViewOf(scene.design);
  const appearance = diagramAppearance(design, catalog, report, collapsed, options);
  const allEdges = [...collapsed.design.edges.values()];
  const idsIn = (id: string): readonly string[] => collapsed.members.get(id)?.map((member) => member.id) ?? [id];
  const scoreOf = (id: string): number =>
    options.downNodeIds?.has(id) === true
      ? Number.POSITIVE_INFINITY
      : Math.max(0, ...idsIn(id).map((member) => appearance.index.nodes.get(member)?.demandUtilization ?? 0));
  const total = scene.nodeBoxes.size;
  const chosen = count < total ? busiestCards([...scene.nodeBoxes.keys()], allEdges, scoreOf, count) : scene.nodeBoxes;
  const boxes = new Map([...scene.nodeBoxes].filter(([id]) => chosen.has(id)));
  const cards = [...boxes.keys()].flatMap((id) => {
    const node = scene.design.nodes.get(id);
    const kind = catalog.get(node?.kind ?? "");
    return node === undefined || kind === undefined ? [] : [appearance.drawnCard(node, kind)];
  });
  const edges = allEdges
    .filter(({ source, target }) => boxes.has(source) && boxes.has(target))
    .map((edge) => ({ ...edge, ...appearance.edgeStyle(edge) }));
  const plainCards = cards.map(({ card }) => ({ card: { ...card, shardBars: null }, severity: null }));
  const subjects = { cards: plainCards, containers: [], edges, journeyName: null };
  const [part, whole] = [boxes, scene.nodeBoxes].map((shown) =>
    formatCount([...shown.keys()].flatMap(idsIn).length, { digits: 15 }),
  );
  const omission = count < total ? `Showing ${part} of ${whole} components: the busiest and their neighbors.` : null;
  return { cards, edges, boxes, legend: legendEntries(subjects, palette, palette), omission };
}

/** Lists the containers that have cards, outermost first. */
function groupsOf({ design, containers, nodeBoxes }: Scene): readonly PrintGroup[] {
  const members = new Map(containers.map(({ id }): [string, string[]] => [id, []]));
  for (const id of nodeBoxes.keys())
    for (let parent = design.nodes.get(id)?.parent; parent !== undefined; parent = design.nodes.get(parent)?.parent)
      members.get(parent)?.push(id);
  return containers
    .map(({ id, depth }) => ({ id, depth, cardIds: members.get(id) ?? [] }))
    .filter(({ cardIds }) => cardIds.length > 0);
}

function drawGroup(box: Box | undefined, name: string): string {
  if (box === undefined) return "";
  const title = truncateToWidth(name, { size: printFontSize }, box.width - 20);
  return (
    svgRect(box, 12, `fill="none" stroke="${palette.containerLine}" stroke-width="1.5"`) +
    svgText(box.x + 10, box.y + 16, title, { size: printFontSize, ink: palette.muted })
  );
}

/** Each busy card brings along at most this many of its neighbors. */
const maxNeighbors = 3;

/** Chooses the cards with the highest scores and their closest neighbors, callers first. */
function busiestCards(
  ids: readonly string[],
  edges: readonly EdgeEnds[],
  scoreOf: (id: string) => number,
  count: number,
): ReadonlySet<string> {
  const scores = new Map(ids.map((id) => [id, scoreOf(id)]));
  const byScore = (first: string, second: string): number => (scores.get(second) ?? 0) - (scores.get(first) ?? 0) || 0;
  const chosen = new Set<string>();
  for (const id of ids.toSorted(byScore)) {
    if (chosen.size === count) break;
    const callers = edges.flatMap(({ source, target }) => (target === id ? [source] : []));
    const callees = edges.flatMap(({ source, target }) => (source === id ? [target] : []));
    const neighbors = [...callers.sort(byScore), ...callees.sort(byScore)].filter((other) => scores.has(other));
    for (const next of [id, ...neighbors.slice(0, maxNeighbors)]) if (chosen.size < count) chosen.add(next);
  }
  return chosen;
}
