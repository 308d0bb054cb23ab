import { AnalysisPane } from "#src/editor/analysis-pane/analysis-pane.tsx";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { ReadOnlyFields } from "#src/features/versions/ui/read-only-fields.tsx";
import { paneSlots } from "./editor-slots.tsx";

/**
 * The analysis pane of a read-only design. `when` is a clause that explains when editing is possible, such as "after
 * you save a copy".
 */
export function ReadOnlyPane({ when }: { readonly when: string }) {
  return (
    <AnalysisPane
      slots={paneSlots}
      inspector={
        <ReadOnlyFields when={when}>
          <InspectorPane />
        </ReadOnlyFields>
      }
    />
  );
}
