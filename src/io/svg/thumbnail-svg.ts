import { cardColors, sketchAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import { shapeMarks } from "#src/analysis/appearance/marks/box-marks.ts";
import { type DiagramPalette, palettes } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { farTileSize } from "#src/analysis/appearance/tile-shapes.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { loadStateOf } from "#src/analysis/metrics/text/utilization-text.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { headPaths, tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { isShape, outlineOf } from "#src/core/design/style/shapes.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { indexById } from "#src/core/util/collections.ts";
import { findLogo, type Logos } from "../logos/find-logo.ts";
import { type DrawnCard, defineLogos, drawTile, xlinkNamespace } from "./draw-tile.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { num, svgRect } from "./svg-text.ts";

/** The approximate display size in pixels. Stroke widths are tuned for this size. */
const frame = { width: 270, height: 150 } as const;
const maxUnitsPerPixel = 9;

/**
 * Renders a deterministic SVG thumbnail with the canvas's far cards, which have no text. With a report, it marks
 * components above the utilization target.
 */
export function renderThumbnailSvg(
  design: Design,
  catalog: Catalog,
  theme: "light" | "dark",
  report: AnalysisReport | null = null,
  logos?: Logos,
): string {
  const rows = indexById(withReplicaLoads(report?.nodes ?? []));
  const palette = palettes[theme];
  const scene = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
  const { members } = collapsedViewOf(scene.design);
  const stateOf = ({ id }: { readonly id: string }) => {
    const row = rows.get(id);
    return row === undefined || row.capacityPerSecond === null ? "ok" : loadStateOf(row);
  };
  const containers = scene.containers.filter(({ id }) => {
    const node = scene.design.nodes.get(id);
    return node !== undefined && !isHiddenGroup(node);
  });
  const { x, y, width, height } = boundingBoxOf([...scene.nodeBoxes.values(), ...containers.map(({ box }) => box)]);
  // Canvas units per thumbnail pixel.
  const unit = Math.min(maxUnitsPerPixel, Math.max(1, width / frame.width, height / frame.height));
  const margin = 2 * unit;

  const cards = [...scene.nodeBoxes].flatMap(([id, box]) => {
    const node = scene.design.nodes.get(id);
    const kind = catalog.get(node?.kind ?? "");
    if (node === undefined || kind === undefined) return [];
    const states = (members.get(id) ?? [node]).map(stateOf);
    const state = (["over", "near"] as const).find((worst) => states.includes(worst)) ?? ("ok" as const);
    return [{ box, node, card: { ...sketchAppearance(node, kind), state }, logo: findLogo(design, logos, node, kind) }];
  });
  const defs = defineLogos(cards);
  const containerPaint = `fill="${palette.panel}" fill-opacity="0.4" stroke="${palette.containerLine}" stroke-width="${num(unit)}"`;
  const elements = [
    defs === "" ? "" : `<defs>${defs}</defs>`,
    ...containers.map(({ box }) => svgRect(box, 4 * unit, containerPaint)),
    ...[...routeScene(scene, catalog).values()].map(({ points }) => drawConnection(points, unit, palette)),
    ...cards.map((drawn) => drawFarCard(drawn.box, drawn, unit, palette)),
  ];
  const view = [x - margin, y - margin, width + 2 * margin, height + 2 * margin].map(num).join(" ");
  return `<svg xmlns="http://www.w3.org/2000/svg" ${xlinkNamespace} viewBox="${view}">${elements.join("")}</svg>\n`;
}

function drawConnection(points: readonly Position[], unit: number, { connection }: DiagramPalette): string {
  const line = `<path d="${roundedPath(points)}" fill="none" stroke="${connection}" stroke-width="${num(unit)}"/>`;
  const tip = tipOf(points);
  if (tip === null) return line;
  const transform = `translate(${num(tip.x)} ${num(tip.y)}) rotate(${num(tip.degrees)}) scale(${num(4 * unit)})`;
  return `${line}<path d="${headPaths.filled}" transform="${transform}" fill="${connection}"/>`;
}

function drawFarCard(box: Box, drawn: DrawnCard, unit: number, palette: DiagramPalette): string {
  if (isShape(drawn.node) || outlineOf(drawn.node)) return marksToSvg(shapeMarks(drawn.node, box, palette).slice(0, 1));
  const { category, state } = drawn.card;
  const { accent, tint } = cardColors(drawn.card, palette);
  const outline =
    state === "near" || state === "over"
      ? `stroke="${palette[state]}" stroke-width="${num(1.75 * unit)}"`
      : `stroke="${accent}" stroke-opacity="0.6" stroke-width="${num(0.8 * unit)}"`;
  const shade = state === "over" || category === "external" ? 0 : 0.16;
  const [tileX, tileY] = [box.x + (box.width - farTileSize) / 2, box.y + (box.height - farTileSize) / 2];
  return [
    svgRect(box, 14, `fill="${state === "over" ? palette.over : tint}"`),
    svgRect(box, 14, `fill="${accent}" fill-opacity="${shade}" ${outline}`),
    drawTile(tileX, tileY, farTileSize, drawn, palette),
  ].join("");
}
