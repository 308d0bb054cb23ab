import { AddTrafficButton } from "#src/editor/shared/add-traffic-button.tsx";
import { FirstRateField } from "#src/editor/shared/first-rate-field.tsx";
import { findClient } from "#src/editor/shared/request-traffic.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { PaneNote } from "../pane-text.tsx";
import styles from "./journeys.module.css";

/** The Journeys section of a design without journeys. It asks for a request rate, or first for a client. */
export function FirstRate({ onEditingChange }: { readonly onEditingChange: (isEditing: boolean) => void }) {
  const source = useSession(({ design }) => findClient(design));
  if (useIsReadOnly()) return <PaneNote>This design has no request rate.</PaneNote>;
  return (
    <div className={styles["firstRate"]}>
      {source === null ? (
        <>
          <PaneNote>A journey is a request flow that starts at a client. Add a client to see metrics.</PaneNote>
          <AddTrafficButton />
        </>
      ) : (
        <>
          <FirstRateField source={source} onEditingChange={onEditingChange} />
          <PaneNote>Enter the peak rate to see throughput, latency, and risks.</PaneNote>
        </>
      )}
    </div>
  );
}
