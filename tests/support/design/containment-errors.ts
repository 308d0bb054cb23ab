import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import { titleIconWidth, titleInset, titleSizes } from "#src/core/design/geometry/container-title.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";

/** A member must start below the container's title. */
const titleHeight = titleInset.y + titleSizes.whole + 5;

/** Lists the overlaps, members outside their container, strangers inside one, and titles that don't fit. */
export function findContainmentErrors(design: Design): readonly string[] {
  const { nodeBoxes, containers } = sceneOf(design, kindDirectory.isContainer);
  const boxes = [...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)];
  const errors: string[] = [];
  for (const { id, box } of containers) {
    const titleWidth = titleIconWidth(titleSizes.whole) + textWidth(design.nodes.get(id)?.name ?? "", titleSizes.whole);
    if (titleWidth > box.width - 2 * titleInset.x) errors.push(`the title of ${id} doesn't fit`);
  }
  for (const [id, box] of boxes) {
    const ancestors = ancestorsOf(design, id);
    for (const [otherId, other] of boxes) {
      if (ancestors.includes(otherId)) {
        if (!isInside(box, other)) errors.push(`${id} is outside ${otherId}`);
      } else if (id < otherId && overlaps(box, other) && !ancestorsOf(design, otherId).includes(id))
        errors.push(`${id} overlaps ${otherId}`);
    }
  }
  return errors;
}

function isInside(member: Box, { x, y, width, height }: Box): boolean {
  const isAcross = member.x >= x && member.x + member.width <= x + width;
  return isAcross && member.y >= y + titleHeight && member.y + member.height <= y + height;
}
