import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatLimitCause } from "#src/core/metrics/format-verdict.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { formatRate, formatUtilization } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { formatOutageName } from "#src/core/what-if/format-what-if.ts";
import { writeMermaid } from "../formats/mermaid/write.ts";
import { readSvgSize } from "../image-size.ts";
import { embedFont } from "../svg/embed-font.ts";
import { colorProperties } from "../svg/palette.ts";
import { type DiagramMetrics, type RenderOptions, renderSvg } from "../svg/render-svg.ts";
import type { Block, ReportDiagram } from "./document.ts";
import { formatNameList } from "./group-identical-nodes.ts";
import type { ReportContext } from "./report-context.ts";
import { themeStyle } from "./report-style.ts";

/** Returns true if the diagram fits on a page with component names at 6 pt or larger. */
export function isLegible(svg: string): boolean {
  const { width, height } = readSvgSize(svg);
  return width <= 1190 && height <= 1120;
}

/** With more components than this, names are unreadable on a page even in overview mode. */
const maxOverviewNodes = 100;

/** Anchor IDs that link each component in the diagram to its table row. */
export const nodeAnchors = ({ nodes }: Design): ReadonlyMap<string, string> =>
  new Map([...nodes.keys()].map((id, index) => [id, `part-${index}`]));

function renderVariants(
  { design, catalog, showLogos = true }: Pick<ReportContext, "design" | "catalog" | "showLogos">,
  metrics: DiagramMetrics,
  extraOptions: Pick<RenderOptions, "withSource" | "downNodeIds">,
): Pick<ReportDiagram, "svg" | "overview"> {
  const options = { theme: "page", background: true, showLogos, ...extraOptions } as const;
  const svg = renderSvg(design, catalog, metrics, { ...options, anchors: nodeAnchors(design) });
  if (isLegible(svg) || design.nodes.size > maxOverviewNodes) return { svg };
  return { svg, overview: renderSvg(design, catalog, metrics, { ...options, withSource: false, isOverview: true }) };
}

/** Renders the diagram at its load limit and under the failure that stresses it most. */
export function buildStressDiagrams(context: ReportContext): readonly ReportDiagram[] {
  const { design, report, whatIf } = context;
  return (whatIf?.stressed ?? []).map(({ loss: failure, load, lost, figures: metrics }) => {
    const name =
      failure === null ? `At load limit (${formatLimit(load)})` : `Failure of ${formatOutageName(design, failure)}`;
    const saturatedNodes = metrics.nodes.filter(
      ({ id, offeredUtilization }) => offeredUtilization > 0.99 && !lost.includes(id),
    );
    const names = formatNameList(saturatedNodes.map(({ id }) => nodeName(design, id)));
    const saturated = names === "" ? "No component is saturated" : `Saturated: ${names}`;
    return {
      name,
      ...renderVariants(context, metrics, { withSource: false, downNodeIds: new Set(lost) }),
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

/** Renders the diagram at the report's load, with the design file embedded. */
export function buildReportDiagram(
  context: Pick<ReportContext, "design" | "catalog" | "report" | "showLogos">,
  name: string,
): ReportDiagram {
  const { design, catalog, report } = context;
  const nodes = new Map(withReplicaLoads(report.nodes).map((node) => [node.id, node]));
  const edges = new Map(report.edges.map((edge) => [edge.id, edge]));
  const flowchart = writeMermaid(design, catalog, {
    nodeSubtitle: ({ id }) => {
      const node = nodes.get(id);
      return node === undefined || node.capacityPerSecond === null || node.arrivalsPerSecond === 0
        ? ""
        : `${formatUtilization(node.offeredUtilization)} utilization`;
    },
    edgeLabel: ({ id, name: label = "" }) => {
      const calls = edges.get(id)?.callsPerSecond ?? 0;
      return [label, ...(calls > 0 ? [formatRate(calls)] : [])].filter((item) => item !== "").join(", ");
    },
  });
  const bottlenecks = report.breakingLoads
    .slice(0, 3)
    .map(({ node, load }) => `${nodeName(design, node)} at ${formatLimit(load)}`);
  return {
    name,
    ...renderVariants(context, report, { withSource: true }),
    flowchart: flowchart ?? "",
    alt: `${design.name}, ${design.nodes.size} components.${bottlenecks.length === 0 ? "" : ` Bottlenecks: ${bottlenecks.join(", ")}.`}`,
  };
}

/** Returns the diagram as a standalone SVG file with an embedded font and light and dark colors. */
export function toStandaloneSvg({ svg }: ReportDiagram): Promise<string> {
  return embedFont(svg.replace("<defs>", `<defs><style>${themeStyle}</style>`));
}

/** Replaces CSS variables with literal light-theme colors, for renderers that don't support style sheets. */
export function toPrintSvg({ svg }: ReportDiagram): string {
  const colors = new Map(
    colorProperties("light")
      .split(";")
      .map((property) => [property.split(":")[0], property.split(":")[1]]),
  );
  return svg.replace(/="var\((--[\w-]+)\)"/g, (_, name: string) => `="${colors.get(name)}"`);
}
