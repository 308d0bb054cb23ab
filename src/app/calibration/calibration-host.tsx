import { Suspense, useEffect, useMemo } from "react";
import type { Action } from "#src/editor/session/actions.ts";
import { requireEditable } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import {
  type CalibrationPort,
  calibrationPortSlice,
  calibrationRequestSlice,
  showCalibration,
} from "#src/editor/shared/calibration-port.ts";
import { usePublish, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { waitingResults } from "./waiting-results.ts";

const loadViews = () => import("./calibration-views.tsx");

const LazyDialog = lazyComponent(async () => (await loadViews()).ConnectedDialog, DialogLoadError);

const port: CalibrationPort = {
  Comparison: lazyComponent(async () => (await loadViews()).ConnectedComparison),
  compareAll: async (design) => (await loadViews()).compareAll(design),
};

/** Offers calibration to the panes and the command palette, and loads its dialog on demand. */
export function CalibrationHost() {
  const session = useSessionCommands();
  const request = useUi(calibrationRequestSlice);
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "calibrate",
        name: "Calibrate from measurements",
        hint: "Fit settings to load test results",
        group: "design",
        keywords: ["load test", "measured", "benchmark"],
        disabledReason: (state) => requireEditable(state) ?? (state.redaction === null ? null : metricsHiddenMessage),
        run: () => showCalibration(session, {}),
      },
    ],
    [session],
  );
  useRegisteredActions(actions);
  usePublish(calibrationPortSlice, port);
  useEffect(() => {
    if (waitingResults.length > 0) showCalibration(session, { files: waitingResults.splice(0) });
  }, [session]);
  return request === null ? null : (
    <Suspense>
      <LazyDialog request={request} />
    </Suspense>
  );
}

function DialogLoadError() {
  const session = useSessionCommands();
  return <FailedOverlay onClose={() => showCalibration(session, null)} />;
}
