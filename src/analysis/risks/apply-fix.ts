import { withFollowingRates } from "#src/analysis/paths/connection-rates.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Command } from "#src/core/design/document.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { placeNewNodes } from "#src/core/design/place-new-nodes.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { succeed } from "#src/core/util/result.ts";

/** Applies a fix and gives the components that it adds a free position on the canvas, if the design has a layout. */
export const applyFix: Command<{ readonly fix: Fix; readonly kinds: KindDirectory }> = (design, { fix, kinds }) => {
  const applied = applyEdit(design, { edit: fix.edit, kinds });
  const edited = applied.ok ? succeed(withFollowingRates(design, applied.value)) : applied;
  const added = new Set(fix.edit.newNodes?.map(({ id }) => id));
  if (!edited.ok || added.size === 0 || needsLayout(design)) return edited;
  const options = { isContainer: kinds.isContainer, isAsync: () => false };
  return moveNodes(edited.value, placeNewNodes(edited.value, added, options));
};
