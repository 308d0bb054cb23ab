import { setRate } from "#src/core/design/commands/set-rate.ts";
import { nodeName } from "#src/core/design/names.ts";
import { findSingleRates } from "#src/core/inference/rules/read-write-split.ts";
import { AddTrafficButton } from "#src/editor/shared/add-traffic-button.tsx";
import { findClient } from "#src/editor/shared/request-traffic.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { PaneNote } from "../pane-text.tsx";
import styles from "./journeys.module.css";

/** Prompts for a request rate, which is the only input that the analysis requires. */
export function FirstRate({ onEditingChange }: { readonly onEditingChange: (isEditing: boolean) => void }) {
  const { run } = useSessionCommands();
  const design = useSession((state) => state.design);
  const source = findClient(design);
  if (useIsReadOnly()) return <PaneNote>This design has no request rate.</PaneNote>;
  if (source === null) {
    return (
      <div className={styles["firstRate"]}>
        <PaneNote>A journey is a request flow that starts at a client. Add one to see metrics.</PaneNote>
        <AddTrafficButton />
      </div>
    );
  }
  // The first digit can split the traffic into a read and a write journey, so show their combined rate.
  const total = findSingleRates(design).rates.find(({ journey }) => journey.source === source)?.total;
  return (
    <fieldset
      className={styles["firstRate"]}
      onFocus={() => onEditingChange(true)}
      onBlur={() => onEditingChange(false)}
    >
      <NumberField
        label={`Request rate from ${nodeName(design, source)}`}
        unit="req/s"
        min={0}
        value={total ?? null}
        placeholder="1k, or 5M a day"
        onCommit={(ratePerSecond) => run("Set request rate", setRate, { source, ratePerSecond })}
      />
      <PaneNote>Enter the peak rate to see throughput, latency, and risks.</PaneNote>
    </fieldset>
  );
}
