import { catalog } from "#library/catalog.ts";
import { machineCount, setSizeOf } from "#src/analysis/appearance/node-appearance.ts";
import { shownNodeIds } from "#src/analysis/appearance/views/view-members.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { recordName } from "#src/core/design/names.ts";
import { parseWebLink } from "#src/core/design/text/parse-link.ts";
import type { View } from "#src/core/design/views/view.ts";
import { toSingleLine } from "#src/core/util/format.ts";
import { type TreeStep, walkTree } from "#src/core/util/walk-tree.ts";
import { outgoingIds } from "../../outgoing/outgoing-ids.ts";
import { joinDetails } from "../export-labeler.ts";
import { buildSizedOutline, createUniqueNamer, type OutlineEdge, type OutlineNode } from "../export-outline.ts";
import type { ExportInput } from "../formats.ts";
import { displayOnlyTag, exportProperty, nameProperty, sketchExport, unnamedTag } from "./export-marks.ts";

const tags = new Map([
  ["service", "Service"],
  ["data", "Store"],
  ["cache", "Cache"],
  ["messaging", "Queue"],
]);

const edgeTypes = {
  solid: { tag: "synchronous", description: "Calls", style: ["style solid"] },
  dashed: { tag: "asynchronous", description: "Sends to", style: ["style dashed"] },
  double: { tag: "replication", description: "Replicates to", style: ["style solid", "thickness 5"] },
  dotted: { tag: displayOnlyTag, description: "Relates to", style: ["style dotted"] },
} as const;

/**
 * Replaces backslashes, which would escape the closing quote, and breaks up `${…}`, which Structurizr substitutes from
 * the environment.
 */
const sanitize = (text: string): string =>
  toSingleLine(text).replaceAll('"', "'").replaceAll("\\", "/").replaceAll("${", "$ {");

const block = (head: string, lines: readonly string[]): readonly string[] => [
  `${head} {`,
  ...lines.map((line) => `  ${line}`),
  "}",
];

/**
 * Writes a Structurizr workspace. Structurizr requires names to be unique among siblings, and relationships to be
 * unique by endpoints and description. Types, counts, and conditions are written as technologies, which views show.
 */
export function writeStructurizr(input: ExportInput): string {
  const { isSketch = !hasTraffic(input.design) } = input;
  const { nodes, edges } = buildSizedOutline(input);
  const uniqueName = createUniqueNamer(" ");
  const title = uniqueName(sanitize(input.design.name) || "System");
  /** Declares an element. If its name had to be numbered, a property keeps the original. */
  const declare = (keyword: string, outlineNode: OutlineNode, scope: string, rest = ""): readonly string[] => {
    const name = sanitize(outlineNode.name) || outlineNode.node.id;
    const unique = uniqueName(name, scope);
    const { node, form, type, product, size } = outlineNode;
    // People and software systems have no technology, so their type and product are tags.
    const technology = joinDetails(type, product, tags.has(form) ? size : "");
    const head = `${keyword} "${unique}" "${sanitize(node.description ?? "")}" "${sanitize(technology)}"${rest}`;
    const url = parseWebLink(node.link);
    const body = [
      ...(url === undefined ? [] : [`url "${url}"`]),
      ...(unique === name ? [] : block("properties", [`"${nameProperty}" "${name}"`])),
    ];
    return body.length === 0 ? [head] : block(head, body);
  };
  const childrenOfKey = (key: string | undefined): readonly OutlineNode[] =>
    nodes.filter(({ parent }) => parent === key);
  const deploymentLines = ({ item: outlineNode, depth, type }: TreeStep<OutlineNode>): readonly string[] => {
    const indent = "  ".repeat(depth);
    if (type === "close") return [`${indent}}`];
    if (type === "leaf" && !tags.has(outlineNode.form)) return [];
    const [first = "", ...properties] = declare("deploymentNode", outlineNode, `in ${outlineNode.parent}`);
    const head = first.replace(/ \{$/, "");
    if (type === "open") return [`${head} {`, ...properties.slice(0, -1)].map((line) => indent + line);
    const lines = block(`${head} "" ${countMachines(outlineNode, isSketch)}`, [`containerInstance ${outlineNode.key}`]);
    return lines.map((line) => indent + line);
  };
  const forms = new Map(nodes.map(({ key, form }) => [key, form]));
  const relate = ({ source, target, edge, strokeStyle, details, step }: OutlineEdge): string => {
    const { tag, description } = edgeTypes[strokeStyle];
    const name = sanitize(edge.name ?? "");
    const isDelivery = strokeStyle === "dashed" && forms.get(source) === "messaging";
    const text = name || (isDelivery ? "Delivers to" : description);
    const unique = uniqueName(`${step} ${text}`.trim(), `${source} ${target}`);
    const technology = sanitize(joinDetails(strokeStyle === "dashed" ? "async" : "", details));
    return `${source} -> ${target} "${unique}" "${technology}" "${name === "" ? `${tag},${unnamedTag}` : tag}"`;
  };
  const model = [
    ...nodes
      .filter(({ form }) => form === "person")
      .flatMap((outlineNode) => declare(`${outlineNode.key} = person`, outlineNode, "")),
    ...nodes
      .filter(({ form }) => form === "external")
      .flatMap((outlineNode) => declare(`${outlineNode.key} = softwareSystem`, outlineNode, "")),
    ...block(
      `system = softwareSystem "${title}"`,
      nodes
        .filter(({ form }) => tags.has(form))
        .flatMap((outlineNode) =>
          declare(`${outlineNode.key} = container`, outlineNode, "system", ` "${tags.get(outlineNode.form)}"`),
        ),
    ),
    ...edges.filter(({ source, target }) => forms.get(source) !== "zone" && forms.get(target) !== "zone").map(relate),
    ...block(
      'deploymentEnvironment "Production"',
      [...walkTree(childrenOfKey(undefined), ({ form, key }) => (form === "zone" ? childrenOfKey(key) : null))].flatMap(
        deploymentLines,
      ),
    ),
  ];
  const ids = outgoingIds(input.design);
  const viewLines = (view: View): readonly string[] => {
    const shown = shownNodeIds(input.design, view);
    // A key allows only these characters. Lowercase keeps it apart from the keys of the two standard views.
    const id = ids.get(view.id) ?? view.id;
    const viewKey = uniqueName(id.toLowerCase().replace(/[^\w-]/g, "-"), "views").replace(" ", "--");
    return block(`container system "${viewKey}"`, [
      `title "${sanitize(recordName(view))}"`,
      ...nodes.flatMap(({ key, node, form }) => (shown.has(node.id) && form !== "zone" ? `include ${key}` : [])),
      "autoLayout lr",
    ]);
  };
  // `include *` omits people and software systems that have no relationship with a container.
  const containerEdges = edges.filter((edge) =>
    [edge.source, edge.target].some((key) => tags.has(forms.get(key) ?? "")),
  );
  const included = new Set(containerEdges.flatMap(({ source, target }) => [source, target]));
  const outsiders = nodes
    .filter(({ key, form }) => (form === "person" || form === "external") && !included.has(key))
    .map(({ key }) => `include ${key}`);
  const shapes = Object.entries({ Person: "Person", Store: "Cylinder", Cache: "Hexagon", Queue: "Pipe" });
  const views = [
    ...block('container system "Containers"', ["include *", ...outsiders, "autoLayout lr"]),
    ...block('deployment system "Production" "Deployment"', ["include *", "autoLayout lr"]),
    ...[...input.design.views.values()].flatMap(viewLines),
    ...block("styles", [
      ...shapes.flatMap(([tag, shape]) => block(`element "${tag}"`, [`shape ${shape}`])),
      ...Object.values(edgeTypes).flatMap(({ tag, style }) => block(`relationship "${tag}"`, style)),
    ]),
  ];
  const properties = block("properties", [`"${exportProperty}" "${isSketch ? sketchExport : true}"`]);
  return `${block(`workspace "${title}"`, [...properties, ...block("model", model), ...block("views", views)]).join("\n")}\n`;
}

function countMachines({ node }: OutlineNode, isSketch: boolean): number {
  const kind = catalog.get(node.kind);
  if (kind !== undefined && isSketch) return setSizeOf(node, kind).machineCount;
  return kind === undefined ? 1 : machineCount(node, kind, Number(node.settings?.["instances"] ?? 1));
}
