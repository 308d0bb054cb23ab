import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import type { Design } from "#src/core/design/document.ts";

/** Returns the main diagram and then each view's, in the order of the tabs. */
export function allDiagrams(design: Design, views = design.views): readonly Design[] {
  return [undefined, ...views.values()].map((view) => diagramOf(design, view));
}
