import { kindDirectory } from "#library/catalog.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { colorPalettes, palettes } from "../svg/palette.ts";
import { buildOutline, type ShapeClass } from "./export-outline.ts";
import type { ExportInput } from "./formats.ts";

export interface ExportShape {
  readonly key: string;
  readonly name: string;
  readonly form: ShapeClass | "note";
  readonly parent: string | undefined;
  /** In absolute canvas coordinates. */
  readonly box: Box;
  readonly fill: string;
  /** The shape's entry in the design file. It's exported with the shape so that importing is lossless. */
  readonly record: object;
}

/**
 * Converts a design for export to diagram editors. Returns shapes in back-to-front order, routed connections, and the
 * rest of the design file.
 */
export function buildExportCanvas(input: ExportInput) {
  const scene = sceneOf(withAllExpanded(input.design, kindDirectory.isContainer), kindDirectory.isContainer);
  const { design } = scene;
  const { nodes, edges } = buildOutline({ ...input, design });
  const routes = routeEdges(scene.obstacles, [...design.edges.values()]);
  const byId = new Map(nodes.map((outlineNode) => [outlineNode.node.id, outlineNode]));
  const placed = [...scene.containers.map(({ id, box }) => [id, box] as const), ...scene.nodeBoxes];
  const notes = scene.annotations.filter(({ annotation: { type } }) => type === "note" || type === "text");
  const { panel, canvas } = palettes.light;
  const shapes: readonly ExportShape[] = [
    ...placed.flatMap(([id, box]) => {
      const outlineNode = byId.get(id);
      if (outlineNode === undefined) return [];
      const { highlight } = outlineNode.node;
      const defaultFill = outlineNode.form === "zone" ? canvas : panel;
      return [
        {
          ...outlineNode,
          box,
          record: outlineNode.node,
          fill: highlight === undefined ? defaultFill : colorPalettes.light[highlight].wash,
        },
      ];
    }),
    ...notes.map(({ annotation, box }, index) => ({
      key: `a${index}`,
      name: annotation.text ?? "",
      form: "note" as const,
      parent: undefined,
      box,
      fill: colorPalettes.light[annotation.colour ?? "grey"].wash,
      record: annotation,
    })),
  ];
  const annotations = new Map(design.annotations);
  for (const { annotation } of notes) annotations.delete(annotation.id);
  return {
    shapes,
    arrows: edges.map((arrow) => ({ ...arrow, points: routes.get(arrow.edge.id)?.points ?? [] })),
    rest: {
      ...designToValue({ ...design, nodes: new Map(), edges: new Map(), annotations }),
      // Edge order determines call order, but diagram editors sort elements by z-order, so the export saves the
      // original order.
      order: [...design.nodes.keys(), ...design.edges.keys(), ...design.annotations.keys()],
    },
  };
}
