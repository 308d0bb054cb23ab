import { icons } from "#library/icons.ts";
import { detailLevelAt } from "#src/analysis/appearance/card-layout.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import { containerAppearance, hasInnerContainer } from "#src/analysis/appearance/marks/box-marks.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import { titleLogoScale } from "#src/analysis/appearance/tile-shapes.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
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
import type { Severity } from "#src/core/results/finding.ts";
import { findLogo, type Logo, type Logos } from "../logos/find-logo.ts";
import { drawRiskIcon } from "./draw-card.ts";
import { drawBareLogo } from "./draw-tile.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, num, svgText } from "./svg-text.ts";

interface ContainerOptions {
  readonly catalog: Catalog;
  readonly isContainer: IsContainer;
  readonly zoom: number;
  readonly logos: Logos | undefined;
  /** The routes that titles avoid. */
  readonly lines: readonly (readonly Position[])[];
  readonly severityOf: (id: string) => Severity | null;
}

interface DrawnContainer {
  readonly svg: string;
  readonly depth: number;
  readonly titleBounds: Box;
  readonly logo: Logo | null;
  readonly severity: Severity | null;
}

export function drawContainers(scene: Scene, options: ContainerOptions, palette: DiagramPalette): DrawnContainer[] {
  const { catalog, isContainer, zoom, lines, severityOf } = options;
  return scene.containers.flatMap(({ id, box, depth }) => {
    const node = scene.design.nodes.get(id);
    if (node === undefined || isHiddenGroup(node)) return [];
    const isOuter = hasInnerContainer(scene.design, id, isContainer);
    const context = { box, kind: catalog.get(node.kind), isOuter, lineWidth: 1 / zoom };
    const { body, name, ink, isBold, hasIcon } = containerAppearance(node, context, palette);
    const size = fitTitleSize(box.width, name, titleSizes[detailLevelAt(zoom)]);
    const logo = context.kind ? findLogo(scene.design, options.logos, node, context.kind) : null;
    const indent = hasIcon || logo ? titleIconWidth(size) : 0;
    const title = titleTextOf(name, node.description);
    const { lines: titleLines, fontSize, lineHeight } = layoutTitle(box.width, title, size);
    const titleBounds = titleBox(box, title, size, lines);
    const { x, y } = titleBounds;
    const middle = titleLines.length > 1 ? box.y + titleBand.middle : y + size - baselineAt(0, size);
    const top = middle - (titleLines.length * lineHeight) / 2;
    const text = titleLines.map((line, index) => {
      const baseline = baselineAt(top + (index + 0.5) * lineHeight, fontSize);
      return svgText(x + indent, baseline, line, { size: fontSize, ink, isStrong: isBold });
    });
    const icon = iconStrokes(icons.get(node.kind) ?? "", ink);
    const logoSide = titleLogoScale * size;
    const severity = severityOf(id);
    const svg = [
      "<g>",
      marksToSvg([body]),
      logo ? drawBareLogo(x + size - logoSide, y + 2 + (size - logoSide) / 2, logoSide, logo, palette) : "",
      hasIcon && !logo ? `<g transform="translate(${num(x)} ${num(y + 2)}) scale(${num(size / 24)})">${icon}</g>` : "",
      ...text,
      severity === null ? "" : drawRiskIcon({ x: x + titleBounds.width + 6, y: y + 2 }, severity, palette),
      "</g>",
    ].join("");
    return { svg, depth, titleBounds, logo, severity };
  });
}
