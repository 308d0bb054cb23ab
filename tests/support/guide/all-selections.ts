import { guidePages } from "#src/features/guide/model/contents.ts";
import type { Selection } from "#src/features/guide/model/selection/selection.ts";

export const allSelections: readonly Selection[] = guidePages.flatMap(({ blocks }) =>
  blocks.flatMap((block) => (block.type === "choice" ? [block.selection] : [])),
);
