import type { JSX } from "react";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { capitalize } from "#src/core/util/format.ts";
import { withShapeGrowth } from "#src/editor/session/shape-growth.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorFrame } from "./inspector-frame.tsx";
import { DescriptionField, KindButton, type NodeProps } from "./node-identity.tsx";

export function ShapeInspector({ node }: NodeProps): JSX.Element {
  const { run } = useSessionCommands();
  const { id, name = "", shape = "" } = node;
  return (
    <InspectorFrame title={name || capitalize(shape)} subtitle="Shape">
      <p className={styles["quiet"]}>This shape and its connections carry no traffic until you choose a type.</p>
      <div className={styles["actions"]}>
        <KindButton node={node} label="Choose type" />
      </div>
      <FieldRow isWide>
        <TextField
          label="Name"
          value={name}
          onCommit={(text) => run("Edit text", withShapeGrowth(renameNode), { id, name: text })}
        />
      </FieldRow>
      <DescriptionField node={node} />
    </InspectorFrame>
  );
}
