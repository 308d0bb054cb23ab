import { Undo2 } from "lucide-react";
import { useStore } from "zustand";
import { summarizeChanges } from "#src/analysis/comparison/summarize-changes.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import type { ShownSide } from "#src/features/versions/state/version-history.ts";
import { ChangeIcon } from "./change-icon.tsx";
import styles from "./versions.module.css";
import { useSelectedVersion, useVersions, useVersionsContext } from "./versions-context.ts";

const sides = labeledOptions<ShownSide>({ before: "Before", both: "Both", now: "Current" });

const changeTypes = ["new", "gone", "changed"] as const;
const changeLabels = { new: "added", gone: "removed", changed: "changed" } as const;

/** Switches the canvas between the selected and current versions, and has the Restore button. */
export function VersionBar() {
  const { versions, live, onClose } = useVersionsContext();
  const side = useVersions((state) => state.side);
  const comparison = useVersions((state) => state.comparison);
  const isDifferent = useVersions((state) => state.isDifferent);
  const selected = useSelectedVersion();
  const readOnlyReason = useStore(live.store, ({ saveState }) =>
    saveState.state === "read-only" ? saveState.message : null,
  );
  const closeButton = <Button onClick={onClose}>Stop comparing</Button>;
  if (comparison === null) {
    return (
      <p className={styles["bar"]}>
        This is the current version. Select an earlier version to compare.
        <span className={styles["gap"]} />
        {closeButton}
      </p>
    );
  }
  const { nodeCounts, changes } = comparison;
  const hasCounts = changeTypes.some((sign) => nodeCounts[sign] > 0);
  const summary = isDifferent ? summarizeChanges(changes) : "No changes";
  return (
    <div className={styles["bar"]}>
      <SegmentedControl label="Version shown on canvas" value={side} options={sides} onChange={versions.show} />
      {changeTypes.map((sign) =>
        nodeCounts[sign] === 0 ? null : (
          <span key={sign} className={styles["count"]}>
            <ChangeIcon sign={sign} />
            {nodeCounts[sign]} {changeLabels[sign]}
          </span>
        ),
      )}
      <span className={styles["summary"]}>{hasCounts ? null : isolateRtl(summary)}</span>
      {selected === undefined ? (
        closeButton
      ) : (
        <Button
          icon={<Undo2 size={16} />}
          disabled={readOnlyReason !== null || !isDifferent}
          title={readOnlyReason ?? undefined}
          onClick={() => {
            if (versions.restore()) onClose();
          }}
        >
          {selected.name === null ? "Restore this version" : `Restore “${selected.name}”`}
        </Button>
      )}
    </div>
  );
}
