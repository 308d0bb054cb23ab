import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Annotation, Design, DesignNode } from "../document.ts";
import { exactStyleOf } from "./exact-style.ts";

export function isShapeAnnotation({ type, shape }: Annotation): boolean {
  return type === "text" && shape !== undefined;
}

/**
 * Returns a node that looks like an annotation's shape, so that the same code draws both. It's in no design. Returns
 * undefined if the annotation has no shape.
 */
export function shapeNodeOf(annotation: Annotation | undefined): DesignNode | undefined {
  return annotation !== undefined && isShapeAnnotation(annotation) ? toShapeNode(annotation) : undefined;
}

/** Returns the node that has an ID, or the stand-in for the annotation's shape that has it. */
export function drawnNodeOf({ nodes, annotations }: Design, id: string): DesignNode | undefined {
  return nodes.get(id) ?? shapeNodeOf(annotations.get(id));
}

const toShapeNode = memoize((annotation: Annotation): DesignNode => {
  const { id, text = "", shape, icon, image, nameSide, size, colour: highlight, textSize, align, dash } = annotation;
  const [name = "", ...otherLines] = text.split("\n");
  const description = nonEmpty(otherLines.join("\n"));
  const cardStyle = (icon ?? image) === undefined ? undefined : ("icon" as const);
  const style = definedFields({ shape, icon, image, nameSide, size, cardStyle, highlight, textSize, align, dash });
  return { id, kind: "undecided", name, ...definedFields({ description }), ...style, ...exactStyleOf(annotation) };
});
