import type { CSSProperties, ReactNode } from "react";
import { createPortal } from "react-dom";
import type { Box } from "#src/core/design/geometry/box.ts";
import { useLayer } from "./react-flow-viewport.ts";

// These replace React Flow's portals, which each search the whole diagram's DOM for their layer on every pan.

interface PortalProps {
  readonly children: ReactNode;
}

/** Renders children in canvas coordinates, so that they move with the viewport. */
export function CanvasPortal({ children }: PortalProps) {
  const layer = useLayer(".react-flow__viewport-portal");
  return layer === null ? null : createPortal(children, layer);
}

/** Renders children in the edge label layer, in canvas coordinates. */
export function EdgeLabelPortal({ children }: PortalProps) {
  const layer = useLayer(".react-flow__edgelabel-renderer");
  return layer === null ? null : createPortal(children, layer);
}

export function boxStyle({ x, y, width, height }: Box): CSSProperties {
  return { transform: `translate(${x}px, ${y}px)`, width, height };
}
