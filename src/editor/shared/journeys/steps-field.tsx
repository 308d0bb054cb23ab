import type { ReactElement } from "react";
import { edgeStepsOf, setEdgeSteps } from "#src/analysis/editing/journeys/number-steps.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { connectionName } from "#src/core/design/names.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";

interface StepsFieldProps {
  /** Without a connection, the field is disabled. */
  readonly edge: DesignEdge | undefined;
  readonly hideLabel?: boolean;
}

/** Edits the step numbers of a connection as a list, such as "2b, 5". */
export function StepsField({ edge, hideLabel = false }: StepsFieldProps): ReactElement {
  const { run, getDesign } = useSessionCommands();
  const steps = useSession(({ design }) => edgeStepsOf(design, edge?.id ?? ""));
  return (
    <TextField
      label="Step numbers"
      hideLabel={hideLabel}
      value={steps.join(", ")}
      placeholder="none"
      disabled={edge === undefined}
      isDeferred
      onCommit={(text) => {
        if (edge === undefined) return null;
        const typed = text.match(/[^\s,]+/g) ?? [];
        return run(`Number ${connectionName(getDesign(), edge)}`, setEdgeSteps, { id: edge.id, steps: typed });
      }}
    />
  );
}
