import { icons } from "#library/icons.ts";
import { detailLevelAt } from "#src/analysis/appearance/card-layout.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import {
  containerAppearance,
  hasInnerContainer,
  outlinedContainerOf,
  shapeTextArea,
} from "#src/analysis/appearance/marks/box-marks.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import { providerStyleOf } from "#src/analysis/appearance/provider-style.ts";
import { titleLogoScale } from "#src/analysis/appearance/tile-shapes.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { type Box, rightOf } from "#src/core/design/geometry/box.ts";
import {
  fitTitleSize,
  layoutTitle,
  titleBand,
  titleBox,
  titleIconWidth,
  titleSizes,
  titleTextOf,
} from "#src/core/design/geometry/container-title.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { findLogo, type Logo, type Logos } from "../logos/find-logo.ts";
import { drawRiskIcon } from "./draw-card.ts";
import { drawOutlinedContainer } from "./draw-outline.ts";
import { drawBareLogo } from "./draw-tile.ts";
import { enlargeTitle, type PlacedTitle } from "./enlarge-title.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, num, svgText } from "./svg-text.ts";

interface ContainerOptions {
  readonly catalog: Catalog;
  readonly isContainer: IsContainer;
  /** The whole diagram, whose containers decide the provider of a selection too. */
  readonly design: Design;
  readonly zoom: number;
  /** Titles grow to this size if they have the space. */
  readonly legibleSize: number;
  readonly logos: Logos | undefined;
  /** The routes that titles avoid. */
  readonly lines: readonly (readonly Position[])[];
  readonly severityOf: (id: string) => Severity | null;
}

interface DrawnContainer {
  readonly id: string;
  readonly svg: string;
  readonly titleBounds: Box;
  readonly logo: Logo | null;
  readonly severity: Severity | null;
}

/** Places a title as the canvas does. */
function placeTitle(
  box: Box,
  title: string,
  size: number,
  hasIcon: boolean,
  routes: ContainerOptions["lines"],
): PlacedTitle {
  const { lines, fontSize, lineHeight } = layoutTitle(box.width, title, size);
  const bounds = titleBox(box, title, size, routes);
  const { x, y } = bounds;
  const middle = lines.length > 1 ? box.y + titleBand.middle : y + size - baselineAt(0, size);
  const top = middle - (lines.length * lineHeight) / 2;
  const logoSide = titleLogoScale * size;
  return {
    bounds,
    lines: lines.map((text, index) => ({ text, baseline: baselineAt(top + (index + 0.5) * lineHeight, fontSize) })),
    fontSize,
    textX: x + (hasIcon ? titleIconWidth(size) : 0),
    logo: { x: x + size - logoSide, y: y + 2 + (size - logoSide) / 2, width: logoSide, height: logoSide },
    glyph: { x, y: y + 2, width: size, height: size },
  };
}

function drawGlyph({ x, y, width }: Box, kind: string, ink: string): string {
  const strokes = iconStrokes(icons.get(kind) ?? "", ink);
  return `<g transform="translate(${num(x)} ${num(y)}) scale(${num(width / 24)})">${strokes}</g>`;
}

export function drawContainers(scene: Scene, options: ContainerOptions, palette: DiagramPalette): DrawnContainer[] {
  const { catalog, isContainer, design, zoom, legibleSize, lines, severityOf } = options;
  const boxes = new Map([...scene.nodeBoxes, ...scene.containers.map(({ id, box }) => [id, box] as const)]);
  return scene.containers.flatMap(({ id, box }) => {
    const node = scene.design.nodes.get(id);
    if (node === undefined || isHiddenGroup(node)) return [];
    const outlined = outlinedContainerOf(node);
    if (outlined !== undefined) {
      const kind = catalog.get(node.kind);
      const logo = kind && outlined.iconSize ? findLogo(scene.design, options.logos, node, kind) : null;
      const severity = severityOf(id);
      const risk = severity === null ? "" : drawRiskIcon({ x: rightOf(box) - 9, y: box.y - 7 }, severity, palette);
      const svg = `<g>${drawOutlinedContainer(outlined, box, logo, palette)}${risk}</g>`;
      return { id, svg, titleBounds: shapeTextArea(outlined.shape, box), logo, severity };
    }
    const isOuter = hasInnerContainer(scene.design, id, isContainer);
    // A selection's copy of a node can have lost its parent.
    const original = design.nodes.get(id) ?? node;
    const providerStyle = providerStyleOf(design, original);
    const context = { box, kind: catalog.get(node.kind), isOuter, lineWidth: 1 / zoom, providerStyle };
    const { body, name, ink, isBold, hasIcon } = containerAppearance(node, context, palette);
    const size = fitTitleSize(box.width, name, titleSizes[detailLevelAt(zoom)]);
    const logo = context.kind ? findLogo(design, options.logos, original, context.kind) : null;
    const members = childrenOf(scene.design, id).flatMap((child) => boxes.get(child.id) ?? []);
    const space = { container: box, members, routes: lines, hasIcon: hasIcon || logo !== null };
    const usual = placeTitle(box, titleTextOf(name, node.description), size, space.hasIcon, lines);
    const canGrow = legibleSize > titleSizes.small && node.description === undefined;
    const title = canGrow ? enlargeTitle(name, legibleSize, space, usual) : usual;
    const textStyle = { size: title.fontSize, ink, isStrong: isBold && !canGrow };
    const { x, y, width } = title.bounds;
    const severity = severityOf(id);
    const svg = [
      "<g>",
      marksToSvg([body]),
      logo ? drawBareLogo(title.logo.x, title.logo.y, title.logo.width, logo, palette) : "",
      hasIcon && !logo ? drawGlyph(title.glyph, node.kind, ink) : "",
      ...title.lines.map(({ text, baseline }) => svgText(title.textX, baseline, text, textStyle)),
      severity === null ? "" : drawRiskIcon({ x: x + width + 6, y: y + 2 }, severity, palette),
      "</g>",
    ].join("");
    return { id, svg, titleBounds: title.bounds, logo, severity };
  });
}
