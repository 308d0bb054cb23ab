import { catalog } from "#library/catalog.ts";
import type { NodeDetailLevel } from "#src/analysis/appearance/card-layout.ts";
import { tagShapeOf } from "#src/analysis/appearance/card-status.ts";
import { indexReports } from "#src/analysis/appearance/edge-appearance.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { machineCount, sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { annotationPadding } from "#src/core/design/geometry/annotation-text.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import { type CardDecorations, decorationBoxes, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { titleBox, titleSizes, withBadge } from "#src/core/design/geometry/container-title.ts";
import { labelScaleAt, labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { textFonts } from "#src/core/design/geometry/layout-text.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { JourneyFlowReport } from "#src/core/results/journey-flow-report.ts";
import { sizeAt } from "#src/editor/canvas/detail-levels.ts";
import { findBestFitArea, withCardOverhang } from "#src/editor/canvas/fit-area.ts";
import { trunkOf } from "./route-faults.ts";

/** A visible element, with the ID of its component or connection. */
interface LayoutElement {
  readonly type: "node" | "stack" | "step" | "tag" | "title" | "label" | "note" | "frame title";
  readonly id: string;
  readonly box: Box;
}

/** Half the width of the thickest line. */
const halfLineWidth = 2.5;

/**
 * Returns the layout errors of a diagram as the canvas renders it at a zoom of 44% or more: lines through elements,
 * overlapping elements or lines, and labels that are missing, shortened, or cover an arrowhead. Also returns the line
 * crossings. Pass the selected journey, with its flow, to include its step badges and labels.
 */
export function findLayoutErrors(design: Design, report: AnalysisReport, zoom: number, journey?: JourneyReport) {
  const scene = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
  const size = sizeAt(zoom);
  if (size === "far") throw new Error(`At a zoom of ${zoom}, cards have no text to check.`);
  // A compact card has the same font size as a container title.
  const fontSize = titleSizes[size];
  const plain = size === "whole" ? noDecorations : { ...noDecorations, compactFontSize: fontSize };
  const routes = routeScene(scene, catalog);
  const lines = new Map([...routes].map(([id, { points }]) => [id, points]));
  const elements: LayoutElement[] = [
    ...[...scene.obstacles].map(
      ([id, box]): LayoutElement => ({ type: scene.nodeBoxes.has(id) ? "node" : "note", id, box }),
    ),
    ...scene.containers.map(({ id, box }): LayoutElement => {
      const title = titleBox(box, design.nodes.get(id)?.name ?? id, fontSize, lines.values());
      return { type: "title", id, box: withBadge(title) };
    }),
    ...scene.annotations.flatMap(({ annotation: { id, type, text = "" }, box }): LayoutElement[] =>
      type === "frame" ? [{ type: "frame title", id, box: frameTitleBox(box, text) }] : [],
    ),
    ...[...scene.nodeBoxes].flatMap(([id, box]) => decorationsOf(design, report, journey?.flow, id, box, plain, size)),
  ];
  const shapes = shapesOfLabels(design, report, journey, labelScaleAt(Math.ceil(50 / zoom) / 50));
  const obstacles = elements.filter(({ type }) => type !== "frame title").map(({ box }) => box);
  const placements = placeLabels(routes, shapes, obstacles, "leave-out");
  const errors = [...shapes.keys()].filter((id) => !placements.has(id)).map((id) => `label ${id} doesn't fit`);
  for (const [id, { center, shape, anchor }] of placements) {
    if (anchor !== undefined) errors.push(`label ${id} doesn't fit`);
    const { width, height } = shape;
    const box = { x: center.x - width / 2, y: center.y - height / 2, width, height };
    elements.push({ type: "label", id, box });
    if (shape.lines.at(-1)?.endsWith("…")) errors.push(`label ${id} is truncated`);
    if (shape.isAbbreviated === true) errors.push(`label ${id} is abbreviated`);
    if (overlaps(box, arrowheadBox(lines.get(id) ?? []))) errors.push(`label ${id} covers its arrowhead`);
  }
  for (const [one, other] of pairsOf(elements))
    if (one.id !== other.id && overlaps(one.box, other.box))
      errors.push(`${other.type} ${other.id} overlaps ${one.type} ${one.id}`);
  const segments = [...lines].flatMap(([id, points]) =>
    points.slice(1).map((to, index) => ({ id, ...segmentOf(points[index] ?? to, to) })),
  );
  for (const line of segments) {
    const { source, target } = design.edges.get(line.id) ?? {};
    for (const { type, id, box } of elements) {
      // A line has to pass the stack and tags of the cards that it connects.
      const isOwn = id === line.id || (type !== "node" && (id === source || id === target));
      if (!isOwn && overlaps(line.box, box)) errors.push(`line ${line.id} crosses ${type} ${id}`);
    }
  }
  for (const { annotation, line } of scene.annotations) {
    if (annotation.type !== "note" || line === undefined) continue;
    const leader = segmentOf(...line).box;
    if (line[0].x !== line[1].x && line[0].y !== line[1].y) errors.push(`note ${annotation.id} isn't beside its card`);
    for (const { id, box } of [...elements, ...segments])
      if (id !== annotation.id && id !== annotation.pinnedTo && overlaps(leader, box))
        errors.push(`the leader line of ${annotation.id} crosses ${id}`);
  }
  const crossings: string[] = [];
  for (const [one, other] of pairsOf(segments)) {
    if (trunkOf(one.id, routes) === trunkOf(other.id, routes)) continue;
    if (one.isHorizontal === other.isHorizontal && overlaps(extendSegment(one), other.box))
      errors.push(`lines ${one.id} and ${other.id} look like one line`);
    else if (overlaps(one.box, other.box)) crossings.push(`${one.id} × ${other.id}`);
  }
  return { errors, crossings };
}

/** The canvas between the palette, the journey bar, the analysis pane, and the bottom bar in a 1280 × 720 window. */
const smallLaptopArea = { width: 798, height: 558 };

/** Returns the zoom at which a design opens in a 1280 × 720 window. */
export function smallLaptopZoom(design: Design): number {
  const { bounds } = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
  return findBestFitArea(smallLaptopArea, [], withCardOverhang(bounds), 1).zoom;
}

/** Returns the stack, step badge, and tag of a card. The bottleneck is the first to get a tag as the load rises. */
function decorationsOf(
  design: Design,
  report: AnalysisReport,
  flow: JourneyFlowReport | undefined,
  id: string,
  card: Box,
  plain: CardDecorations,
  level: NodeDetailLevel,
): readonly LayoutElement[] {
  const node = design.nodes.get(id);
  const kind = catalog.get(node?.kind ?? "");
  const instances = indexReports(report).nodes.get(id)?.instances;
  const tag = tagShapeOf({ text: "First limit, at 1.8×", tone: "limit" }, level, node?.parent !== undefined);
  const decorations = [
    ["stack", { sheets: node && kind ? sheetCount(machineCount(node, kind, instances)) : 0 }],
    ["step", { hasStep: flow !== undefined && journeySteps(flow).stepByNode.has(id) }],
    ["tag", { tag: id === bottleneckOf(report) ? tag : undefined }],
  ] as const;
  return decorations.flatMap(([type, decoration]) =>
    decorationBoxes(card, { ...plain, ...decoration }).map((box) => ({ type, id, box })),
  );
}

function frameTitleBox({ x, y }: Box, text: string): Box {
  const { left, top } = annotationPadding.frame;
  return { x: x + left, y: y + top, width: textWidth(text, textFonts.small.size), height: textFonts.small.lineHeight };
}

function shapesOfLabels(design: Design, report: AnalysisReport, journey: JourneyReport | undefined, scale: number) {
  const { edges } = indexReports(report);
  const flow = journey?.flow;
  const isWrite = design.journeys.get(journey?.id ?? "")?.operation === "write";
  return new Map(
    [...design.edges.values()].flatMap((edge) => {
      const hasWrites = flow !== undefined && isWrite && journeySteps(flow).edgeIds.has(edge.id);
      const options = { hasMetrics: true, isQuiet: false, hitRatio: null, isCut: false, hasWrites } as const;
      const { label } = edgeTextOf(design, edge, edges.get(edge.id), options);
      return label === "" ? [] : [[edge.id, labelShapes(label, scale)] as const];
    }),
  );
}

function segmentOf(from: Position, to: Position): { readonly box: Box; readonly isHorizontal: boolean } {
  const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
  const isHorizontal = from.y === to.y;
  const box = isHorizontal
    ? { x, y: y - halfLineWidth, width: Math.abs(to.x - from.x), height: 2 * halfLineWidth }
    : { x: x - halfLineWidth, y, width: 2 * halfLineWidth, height: Math.abs(to.y - from.y) };
  return { box, isHorizontal };
}

/** Lengthens a line segment for overlap checks, because two segments with a small gap look like one line. */
function extendSegment({ box, isHorizontal }: ReturnType<typeof segmentOf>): Box {
  const gap = 12;
  return isHorizontal
    ? { ...box, x: box.x - gap, width: box.width + 2 * gap }
    : { ...box, y: box.y - gap, height: box.height + 2 * gap };
}

function arrowheadBox(points: readonly Position[]): Box {
  const [from = { x: 0, y: 0 }, tip = from] = points.slice(-2);
  return segmentOf({ x: tip.x + 10 * Math.sign(from.x - tip.x), y: tip.y + 10 * Math.sign(from.y - tip.y) }, tip).box;
}

function pairsOf<Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] {
  return items.flatMap((one, index) => items.slice(index + 1).map((other) => [one, other] as const));
}
