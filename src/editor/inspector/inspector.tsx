import type { JSX } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { updateAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { designName, journeyLabel } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { capitalize } from "#src/core/util/format.ts";
import { openTableSource } from "#src/editor/shared/data-model/show-table.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { DesignInspector } from "./design-inspector.tsx";
import { EdgeInspector } from "./edge-inspector.tsx";
import { InspectorFrame } from "./inspector-frame.tsx";
import { JourneyInspector } from "./journey-inspector.tsx";
import { MultiSelectionInspector } from "./multi-selection-inspector.tsx";
import { NodeInspector } from "./node-inspector.tsx";
import type { Inspected } from "./use-inspected.ts";

export function Inspector({ inspected }: { readonly inspected: Inspected }): JSX.Element {
  const design = useDesign();
  if (inspected.type === "design") {
    return (
      <InspectorFrame title="Design settings" subtitle={designName(design)}>
        <DesignInspector />
      </InspectorFrame>
    );
  }
  if (inspected.type === "journey") {
    return (
      <InspectorFrame key={inspected.id} title={journeyLabel(design, inspected.id)} subtitle="Journey">
        <JourneyInspector id={inspected.id} />
      </InspectorFrame>
    );
  }
  const { nodes, edges } = inspected;
  const ids = [...nodes, ...edges];
  const scope = ids.join(" ");
  return (
    <FieldScope value={scope} key={ids.length > 1 ? "" : scope}>
      {ids.length > 1 ? (
        <MultiSelectionInspector design={design} nodes={nodes} edges={edges} />
      ) : (
        <ItemInspector design={design} id={scope} />
      )}
    </FieldScope>
  );
}

function ItemInspector({ design, id }: { readonly design: Design; readonly id: string }): JSX.Element | null {
  const annotation = useSession(({ diagram }) => diagram.annotations.get(id));
  const node = design.nodes.get(id);
  const kind = kindOfNode(design, catalog, id);
  if (node && kind) return <NodeInspector design={design} node={node} kind={kind} />;
  if (annotation !== undefined) return <AnnotationInspector annotation={annotation} />;
  const edge = design.edges.get(id);
  return edge === undefined ? null : <EdgeInspector design={design} edge={edge} />;
}

const fieldLabels: { readonly [Type in Annotation["type"]]?: string } = {
  frame: "Title",
  image: "Alt text",
};

function AnnotationInspector({ annotation }: { readonly annotation: Annotation }) {
  const session = useSessionCommands();
  return (
    <InspectorFrame title={capitalize(annotationLabels[annotation.type])} subtitle="Not included in the analysis">
      {annotation.shows && (
        <Button onClick={() => openTableSource(session, annotation)}>Edit {annotation.shows}</Button>
      )}
      {annotation.type === "freehand" || annotation.shows ? null : (
        <TextField
          label={fieldLabels[annotation.type] ?? "Text"}
          value={annotation.text ?? ""}
          multiline={annotation.type !== "frame"}
          onCommit={(text) =>
            session.run("Edit text", updateAnnotation, { annotation: { ...annotation, text }, kinds: kindDirectory })
          }
        />
      )}
    </InspectorFrame>
  );
}
