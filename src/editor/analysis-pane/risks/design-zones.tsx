import { unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { setRequirement } from "#src/editor/shared/set-requirement.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";

/** Switches the design between the common zone counts. The design's inspector accepts any count. */
export function DesignZones() {
  const session = useSessionCommands();
  const zones = useSession((state) => state.design.requirements.zones ?? 0);
  return (
    <SegmentedControl
      label="Zones of the design"
      value={String(zones)}
      options={unique([0, 1, 2, 3, zones]).map((count) => ({
        value: String(count),
        label: count === 0 ? "Not set" : formatQuantity(count, "zone"),
      }))}
      disabled={useIsReadOnly()}
      onChange={(count) => setRequirement(session, "zones", Number(count) || undefined)}
    />
  );
}
