import { catalog } from "#library/catalog.ts";
import { type TreeStep, walkTree } from "#src/core/util/walk-tree.ts";
import { buildSizedOutline, createUniqueNamer, type OutlineNode, toSingleLine } from "../export-outline.ts";
import type { ExportInput } from "../formats.ts";
import { defaultDescriptions, displayOnlyTag, exportProperty, nameProperty } from "./export-marks.ts";

const tags = new Map([
  ["service", "Service"],
  ["data", "Store"],
  ["cache", "Cache"],
  ["messaging", "Queue"],
]);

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
 * unique by endpoints and description.
 */
export function writeStructurizr(input: ExportInput): string {
  const { nodes, edges } = buildSizedOutline(input);
  const uniqueName = createUniqueNamer(" ");
  const title = uniqueName(sanitize(input.design.name) || "System");
  /** Declares an element. If its name had to be numbered, a property keeps the original. */
  const declare = (keyword: string, outlineNode: OutlineNode, scope: string, rest = ""): readonly string[] => {
    const name = sanitize(outlineNode.name) || outlineNode.node.id;
    const unique = uniqueName(name, scope);
    const head = `${keyword} "${unique}" "${sanitize(outlineNode.node.reason ?? "")}" ${kindOf(outlineNode)}${rest}`;
    return unique === name ? [head] : block(head, block("properties", [`"${nameProperty}" "${name}"`]));
  };
  const kindOf = ({ node }: OutlineNode) => `"${catalog.get(node.kind)?.title}"`;
  const childrenOfKey = (key: string | undefined): readonly OutlineNode[] =>
    nodes.filter(({ parent }) => parent === key);
  const deploymentLines = ({ item: outlineNode, depth, type }: TreeStep<OutlineNode>): readonly string[] => {
    const indent = "  ".repeat(depth);
    if (type === "close") return [`${indent}}`];
    if (type === "leaf" && !tags.has(outlineNode.form)) return [];
    const [first = "", ...properties] = declare("deploymentNode", outlineNode, `in ${outlineNode.parent}`);
    const head = first.replace(/ \{$/, "");
    if (type === "open") return [`${head} {`, ...properties.slice(0, -1)].map((line) => indent + line);
    const lines = block(`${head} "" ${outlineNode.node.settings?.["instances"] ?? 1}`, [
      `containerInstance ${outlineNode.key}`,
    ]);
    return lines.map((line) => indent + line);
  };
  const ends = new Set(nodes.filter(({ form }) => form !== "zone").map(({ key }) => key));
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
    ...edges
      .filter(({ source, target }) => ends.has(source) && ends.has(target))
      .map(({ source, target, edge, mode }) => {
        const description = sanitize(edge.name ?? "") || defaultDescriptions[mode === "replication" ? mode : "call"];
        const edgeTags = edge.drawnOnly === true ? `${mode},${displayOnlyTag}` : mode;
        return `${source} -> ${target} "${uniqueName(description, `${source} ${target}`)}" "" "${edgeTags}"`;
      }),
    ...block(
      'deploymentEnvironment "Production"',
      [...walkTree(childrenOfKey(undefined), ({ form, key }) => (form === "zone" ? childrenOfKey(key) : null))].flatMap(
        deploymentLines,
      ),
    ),
  ];
  const shapes = Object.entries({ Person: "Person", Store: "Cylinder", Cache: "Hexagon", Queue: "Pipe" });
  const views = [
    ...['container system "Containers"', 'deployment system "Production" "Deployment"'].flatMap((view) =>
      block(view, ["include *", "autoLayout lr"]),
    ),
    ...block("styles", [
      ...shapes.flatMap(([tag, shape]) => block(`element "${tag}"`, [`shape ${shape}`])),
      ...block('relationship "synchronous"', ["style solid"]),
    ]),
  ];
  const properties = block("properties", [`"${exportProperty}" "true"`]);
  return `${block(`workspace "${title}"`, [...properties, ...block("model", model), ...block("views", views)]).join("\n")}\n`;
}
