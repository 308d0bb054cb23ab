import { type JSX, Suspense, useEffect, useRef } from "react";
import type { Measurement, MeasurementTarget } from "#src/core/design/measurements.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { calibrationPortSlice, showCalibration } from "#src/editor/shared/calibration-port.ts";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useIsRedacted, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector.module.css";
import { InspectorGroup, setGroupOpen } from "./inspector-group.tsx";

interface MeasurementsGroupProps {
  readonly target: MeasurementTarget;
  readonly measurements: readonly Measurement[] | undefined;
}

const title = "Measurements";

/** Shows predicted beside measured, and opens the calibration dialog. */
export function MeasurementsGroup({ target, measurements = [] }: MeasurementsGroupProps): JSX.Element | null {
  const session = useSessionCommands();
  const port = useUi(calibrationPortSlice);
  const isReadOnly = useIsReadOnly();
  const isRedacted = useIsRedacted();
  const content = useRef<HTMLDivElement>(null);
  const request = useUi(settingsRequestSlice, (current) => (current?.setting === "measurements" ? current : null));
  useEffect(() => {
    if (request === null) return;
    setGroupOpen(session, title, true);
    content.current?.querySelector("button")?.focus({ preventScroll: true });
    content.current?.parentElement?.parentElement?.scrollIntoView({ block: "start" });
    // A journey stays in the inspector only while it's requested.
    uiStore(session).set(
      settingsRequestSlice,
      request.table === "journeys" ? { table: "journeys", id: request.id } : null,
    );
  }, [session, request]);
  const count = measurements.length;
  if (port === null || isRedacted || (isReadOnly && count === 0)) return null;
  return (
    <InspectorGroup
      title={title}
      summary={count === 0 ? "None" : formatQuantity(count, "load")}
      isEmpty={count === 0}
      isHeldOpen={request !== null}
    >
      <div ref={content} className={styles["section"]}>
        {count === 0 ? (
          <p className={styles["quiet"]}>Add a load test result to fit the settings to your system.</p>
        ) : (
          <Suspense>
            <port.Comparison key={`${target.type} ${target.id}`} target={target} />
          </Suspense>
        )}
        {isReadOnly ? null : (
          <div className={styles["actions"]}>
            <Button size="small" onClick={() => showCalibration(session, { target })}>
              {count === 0 ? "Add measurements" : "Calibrate"}
            </Button>
          </div>
        )}
      </div>
    </InspectorGroup>
  );
}
