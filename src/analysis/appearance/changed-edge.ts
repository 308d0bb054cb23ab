import type { DesignEdge } from "#src/core/design/document.ts";

export const changeColors = { new: "green", changed: "orange", gone: "grey" } as const;

/** Gives a new or changed connection the color of its mark. */
export function withChangeColor(edge: DesignEdge, changeType: keyof typeof changeColors | undefined): DesignEdge {
  if (changeType === undefined) return edge;
  const { strokeColor: _stroke, textColor: _text, ...uncolored } = edge;
  return { ...uncolored, color: changeColors[changeType] };
}
