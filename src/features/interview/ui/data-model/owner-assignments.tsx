import { type ReactElement, useState } from "react";
import { endpointName, entityName } from "#src/core/design/names.ts";
import { serverFit, storeFit } from "#src/core/inference/owner-kinds.ts";
import { ServerField } from "#src/editor/shared/data-model/endpoint-editor.tsx";
import { StoreField } from "#src/editor/shared/data-model/entity-editor.tsx";
import { useDesign, useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { StepSection } from "../step-parts/step-section.tsx";
import styles from "./data-model.module.css";

/** Appears only if an entity has no store when it mounts, and then stays while the candidate assigns them. */
export function PendingStoreAssignments(): ReactElement | null {
  const isPending = useSession(({ design }) => [...design.entities.values()].some(({ store }) => store === undefined));
  const [wasPending] = useState(isPending);
  return useIsReadOnly() || !wasPending ? null : <StoreAssignments />;
}

/** Like `ServerAssignments`, this appears once the diagram has a component to assign. */
export function StoreAssignments(): ReactElement | null {
  const { entities, nodes } = useDesign();
  // A design can keep all of its data in a service's memory.
  const hasCandidate = [...nodes.values()].some((node) => storeFit(node) === "usual" || serverFit(node) === "usual");
  if (entities.size === 0 || !hasCandidate) return null;
  const assigned = [...entities.values()].filter(({ store }) => store !== undefined);
  return (
    <StepSection title="Where is each entity stored?" note={`${assigned.length} of ${entities.size} assigned`}>
      <div className={styles["assignments"]}>
        {[...entities.values()].map((entity) => (
          <StoreField key={entity.id} label={entityName(entity)} entity={entity} />
        ))}
      </div>
    </StepSection>
  );
}

export function ServerAssignments(): ReactElement | null {
  const { endpoints, nodes } = useDesign();
  if (endpoints.size === 0 || [...nodes.values()].every((node) => serverFit(node) === "impossible")) return null;
  return (
    <StepSection title="What serves each endpoint?" note="Not scored">
      <div className={styles["assignments"]}>
        {[...endpoints.values()].map((endpoint) => (
          <ServerField key={endpoint.id} label={endpointName(endpoint)} endpoint={endpoint} />
        ))}
      </div>
    </StepSection>
  );
}
