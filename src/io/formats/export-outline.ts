import { catalog } from "#library/catalog.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { createExportLabeler, type EdgeLabel, labelName, type NodeLabel } from "./export-labeler.ts";
import type { ExportInput } from "./formats.ts";

/**
 * Generic shapes for export to other diagram tools. A component's category determines its shape, so new component types
 * need no change here.
 */
export type ShapeClass = "person" | "external" | "service" | "data" | "cache" | "messaging" | "zone" | "shape";

export interface OutlineNode extends NodeLabel {
  /** The node's ID in the export. It's derived from the node's index in the design file, never from its name. */
  readonly key: string;
  readonly node: DesignNode;
  readonly name: string;
  readonly form: ShapeClass;
  /** The export ID of the enclosing zone. */
  readonly parent: string | undefined;
}

export interface OutlineEdge extends EdgeLabel {
  readonly key: string;
  readonly edge: DesignEdge;
  readonly source: string;
  readonly target: string;
}

/** Reduces a design to the nodes and edges that all export formats share. */
export function buildOutline({ design, report, isSketch = !hasTraffic(design) }: ExportInput): {
  nodes: readonly OutlineNode[];
  edges: readonly OutlineEdge[];
} {
  const keys = new Map([...design.nodes.keys()].map((id, index) => [id, `n${index}`]));
  const { labelNode, labelEdge } = createExportLabeler(design, catalog, report, isSketch);
  return {
    nodes: [...design.nodes.values()].map((node, index) => ({
      key: `n${index}`,
      node,
      name: labelName(node),
      form: shapeClassOf(node),
      parent: keys.get(node.parent ?? ""),
      ...labelNode(node),
    })),
    edges: [...design.edges.values()].map((edge, index) => ({
      key: `e${index}`,
      edge,
      source: keys.get(edge.source) ?? "",
      target: keys.get(edge.target) ?? "",
      ...labelEdge(edge),
    })),
  };
}

function shapeClassOf(node: DesignNode): ShapeClass {
  if (node.shape !== undefined) return "shape";
  const kind = catalog.get(node.kind);
  if (kind?.isContainer === true) return "zone";
  if (kind?.role === "source") return "person";
  return (["external", "data", "cache", "messaging"] as const).find((form) => form === kind?.category) ?? "service";
}

/** Returns a function that makes names unique by appending the next unused number to each duplicate. */
export function createUniqueNamer(separator: string): (text: string, scope?: string) => string {
  const taken = new Set<string>();
  return (text, scope = "") => {
    let candidate = text;
    for (let number = 2; taken.has(`${scope}\n${candidate.toLowerCase()}`); number += 1)
      candidate = `${text}${separator}${number}`;
    taken.add(`${scope}\n${candidate.toLowerCase()}`);
    return candidate;
  };
}

/** Builds the outline for a format that has instance counts. It describes a system, so it omits plain shapes. */
export function buildSizedOutline(input: ExportInput): ReturnType<typeof buildOutline> {
  const design = input.omitsAutoSizes === true ? input.design : withAutoSizes(input.design, catalog);
  return buildOutline({ ...input, design: withoutShapes(design) });
}
