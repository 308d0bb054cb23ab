import { succeed } from "#src/core/util/result.ts";
import type { Command } from "../document.ts";
import { boundingBoxOf, sceneOf } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { absolutePosition } from "../queries.ts";
import { rejectUnknownId } from "./command-result.ts";
import { resizeContainer } from "./resize-container.ts";
import { withContainerPadding } from "./update-containment.ts";

export const fitContainer: Command<{ readonly id: string; readonly kinds: KindDirectory }> = (
  design,
  { id, kinds },
) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const { nodeBoxes, containers, annotations } = sceneOf(design, (kind) => kinds.isContainer(kind));
  const isChild = (other: string) => (design.nodes.get(other) ?? design.annotations.get(other))?.parent === id;
  const boxes = [
    ...[...nodeBoxes].map(([other, box]) => ({ id: other, box })),
    ...containers,
    ...annotations.map(({ annotation, box }) => ({ id: annotation.id, box })),
  ].flatMap(({ id: other, box }) => (isChild(other) ? [box] : []));
  if (boxes.length === 0) return succeed(design);
  const { x, y, width, height } = withContainerPadding(boundingBoxOf(boxes));
  const origin = (node.parent === undefined ? null : absolutePosition(design, node.parent)) ?? { x: 0, y: 0 };
  return resizeContainer(design, {
    id,
    size: { width: Math.round(width), height: Math.round(height) },
    position: { x: Math.round(x - origin.x), y: Math.round(y - origin.y) },
  });
};
