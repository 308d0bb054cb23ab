import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { Size } from "#src/core/design/node-sizes.ts";
import { formatLimitCause, formatRateAtLoad } from "#src/core/metrics/format-verdict.ts";
import { formatOutageName } from "#src/core/what-if/format-what-if.ts";
import { writeMermaid } from "../formats/mermaid/write.ts";
import { readSvgSize } from "../image-size.ts";
import { embedFont } from "../svg/embed-font.ts";
import { colorProperties } from "../svg/palette.ts";
import { renderPrintSvg } from "../svg/print/render-print-svg.ts";
import { type DiagramMetrics, type RenderOptions, renderSvg } from "../svg/render-svg.ts";
import type { Block, Blocks, ReportDiagram } from "./document.ts";
import { formatNameList } from "./group-identical-nodes.ts";
import type { ReportContext } from "./report-context.ts";
import { themeStyle } from "./report-style.ts";

type DiagramContext = Pick<ReportContext, "design" | "catalog" | "report" | "logos">;

/** The space for the diagram on an A4 summary page, in millimeters. */
const space = { portrait: { width: 180, height: 160 }, landscape: { width: 267, height: 90 } } as const;
/** At this many millimeters per canvas unit, a full card's name is about 5.6 pt. */
const minScale = 0.151;
/** At this scale, a name is 8 pt, so the diagram doesn't need a wider page. */
const comfortableScale = 0.217;

function scaleOn(page: keyof typeof space, svg: string): number {
  const { width, height } = readSvgSize(svg);
  return Math.min(space[page].width / width, space[page].height / height);
}

function isWide(svg: string): boolean {
  const portraitScale = scaleOn("portrait", svg);
  return portraitScale < comfortableScale && scaleOn("landscape", svg) > 1.15 * portraitScale;
}

/** Returns true if the diagram's full cards are readable on the summary page. */
export function isLegible(svg: string): boolean {
  return scaleOn(isWide(svg) ? "landscape" : "portrait", svg) >= minScale;
}

/** Returns true if the summary page must be landscape, because its diagram would be a thin strip in portrait. */
export function isLandscape(summary: Blocks): boolean {
  const [diagram] = summary.flatMap((block) => (block.type === "pictures" ? block.items : []));
  return diagram !== undefined && summary.some(({ type }) => type === "figures") && isWide(toOverview(diagram).svg);
}

/** With more components than this, names are unreadable on a page even in overview mode. */
const maxOverviewNodes = 100;

/** Anchor IDs that link each component in the diagram to its table row. */
export const nodeAnchors = ({ nodes }: Design): ReadonlyMap<string, string> =>
  new Map([...nodes.keys()].map((id, index) => [id, `part-${index}`]));

function renderVariants(
  { design, catalog, logos }: Pick<ReportContext, "design" | "catalog" | "logos">,
  metrics: DiagramMetrics,
  extraOptions: Pick<RenderOptions, "withSource" | "downNodeIds" | "isExpanded">,
): Pick<ReportDiagram, "svg" | "overview"> {
  const options = { theme: "page", logos, isExpanded: true, ...extraOptions } as const;
  const svg = renderSvg(design, catalog, metrics, { ...options, anchors: nodeAnchors(design) });
  if (isLegible(svg) || design.nodes.size > maxOverviewNodes) return { svg };
  return { svg, overview: renderSvg(design, catalog, metrics, { ...options, withSource: false, isOverview: true }) };
}

/** A diagram to print at exactly this size, in points. */
export type PageDiagram = ReportDiagram & Size;

/** About 40% of a Letter or A4 page, in points. */
const summarySpace = { width: 510, height: 300 } as const;

/** Renders the diagram with a legend to fit the space, in points, with no text below 7 pt. It embeds the design file. */
export function buildPageDiagram(context: DiagramContext, space: Size = summarySpace): PageDiagram {
  const { design, catalog, report, logos } = context;
  const options = { space, logos, anchors: nodeAnchors(design), withSource: true };
  return { ...describeDiagram(context, "As designed"), ...renderPrintSvg(design, catalog, report, options) };
}

/** Renders the diagram at max throughput and under the failure that stresses it most. */
export function buildStressDiagrams(context: ReportContext, space: Size = summarySpace): readonly PageDiagram[] {
  const { design, catalog, report, whatIf, logos } = context;
  return (whatIf?.stressed ?? []).map(({ loss: failure, lost, figures: metrics }) => {
    const name = failure === null ? "At max throughput" : `Failure of ${formatOutageName(design, failure)}`;
    const saturatedNodes = metrics.nodes.filter(
      ({ id, offeredUtilization }) => offeredUtilization > 0.99 && !lost.includes(id),
    );
    const names = formatNameList(saturatedNodes.map(({ id }) => nodeName(design, id)));
    const saturated = names === "" ? "No component is saturated" : `Saturated: ${names}`;
    return {
      name,
      ...renderPrintSvg(design, catalog, metrics, {
        space,
        logos,
        anchors: nodeAnchors(design),
        withSource: false,
        downNodeIds: new Set(lost),
      }),
      flowchart: "",
      alt: `${name}. ${failure === null && report.loadLimit !== null ? `Limited by ${formatLimitCause(design, report, report.loadLimit)}` : saturated}.`,
    };
  });
}

export const toOverview = (diagram: ReportDiagram): ReportDiagram => ({
  ...diagram,
  svg: diagram.overview ?? diagram.svg,
});

/** Switches a block's diagrams to their overview versions, for the first printed page. */
export const withOverviewDiagrams = (block: Block): Block =>
  block.type === "pictures" ? { ...block, items: block.items.map(toOverview) } : block;

/** Renders the diagram at the report's load, with the design file embedded. By default, it shows every component. */
export function buildReportDiagram(context: DiagramContext, name: string, isExpanded = true): ReportDiagram {
  return {
    ...describeDiagram(context, name),
    ...renderVariants(context, context.report, { withSource: true, isExpanded }),
  };
}

function describeDiagram(context: DiagramContext, name: string): Pick<ReportDiagram, "name" | "flowchart" | "alt"> {
  const { design, catalog, report } = context;
  const flowchart = writeMermaid(design, catalog, report, { hasMetrics: true });
  const bottlenecks = report.breakingLoads
    .slice(0, 3)
    .map(({ node, load }) => `${nodeName(design, node)} at ${formatRateAtLoad(report, load)}`);
  return {
    name,
    flowchart: flowchart ?? "",
    alt: `${design.name}, ${design.nodes.size} components.${bottlenecks.length === 0 ? "" : ` Bottlenecks: ${bottlenecks.join(", ")}.`}`,
  };
}

/** Returns the diagram as a standalone SVG file with an embedded font and light and dark colors. */
export function toStandaloneSvg({ svg }: Pick<ReportDiagram, "svg">): Promise<string> {
  return embedFont(svg.replace("<defs>", `<defs><style>${themeStyle}</style>`));
}

/** Replaces CSS variables with literal light-theme colors, for renderers that don't support style sheets. */
export function toPrintSvg({ svg }: Pick<ReportDiagram, "svg">): string {
  const colors = new Map(
    colorProperties("light")
      .split(";")
      .map((property) => [property.split(":")[0], property.split(":")[1]]),
  );
  return svg.replace(/="var\((--[\w-]+)\)"/g, (_, name: string) => `="${colors.get(name)}"`);
}

/** Returns the CSS classes that fit the summary on one printed page, or undefined if it has no headline metrics. */
export function summaryClassOf(summary: Blocks): string | undefined {
  if (!summary.some(({ type }) => type === "figures")) return undefined;
  return isLandscape(summary) ? "one-page landscape" : "one-page";
}
