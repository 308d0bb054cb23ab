import { icons } from "#library/icons.ts";
import { detailLevelAt } from "#src/core/appearance/card-layout.ts";
import { isHiddenGroup } from "#src/core/appearance/is-group.ts";
import { containerAppearance, hasInnerContainer } from "#src/core/appearance/marks/box-marks.ts";
import type { DiagramPalette } from "#src/core/appearance/palette.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import {
  fitTitleSize,
  titleBox,
  titleIconWidth,
  titleInset,
  titleSizes,
} from "#src/core/design/geometry/container-title.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { drawRiskIcon } from "./draw-card.ts";
import { iconStrokes } from "./icon-strokes.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { escapeXml, num, svgText } from "./svg-text.ts";

interface ContainerOptions {
  readonly catalog: Catalog;
  readonly isContainer: IsContainer;
  readonly zoom: number;
  /** The routes that titles avoid. */
  readonly lines: readonly (readonly Position[])[];
  readonly severityOf: (id: string) => Severity | null;
}

interface DrawnContainer {
  readonly svg: string;
  readonly titleBounds: Box;
  readonly severity: Severity | null;
}

export function drawContainers(scene: Scene, options: ContainerOptions, palette: DiagramPalette): DrawnContainer[] {
  const { catalog, isContainer, zoom, lines, severityOf } = options;
  return scene.containers.flatMap(({ id, box }) => {
    const node = scene.design.nodes.get(id);
    if (node === undefined || isHiddenGroup(node)) return [];
    const isOuter = hasInnerContainer(scene.design, id, isContainer);
    const context = { box, kind: catalog.get(node.kind), isOuter, lineWidth: 1 / zoom };
    const { body, name, ink, isBold, hasIcon } = containerAppearance(node, context, palette);
    const size = fitTitleSize(box.width, name, titleSizes[detailLevelAt(zoom)]);
    const indent = hasIcon ? titleIconWidth(size) : 0;
    const title = truncateToWidth(name, { size, weight: isBold ? 600 : 400 }, box.width - 2 * titleInset.x - indent);
    const titleBounds = titleBox(box, title, size, lines);
    const { x, y } = titleBounds;
    const icon = iconStrokes(icons.get(node.kind) ?? "", ink);
    const severity = severityOf(id);
    const svg = [
      name === title ? "<g>" : `<g><title>${escapeXml(name)}</title>`,
      marksToSvg([body]),
      hasIcon ? `<g transform="translate(${num(x)} ${num(y + 2)}) scale(${num(size / 24)})">${icon}</g>` : "",
      svgText(x + indent, y + size, title, { size, ink, isStrong: isBold }),
      severity === null ? "" : drawRiskIcon({ x: x + titleBounds.width + 6, y: y + 2 }, severity, palette),
      "</g>",
    ].join("");
    return { svg, titleBounds, severity };
  });
}
