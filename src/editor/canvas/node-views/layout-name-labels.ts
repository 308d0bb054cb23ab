import type { Box } from "#src/core/design/geometry/box.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";

export interface NameLabelRequest {
  readonly id: string;
  readonly name: string;
  /** The label goes in a container's top-left corner or below a node. */
  readonly anchor: "container" | "card";
  /** If true, the label is shown even if it overlaps others. Set for a selected or hovered node. */
  readonly isRequired: boolean;
}

export interface NameLabel extends NameLabelRequest {
  readonly box: Box;
}

/** Label padding and line height, as multiples of the font size. */
const namePadding = 0.35;
const lineHeight = 1.3;
/** Maximum number of labels. More would be unreadable. */
const maxLabels = 80;

/**
 * Positions name labels in priority order, for a font size in canvas units. Omits a label that overlaps an earlier one
 * or is wider than its container.
 */
export function layoutNameLabels(
  requests: readonly NameLabelRequest[],
  boxes: ReadonlyMap<string, Box>,
  fontSize: number,
): readonly NameLabel[] {
  const labels: NameLabel[] = [];
  for (const name of requests) {
    const nodeBox = boxes.get(name.id);
    if (nodeBox === undefined || labels.length === maxLabels) continue;
    const width = textWidth(name.name, fontSize, 600) + 2 * namePadding * fontSize;
    const height = lineHeight * fontSize;
    const box =
      name.anchor === "container"
        ? { x: nodeBox.x, y: nodeBox.y, width, height }
        : { x: nodeBox.x + (nodeBox.width - width) / 2, y: nodeBox.y + nodeBox.height, width, height };
    const isFree = labels.every(({ box: other }) => !overlaps(box, other));
    const fitsContainer = name.anchor === "card" || width <= nodeBox.width;
    if (name.isRequired || (isFree && fitsContainer)) labels.push({ ...name, box });
  }
  return labels;
}
