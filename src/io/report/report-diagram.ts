import type { Design } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatLimitCause, formatRateAtLoad } from "#src/core/metrics/format-verdict.ts";
import { formatOutageName } from "#src/core/what-if/format-what-if.ts";
import { writeMermaid } from "../formats/mermaid/write.ts";
import { embedFont } from "../svg/embed-font.ts";
import { colorProperties } from "../svg/palette.ts";
import { renderPrintSvg } from "../svg/print/render-print-svg.ts";
import { renderSvg } from "../svg/render-svg.ts";
import type { ReportDiagram } from "./document.ts";
import { formatNameList } from "./group-identical-nodes.ts";
import type { ReportContext } from "./report-context.ts";
import { themeStyle } from "./report-style.ts";

type DiagramContext = Pick<ReportContext, "design" | "catalog" | "report" | "logos">;

/** Anchor IDs that link each component in the diagram to its table row. */
export const nodeAnchors = ({ nodes }: Design): ReadonlyMap<string, string> =>
  new Map([...nodes.keys()].map((id, index) => [id, `part-${index}`]));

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
      ({ id, demandUtilization }) => demandUtilization > 0.99 && !lost.includes(id),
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

/** Renders the diagram at the report's load, with the design file embedded. By default, it shows every component. */
export function buildReportDiagram(context: DiagramContext, name: string, isExpanded = true): ReportDiagram {
  const { design, catalog, report, logos } = context;
  const options = { theme: "page", logos, isExpanded, withSource: true, anchors: nodeAnchors(design) } as const;
  return { ...describeDiagram(context, name), svg: renderSvg(design, catalog, report, options) };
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
