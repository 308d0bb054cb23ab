import { indexReports } from "#src/analysis/appearance/edge-appearance.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { describeUtilization } from "#src/analysis/metrics/text/utilization-text.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { childrenOf, kindOfNode } from "#src/core/design/queries.ts";
import type { Shape } from "#src/core/design/style/style.ts";
import { parseWebLink } from "#src/core/design/text/parse-link.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { NodeHeadline } from "#src/core/results/headline-report.ts";
import { appendTo, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { walkTree } from "#src/core/util/walk-tree.ts";
import { wordJoiner } from "../chart/label.ts";
import { createExportLabeler, joinDetails, labelName } from "../export-labeler.ts";
import { classOfKind, exportComment, sketchComment } from "./export-marks.ts";

/** By default, Mermaid rejects flowcharts that exceed these limits. */
const maxEdges = 500;
const maxChars = 50_000;

const links = { solid: "-->", dashed: "-.->", double: "==>", dotted: "-.-o" } as const;
const plainShapes: Readonly<Record<Shape, readonly [string, string]>> = {
  rectangle: ["[", "]"],
  ellipse: ["((", "))"],
  diamond: ["{", "}"],
  cylinder: ["[(", ")]"],
  cloud: ["([", "])"],
  hexagon: ["{{", "}}"],
  parallelogram: ["[/", "/]"],
  triangle: ["[/", "\\]"],
  document: ["[", "]"],
  person: ["(", ")"],
};

interface FlowchartOptions {
  /** Adds each component's utilization and each connection's rate. */
  readonly hasMetrics?: boolean;
  /** See `ExportInput`. */
  readonly isSketch?: boolean | undefined;
}

/**
 * Exports a design as a Mermaid flowchart, with zones as subgraphs, and types, counts, and conditions in brackets.
 * Returns null if the chart exceeds Mermaid's size limits.
 */
export function writeMermaid(
  design: Design,
  catalog: Catalog,
  report: AnalysisReport | null,
  { hasMetrics = false, isSketch = !hasTraffic(design) }: FlowchartOptions = {},
): string | null {
  const visible = visibleSubset(design);
  if (visible.edges.size > maxEdges) return null;
  const index = indexReports(report);
  const { labelNode, labelEdge } = createExportLabeler(design, catalog, report, isSketch);
  const ids = new Map([...design.nodes.keys()].map((id, position) => [id, `n${position}`]));
  const kindOf = (id: string): ComponentKind | undefined => kindOfNode(design, catalog, id);
  const lines = ["flowchart LR", `  ${exportComment}`];
  if (isSketch) lines.push(`  ${sketchComment}`);
  const idsByKind = new Map<string, string[]>();
  const roots = [...visible.nodes.values()].filter(({ parent }) => parent === undefined);
  const childrenIfGroup = ({ id }: DesignNode): readonly DesignNode[] | null =>
    kindOf(id)?.isContainer === true ? childrenOf(visible, id) : null;
  for (const { item: node, depth, type } of walkTree(roots, childrenIfGroup)) {
    const indent = "  ".repeat(depth + 1);
    const [id = "", kind, name] = [ids.get(node.id), kindOf(node.id), labelName(node)];
    if (type !== "close") appendTo(idsByKind, node.shape ?? node.kind, id);
    if (type !== "leaf") {
      lines.push(
        type === "open" ? `${indent}subgraph ${id} [${formatLabel(name, [], node.description)}]` : `${indent}end`,
      );
      continue;
    }
    const details = [labelNode(node).details, hasMetrics ? formatLoad(design, index.nodes.get(node.id)) : ""];
    const [open, close] = node.shape === undefined ? shapeOf(kind) : plainShapes[node.shape];
    lines.push(`${indent}${id}${open}${formatLabel(name, details, node.description)}${close}`);
  }
  for (const edge of visible.edges.values()) {
    const { strokeStyle, details: conditions, step } = labelEdge(edge);
    const name = joinNonEmpty([step, edge.name], " ");
    const calls = hasMetrics ? (index.edges.get(edge.id)?.demandPerSecond ?? 0) : 0;
    const details = [conditions, calls > 0 ? formatRate(calls) : ""];
    const text = name + details.join("") === "" ? "" : `|${formatLabel(name, details)}|`;
    lines.push(`  ${ids.get(edge.source)} ${links[strokeStyle]}${text} ${ids.get(edge.target)}`);
  }
  for (const { id, link } of visible.nodes.values()) {
    const url = parseWebLink(link);
    if (url !== undefined) lines.push(`  click ${ids.get(id)} href "${url}" _blank`);
  }
  for (const [kind, members] of idsByKind) lines.push(`  class ${members.join(",")} ${classOfKind(kind)}`);
  const text = `${lines.join("\n")}\n`;
  return text.length > maxChars ? null : text;
}

/** Wraps a flowchart in the code fence that GitHub and GitLab render. Labels can't close it: backticks are escaped. */
export const toFencedBlock = (flowchart: string): string => `\`\`\`mermaid\n${flowchart}\`\`\`\n`;

function shapeOf(kind: ComponentKind | undefined): readonly [open: string, close: string] {
  if (kind?.role === "source") return ["([", "])"];
  if (kind?.role === "router" || kind?.category === "traffic") return ["[/", "\\]"];
  if (kind?.category === "external") return ["(", ")"];
  if (kind?.category === "data") return ["[(", ")]"];
  if (kind?.category === "cache") return ["{{", "}}"];
  return kind?.category === "messaging" ? ["[[", "]]"] : ["[", "]"];
}

function formatLoad(design: Design, node: NodeHeadline | undefined): string {
  if (node === undefined || node.capacityPerSecond === null || node.demandPerSecond === 0) return "";
  return describeUtilization(design, node);
}

/** Mermaid 13 prints every tag but `<br>` as text, so brackets set the details apart. */
function formatLabel(name: string, details: readonly string[], description = ""): string {
  const detailText = escapeLabel(joinDetails(...details));
  const text = [name, ...description.split("\n")].map(escapeLabel);
  const label = joinNonEmpty([...text, detailText && `[${detailText}]`], "<br>");
  // Mermaid takes a colon after these words for CSS, and then drops the last semicolon.
  const guarded = label.replace(/(?<=(?:style|classDef).*):/g, "#58;");
  return `"${guarded || " "}"`;
}

/**
 * Escapes special characters with Mermaid's entity codes. "%%" would start a directive, and "[" the details. Mermaid
 * finds formulas ("$$") and icons ("fa:fa-user") after it decodes entities, so an invisible character splits those.
 */
function escapeLabel(text: string): string {
  return text
    .replace(/\p{Cc}+/gu, " ")
    .trim()
    .replace(/[&"<>#;\\`*]|%(?=%)|^\[/g, (char) => `#${char.charCodeAt(0)};`)
    .replace(/\$(?=\$)|:(?=fa-)/g, `$&${wordJoiner}`);
}
