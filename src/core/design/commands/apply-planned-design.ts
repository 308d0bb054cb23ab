import { succeed } from "#src/core/util/result.ts";
import { applyChange, diffDesigns } from "../change.ts";
import type { Command, Design } from "../document.ts";

/**
 * Applies the difference between `base` and `planned`. Images and anything else that the plan didn't change stay as they
 * are now. The components, connections, and journeys must still equal those of `base`.
 */
export const applyPlannedDesign: Command<{ readonly base: Design; readonly planned: Design }> = (
  design,
  { base, planned },
) => succeed(applyChange(design, diffDesigns(base, { ...planned, images: base.images })));
