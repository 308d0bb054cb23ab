import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Wording } from "#src/core/design/proposals/wording.ts";
import { type StoredText, textField } from "#src/core/design/text/stored-text.ts";
import { diffWording } from "#src/core/design/text/wording-patch.ts";
import { definedFields, mapValues } from "#src/core/util/collections.ts";
import { currentDesignOf, updateTypedBlocks } from "./proposals/show-proposals.ts";
import { joinText, type SplitText, withRest } from "./proposals/split-text.ts";
import { updateText } from "./update-text.ts";

/** Returns what the text pane shows for the current design and in each proposal, if it was typed, for `outgoingDesign`. */
export function currentWording(stored: Design): Wording {
  const blocks = updateTypedBlocks(stored);
  const text = currentText(stored, blocks);
  const proposals = mapValues(stored.proposals, (proposal) => {
    // Both texts have the blocks, so that the patch has only the proposal's own lines.
    const proposed = proposal.wording && currentText(applyProposal(stored, proposal).design, blocks);
    return definedFields({ wording: proposed?.lines && diffWording(text, proposed) });
  });
  return { ...textField(text), proposals };
}

function currentText(stored: Design, blocks: SplitText): StoredText {
  if (stored.text === undefined) return {};
  const design = currentDesignOf(stored);
  const reading = updateText(design);
  const text = joinText(withRest(blocks, reading.text));
  const lines = text.split("\n");
  const fits = lines.length <= limits.textLines && lines.every(({ length }) => length <= limits.textFieldLength);
  if (text === "" || !fits) return {};
  const ids = (reading.ids ?? []).filter(({ id }) => design.nodes.has(id));
  return ids.length === 0 ? { lines } : { lines, ids };
}
