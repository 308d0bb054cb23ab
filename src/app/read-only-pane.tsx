import type { ReactNode } from "react";
import { AnalysisPane } from "#src/editor/analysis-pane/analysis-pane.tsx";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { ReadOnlyFields } from "#src/features/versions/ui/read-only-fields.tsx";
import { paneSlots } from "./editor-slots.tsx";

/**
 * The analysis pane of a read-only design. `when` is a clause that explains when editing is possible, such as "after
 * you save a copy".
 */
export function ReadOnlyPane({ when }: { readonly when: string }) {
  const locked = (page: ReactNode) => <ReadOnlyFields when={when}>{page}</ReadOnlyFields>;
  return (
    <AnalysisPane
      slots={{ ...paneSlots, capacityEstimate: locked(paneSlots.capacityEstimate) }}
      inspector={locked(<InspectorPane />)}
    />
  );
}
