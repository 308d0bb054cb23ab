import { toIdSlug } from "#src/core/design/ids.ts";
import { toSingleLine } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { outgoingIds } from "../../outgoing/outgoing-ids.ts";
import { buildSizedOutline, createUniqueNamer, type OutlineEdge, type OutlineNode } from "../export-outline.ts";
import type { ExportInput } from "../formats.ts";
import { imageOf } from "./image-of.ts";

/** Network and client-side component types, which don't run as containers. */
const nonContainerKinds = new Set(["dns", "cdn", "client-side-cache", "internet-gateway", "nat-gateway"]);

/** Escapes `$`, because Compose would substitute `$x` from the environment. */
const quote = (text: string): string => JSON.stringify(toSingleLine(text).replaceAll("$", "$$$$"));

/**
 * Writes a Docker Compose skeleton. Omits dependencies that would form a cycle, because Compose rejects them. The key
 * `x-plimsoll`, which Compose ignores, has the components and connections that services and `depends_on` can't express.
 */
export function writeCompose(input: ExportInput): string {
  const { nodes, edges } = buildSizedOutline(input);
  const outgoing = outgoingIds(input.design);
  const uniqueId = createUniqueNamer("-");
  const isRunnable = ({ form, node }: OutlineNode): boolean =>
    !["person", "external", "zone"].includes(form) && !nonContainerKinds.has(node.kind);
  const [runnable, others] = [nodes.filter(isRunnable), nodes.filter((node) => !isRunnable(node))];
  const ids = new Map(
    [...runnable, ...others].map(({ key, node }) => [
      key,
      uniqueId(toIdSlug((outgoing.get(node.id) ?? node.id).replace(/[_.:]/g, " ")).replace(/-+$/, "")),
    ]),
  );
  const services = new Map(
    runnable.map((outlineNode) => [
      outlineNode.key,
      { ...outlineNode, needs: new Set<string>(), leftOut: new Set<string>() },
    ]),
  );
  const reaches = (from: string, to: string) => {
    const reached = reachableFrom([from], (key) => services.get(key)?.needs);
    return reached.has(to);
  };
  for (const { source, target, edge, strokeStyle } of edges) {
    // A consumer depends on its broker, and a replica depends on its primary.
    const [from, to] =
      strokeStyle === "double" || services.get(source)?.form === "messaging" ? [target, source] : [source, target];
    if (edge.drawnOnly !== true && services.has(to))
      services.get(from)?.[reaches(to, from) ? "leftOut" : "needs"].add(to);
  }
  const formatId = (key: string): string => `"${ids.get(key)}"`;
  const formatIds = (keys: ReadonlySet<string>) => [...keys].map(formatId).join(", ");
  const describe = ({ name, node, parent }: OutlineNode): string[] => [
    `name: ${quote(name)}`,
    `kind: "${node.kind}"`,
    ...(node.product === undefined ? [] : [`product: ${quote(node.product)}`]),
    ...(parent === undefined ? [] : [`parent: ${formatId(parent)}`]),
  ];
  const primaries = new Map(
    edges.flatMap(({ source, target, strokeStyle }) => (strokeStyle === "double" ? [[target, source]] : [])),
  );
  const lines = [...services.values()].flatMap((service) => {
    const { key, node, needs, leftOut } = service;
    const image = imageOf(node, services.get(primaries.get(key) ?? "")?.node) ?? `example/${ids.get(key)}`;
    return [
      `  ${formatId(key)}:`,
      `    image: "${image}:latest"`,
      "    deploy:",
      `      replicas: ${node.settings?.["instances"] ?? 1}`,
      ...(needs.size === 0 ? [] : [`    depends_on: [${formatIds(needs)}]`]),
      ...(leftOut.size === 0
        ? []
        : [`    # Also depends on ${formatIds(leftOut)} (omitted to avoid a dependency cycle).`]),
      "    labels:",
      ...describe(service).map((field) => `      plimsoll.${field}`),
    ];
  });

  // On import, a listed connection replaces the dependencies between its ends, so a pair is listed whole or not at all.
  const pairOf = ({ source, target }: OutlineEdge): string => [source, target].sort().join(" ");
  const isDependency = ({ source, target, edge }: OutlineEdge): boolean =>
    services.get(source)?.needs.has(target) === true && edge.drawnOnly !== true && edge.name === undefined;
  const listedPairs = new Set(edges.filter((edge) => !isDependency(edge)).map(pairOf));
  const connections = edges
    .filter((edge) => listedPairs.has(pairOf(edge)))
    .map(({ source, target, edge }) => [
      `from: ${formatId(source)}, to: ${formatId(target)}`,
      ...(edge.name === undefined ? [] : [`label: ${quote(edge.name)}`]),
      ...(edge.drawnOnly === true ? ["displayOnly: true"] : []),
    ]);
  return [
    "# This is a skeleton. Fill in images, ports, volumes, and settings before you run it.",
    lines.length === 0 ? "services: {}" : "services:",
    ...lines,
    "# Compose ignores this section. Plimsoll reads it when you import the file.",
    "x-plimsoll:",
    `  name: ${quote(input.design.name)}`,
    ...(others.length === 0 ? [] : ["  components:"]),
    ...others.map((other) => `    ${formatId(other.key)}: { ${describe(other).join(", ")} }`),
    ...(connections.length === 0 ? [] : ["  connections:"]),
    ...connections.map((fields) => `    - { ${fields.join(", ")} }`),
    "",
  ].join("\n");
}
