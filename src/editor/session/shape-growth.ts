import { fitCardStyles } from "#src/analysis/editing/drawing/fit-card-styles.ts";
import { growShape } from "#src/analysis/editing/drawing/resize-item.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import type { Command } from "#src/core/design/document.ts";
import { isShape } from "#src/core/design/style/shapes.ts";

/** Extends a command, so that a shape grows to fit its new text or text size, and a card fits its new style. */
export function withShapeGrowth<Args>(command: Command<Args>): Command<Args> {
  return (design, args) => {
    const outcome = command(design, args);
    if (!outcome.ok) return outcome;
    const edited = [...outcome.value.nodes.values()].filter((node) => {
      const before = design.nodes.get(node.id);
      return isShape(node) && (node.name !== before?.name || node.textSize !== before?.textSize);
    });
    const grown = applyEach(outcome.value, edited, growShape);
    return grown.ok ? fitCardStyles(design, grown.value) : grown;
  };
}
