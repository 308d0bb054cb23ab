import type { Design } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import type { JourneySequence, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { indexById, lookUpAll } from "#src/core/util/collections.ts";

interface Shown {
  readonly diagram: Design;
  readonly sequence?: JourneySequence | null | undefined;
  readonly selection?: Design | null | undefined;
}

/** Names a design in an export's title and file name. An automatic name lists only components that the export shows. */
export function shownDesignName(stored: Design, { diagram, sequence, selection }: Shown): string {
  if (sequence) {
    const nodes = indexById(lookUpAll(diagram.nodes, targetsOf(sequence.items)));
    return designName({ name: stored.name, nodes });
  }
  const { nodes } = selection ?? (diagram.shown ? visibleSubset(diagram) : stored);
  return designName({ name: stored.name, nodes });
}

function targetsOf(items: readonly SequenceItem[]): readonly string[] {
  return items.flatMap((item) => {
    if (item.type === "call") return [item.target, ...targetsOf(item.items)];
    return item.branches.flatMap((branch) => targetsOf(branch.items));
  });
}
