import { colorProperties } from "#src/analysis/appearance/palette.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { ComparedLoads } from "#src/analysis/comparison/option-comparison.ts";
import { limitSubject } from "#src/analysis/metrics/equal-components.ts";
import { limitsOf } from "#src/analysis/metrics/headline-metrics.ts";
import { firstToSaturate } from "#src/analysis/metrics/limit-rows.ts";
import { formatLimitCause, formatRateAtLoad } from "#src/analysis/metrics/text/format-verdict.ts";
import { formatOutageName } from "#src/analysis/what-if/format-what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { isOverloadedNow } from "#src/core/results/loads-report.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { embedInSvg } from "../embedded-design.ts";
import { writeMermaid } from "../formats/mermaid/write.ts";
import { withoutLinks, withoutUnresolvedLinks } from "../svg/draw-links.ts";
import { embedFont } from "../svg/embed-font.ts";
import { proposalImage } from "../svg/proposal-image.ts";
import { renderSvg } from "../svg/render-svg.ts";
import { viewTitle } from "../svg/view-labels.ts";
import { type Blocks, heading, type ReportDiagram } from "./document.ts";
import { formatNameList } from "./group-identical-nodes.ts";
import { textArea } from "./page-layout.ts";
import { DiagramPrinter, mainDiagramAnchor, type PrintedDiagram, viewAnchorsOf } from "./print-diagram.ts";
import type { ReportContext } from "./report-context.ts";
import { themeStyle } from "./report-style.ts";

type DiagramContext = Pick<ReportContext, "design" | "catalog" | "report" | "logos" | "hasAllNumbers">;

/** Anchor IDs that link each component in the diagram to its table row. */
export const nodeAnchors = ({ nodes }: Design): ReadonlyMap<string, string> =>
  new Map([...nodes.keys()].map((id, index) => [id, `part-${index}`]));

/** Renders the diagram within this height in points, or else on a page of its own. It embeds `designFile`. */
export function buildPageDiagram(context: ReportContext, height: number): ReportDiagram {
  const { designFile } = context;
  const printer = pagePrinterOf(context);
  const printed =
    printer.inline(height) ??
    printer.onPage("The diagram is reduced to fit one page. The full report also shows it in enlarged segments.");
  return {
    ...describeDiagram(context, "Diagram"),
    ...printed,
    anchor: mainDiagramAnchor,
    svg: designFile === undefined ? printed.svg : embedInSvg(printed.svg, designFile),
  };
}

/** Page one tries two layouts, which can share their drawings. */
const pagePrinterOf = memoize((context: ReportContext): DiagramPrinter => {
  const options = { anchors: nodeAnchors(context.design), changes: marksOf(context) };
  return new DiagramPrinter(context, context.report, options);
});

function marksOf({ design, stored = design, proposal, catalog }: ReportContext): MarkedChanges | undefined {
  return proposalImage(stored, proposal?.id ?? null, catalog).changes;
}

/** Two diagrams share a page if they stay legible. */
function printAtLegibleSize(printer: DiagramPrinter): PrintedDiagram {
  return printer.inline(textArea.height / 2 - 30) ?? printer.inline(textArea.height - 60) ?? printer.onPage();
}

export type SketchContext = Pick<ReportContext, "design" | "stored" | "catalog" | "logos">;

/**
 * Draws a proposal with its changes marked, or the current design if `proposalId` is null. Returns null if
 * there's nothing to draw or mark.
 */
export function buildProposalDiagram(
  context: SketchContext,
  proposalId: string | null,
  loads: ComparedLoads,
): ReportDiagram | null {
  const { catalog, stored = context.design } = context;
  const { design, changes, caption: name = "Current design" } = proposalImage(stored, proposalId, catalog);
  if (changes?.markers.size === 0 || design.nodes.size === 0) return null;
  return {
    ...printAtLegibleSize(
      new DiagramPrinter({ ...context, design }, loads, { changes, ...(loads === null && { isSketch: true }) }),
    ),
    name,
    alt: changes === undefined ? name : `${name}. The diagram marks its changes.`,
    flowchart: writeMermaid(design, catalog, null) ?? "",
  };
}

/** Renders each view that has content with a title, in the text column or else on a page of its own. */
export function buildViewSections(context: ReportContext): Blocks {
  const changes = marksOf(context);
  return [...context.design.views.values()].flatMap((view): Blocks => {
    const design = diagramOf(context.design, view);
    if (canvasItemCount(visibleSubset(design)) === 0) return [];
    const { report, answers } = context;
    const name = `View: ${viewTitle(design, report, answers)}`;
    const printed = printAtLegibleSize(new DiagramPrinter({ ...context, design }, report, { answers, changes }));
    const anchor = viewAnchorsOf(context.design).get(view.id);
    const image = { ...describeDiagram({ ...context, design }, name), ...printed, alt: name, anchor };
    return [...(printed.page ? [] : [heading(2, name)]), { type: "pictures", items: [image] }];
  });
}

/** Returns no segments if the diagram is legible on one page. */
export function buildDiagramSegments(context: DiagramContext): readonly ReportDiagram[] {
  return new DiagramPrinter(context, context.report, {})
    .segments()
    .map((segment) => ({ ...segment, alt: "An enlarged segment of the diagram.", flowchart: "" }));
}

/** Renders the diagram at max throughput and under the failure that stresses it most. */
export function buildStressDiagrams(context: ReportContext, height: number): readonly ReportDiagram[] {
  const { design, report, whatIf } = context;
  return (whatIf?.stressed ?? []).map(({ loss: failure, lost, figures: metrics }) => {
    const printer = new DiagramPrinter(context, metrics, { anchors: nodeAnchors(design), downNodeIds: new Set(lost) });
    const name = failure === null ? "At max throughput" : `Failure of ${formatOutageName(design, failure)}`;
    const overloadedNodes = metrics.nodes.filter(isOverloadedNow);
    const names = formatNameList(overloadedNodes.map(({ id }) => nodeName(design, id)));
    const overloaded = names === "" ? "No component is overloaded" : `Overloaded: ${names}`;
    const { loadLimit } = limitsOf(report);
    return {
      name,
      ...(printer.inline(height) ?? printer.onPage()),
      flowchart: "",
      alt: `${name}. ${failure === null && loadLimit !== null ? `Limited by ${formatLimitCause(design, report, loadLimit)}` : overloaded}.`,
    };
  });
}

/** Renders the diagram at the report's load. By default, it shows every component. */
export function buildReportDiagram(
  context: DiagramContext,
  name: string,
  isExpanded = true,
  changes?: MarkedChanges,
): ReportDiagram {
  const { design, catalog, report, logos, hasAllNumbers } = context;
  const options = { theme: "page", logos, isExpanded, anchors: nodeAnchors(design) } as const;
  return {
    ...describeDiagram(context, name),
    svg: renderSvg(design, catalog, report, { ...options, changes, hasAllNumbers }),
  };
}

function describeDiagram(context: DiagramContext, name: string): Pick<ReportDiagram, "name" | "flowchart" | "alt"> {
  const { design, catalog, report } = context;
  const flowchart = writeMermaid(design, catalog, report, { hasMetrics: true });
  const bottlenecks = firstToSaturate(design, report, 3).map(
    ({ node, load }) => `${limitSubject(design, report, node).name} at ${formatRateAtLoad(report, load)}`,
  );
  return {
    name,
    flowchart: flowchart ?? "",
    alt: `${design.name}, ${withoutShapes(visibleSubset(design)).nodes.size} components.${bottlenecks.length === 0 ? "" : ` Bottlenecks: ${bottlenecks.join(", ")}.`}`,
  };
}

/** Returns the diagram as a standalone SVG file with an embedded font and light and dark colors. */
export function toStandaloneSvg({ svg }: Pick<ReportDiagram, "svg">): Promise<string> {
  return embedFont(withoutUnresolvedLinks(svg).replace("<defs>", `<defs><style>${themeStyle}</style>`));
}

/** Replaces CSS variables with literal light-theme colors, for renderers that don't support style sheets. */
export function toPrintSvg({ svg }: Pick<ReportDiagram, "svg">): string {
  const colors = new Map(
    colorProperties("light")
      .split(";")
      .map((property) => [property.split(":")[0], property.split(":")[1]]),
  );
  const light = withoutLinks(svg).replace(/="var\(--in-light, (#\w+)\)[^"]*"/g, '="$1"');
  return light.replace(/="var\((--[\w-]+)\)"/g, (_, name: string) => `="${colors.get(name)}"`);
}
