import { StickyNote } from "lucide-react";
import { kindDirectory } from "#library/catalog.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { updateAnnotation } from "#src/core/design/commands/update-annotation.ts";
import type { Annotation } from "#src/core/design/document.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { InspectorFrame, PlainTile } from "./inspector-frame.tsx";

const fieldLabels: { readonly [Type in Annotation["type"]]?: string } = {
  frame: "Title",
  image: "Alt text",
};

export function AnnotationInspector({ annotation }: { readonly annotation: Annotation }) {
  const { run } = useSessionCommands();
  return (
    <InspectorFrame
      tile={
        <PlainTile>
          <StickyNote size={18} />
        </PlainTile>
      }
      title={capitalize(annotationLabels[annotation.type])}
      subtitle="Not included in the analysis"
    >
      {annotation.type === "freehand" ? null : (
        <TextField
          label={fieldLabels[annotation.type] ?? "Text"}
          value={annotation.text ?? ""}
          multiline={annotation.type !== "frame"}
          onCommit={(text) =>
            run("Edit text", updateAnnotation, { annotation: { ...annotation, text }, kinds: kindDirectory })
          }
        />
      )}
    </InspectorFrame>
  );
}
