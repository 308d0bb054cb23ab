import { renameDesign } from "#src/core/design/commands/rename-design.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import styles from "./inspector.module.css";
import { JourneysForm } from "./journeys-form.tsx";
import { RequirementsForm } from "./requirements-form.tsx";

export function DesignInspector() {
  const design = useSession((state) => state.design);
  const { run } = useSessionCommands();
  return (
    <div className={styles["page"]}>
      <TextField
        label="Design name"
        value={design.name}
        ifEmpty={(before) => before}
        onCommit={(name) => (name.trim() === "" ? null : run("Rename design", renameDesign, { name }))}
      />
      <JourneysForm design={design} />
      <RequirementsForm design={design} />
    </div>
  );
}
