import { kindDirectory } from "#library/catalog.ts";
import { palettes, swatchOf } from "#src/core/appearance/palette.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Position } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { addDetails } from "./bracketed-details.ts";
import { buildOutline, type ShapeClass } from "./export-outline.ts";
import type { ExportInput } from "./formats.ts";

export interface ExportShape {
  readonly key: string;
  /** The name, and then the type and counts in brackets. */
  readonly label: string;
  /** The type, and the reason for the component if it has one. */
  readonly description: string;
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
  const byId = keyBy(nodes, (outlineNode) => outlineNode.node.id);
  const placed = [...scene.containers.map(({ id, box }) => [id, box] as const), ...scene.nodeBoxes];
  const notes = scene.annotations.filter(({ annotation: { type } }) => type === "note" || type === "text");
  const { panel, canvas } = palettes.light;
  const shapes: readonly ExportShape[] = [
    ...placed.flatMap(([id, box]) => {
      const outlineNode = byId.get(id);
      if (outlineNode === undefined) return [];
      const { key, name, type, details, form, parent, node } = outlineNode;
      const { highlight, reason } = node;
      const defaultFill = form === "zone" ? canvas : panel;
      return [
        {
          key,
          ...addDetails(name, details, node, form === "zone" ? " " : "\n"),
          description: reason === undefined ? type : `${type}: ${reason}`,
          form,
          parent,
          box,
          fill: highlight === undefined ? defaultFill : swatchOf(highlight, palettes.light).fill,
        },
      ];
    }),
    ...notes.map(({ annotation, box }, index) => ({
      key: `a${index}`,
      label: annotation.text ?? "",
      description: "Note",
      form: "note" as const,
      parent: undefined,
      box,
      fill: swatchOf(annotation.colour ?? "grey", palettes.light).fill,
      record: annotation,
    })),
  ];
  const annotations = new Map(design.annotations);
  for (const { annotation } of notes) annotations.delete(annotation.id);
  return {
    shapes,
    arrows: edges.map(({ key, edge, source, target, strokeStyle, details }) => ({
      key,
      ...addDetails(edge.name ?? "", details, edge),
      source,
      target,
      strokeStyle,
      points: routes.get(edge.id)?.points ?? [],
    })),
    rest: {
      ...designToValue({ ...design, nodes: new Map(), edges: new Map(), annotations }),
      // Edge order determines call order, but diagram editors sort elements by z-order, so the export saves the
      // original order.
      order: [...design.nodes.keys(), ...design.edges.keys(), ...design.annotations.keys()],
    },
  };
}

export type ExportArrow = ReturnType<typeof buildExportCanvas>["arrows"][number];

/** Returns where a connection meets a shape, as fractions of the shape's width and height. */
export function anchorOf(point: Position, box: Box): readonly [x: number, y: number] {
  const fraction = (offset: number, length: number) => Number(clamp(offset / length, 0, 1).toFixed(4));
  return [fraction(point.x - box.x, box.width), fraction(point.y - box.y, box.height)];
}
