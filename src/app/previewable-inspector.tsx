import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { scalingPreviewSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { EditorContext } from "#src/editor/ui-store/use-session.ts";
import { ReadOnlyFields } from "#src/features/versions/ui/read-only-fields.tsx";

/** The inspector, which shows the read-only selection of the scaling plan's preview while there is one. */
export function PreviewableInspector() {
  const previewEditor = useUi(scalingPreviewSlice, (preview) => preview?.editor);
  if (previewEditor === undefined) return <InspectorPane />;
  return (
    <EditorContext value={previewEditor}>
      <ReadOnlyFields when="after you apply it">
        <InspectorPane />
      </ReadOnlyFields>
    </EditorContext>
  );
}
