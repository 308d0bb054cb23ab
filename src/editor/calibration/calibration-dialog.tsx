import { FileUp } from "lucide-react";
import { type ClipboardEvent, type JSX, useMemo, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { Calibration } from "#src/analysis/calibration/calibrate.ts";
import { visibleChanges } from "#src/analysis/calibration/format-comparison.ts";
import { applyCalibration } from "#src/core/design/commands/apply-calibration.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { type MeasurementTarget, measurementsOf, targetNameOf } from "#src/core/design/measurements.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type CalibrationRequest, showCalibration } from "#src/editor/shared/calibration-port.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { chooseFiles } from "#src/editor/widgets/choose-files.ts";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { loadTestToolList } from "#src/io/load-tests/load-test.ts";
import { mergeMeasurements, toMeasurements } from "#src/io/measurements/to-measurements.ts";
import styles from "./calibration.module.css";
import { type EngineProps, useEngineResponse } from "./calibration-engine.ts";
import { ChangeSummary, RunSummary } from "./calibration-summary.tsx";
import { type FitChoices, initialTargetOf, TargetFields } from "./target-fields.tsx";
import { useResultFiles } from "./use-result-files.ts";

interface CalibrationDialogProps extends EngineProps {
  readonly request: CalibrationRequest;
}

const title = "Calibrate from measurements";

/** Reads load test results for one component or journey, and lists the settings that fit them. */
export function CalibrationDialog(props: CalibrationDialogProps): JSX.Element {
  const session = useSessionCommands();
  const [target] = useState(() => initialTargetOf(session, props.request.target));
  if (target !== null) return <ResultsDialog {...props} initialTarget={target} />;
  return (
    <Dialog open title={title} width="small" onClose={() => showCalibration(session, null)}>
      <p>The design has nothing to calibrate yet. Add the component that you measured, and then try again.</p>
    </Dialog>
  );
}

function ResultsDialog(props: CalibrationDialogProps & { readonly initialTarget: MeasurementTarget }) {
  const { request, createEngine, initialTarget } = props;
  const session = useSessionCommands();
  const design = useDesign();
  const [choices, setChoices] = useState<FitChoices>({ target: initialTarget, endpoint: null });
  const { target, endpoint, adjust } = choices;
  const { runs, ...files } = useResultFiles(createEngine, request.files);
  const storedCount = measurementsOf(design, target).length;
  const fitRequest = useMemo(() => {
    const added = runs.flatMap((run) => toMeasurements(run, endpoint));
    const measurements = mergeMeasurements(measurementsOf(design, target), added);
    return measurements.length > 0 ? { design: withoutImages(design), target, measurements, adjust } : null;
  }, [design, target, runs, endpoint, adjust]);
  const { response, isCurrent } = useEngineResponse(createEngine, "calibrate", fitRequest);
  const outcome = response?.ok ? response.value : null;
  const calibration = outcome?.ok ? outcome.value : null;
  const errors = [
    ...files.errors,
    ...(response?.ok === false ? [`The fit failed: ${response.problem}`] : []),
    ...(outcome?.ok === false ? outcome.problem.slice(0, 1).map(({ message }) => message) : []),
  ];
  const isBusy = files.isReading || (fitRequest !== null && !isCurrent);
  const ready = isBusy ? null : calibration;

  const close = () => showCalibration(session, null);
  function apply({ measurements, changes }: Pick<Calibration, "measurements" | "changes">): void {
    const name = targetNameOf(design, target);
    const label = changes.length > 0 ? `Calibrate ${name}` : `Change measurements of ${name}`;
    if (!session.runOrNotify(label, applyCalibration, { target, measurements, changes, kinds: kindDirectory })) return;
    close();
    showSettings(session, target.type === "journey" ? "journeys" : "nodes", target.id, "measurements");
    if (changes.length > 0) session.notify("info", `Calibrated ${name}.`);
  }
  function onPaste(event: ClipboardEvent): void {
    const text = event.clipboardData.getData("text/plain").trim();
    if (text === "" || event.clipboardData.files.length > 0) return;
    event.preventDefault();
    files.read([new File([text], "pasted text")]);
  }

  const changeCount = visibleChanges(calibration?.changes ?? []).length;
  const summary = changeCount === 0 ? "No settings change." : `${formatQuantity(changeCount, "setting")} will change.`;
  const footer = (
    <>
      <p role="status" className={styles["status"]}>
        {files.isReading ? "Reading files…" : isBusy ? "Fitting…" : ready && summary}
      </p>
      <Button onClick={close}>Cancel</Button>
      {changeCount > 0 && runs.length > 0 && (
        <Button disabled={ready === null} onClick={() => ready && apply({ ...ready, changes: [] })}>
          Save measurements only
        </Button>
      )}
      <Button variant="primary" disabled={ready === null} onClick={() => ready && apply(ready)}>
        {ready !== null && changeCount === 0 ? "Save measurements" : "Apply"}
      </Button>
    </>
  );
  return (
    <div onPaste={onPaste} className={styles["host"]}>
      <Dialog
        open
        title={title}
        description={`Add a result from ${loadTestToolList}.`}
        width="large"
        footer={footer}
        onClose={close}
      >
        <div className={styles["body"]}>
          <TargetFields {...{ design, choices, runs, calibration }} onChange={setChoices} />
          <div className={styles["actions"]}>
            <Button size="small" icon={<FileUp size={14} />} onClick={() => chooseFiles(files.read)}>
              Open result files
            </Button>
            <span className={styles["hint"]}>
              You can also drop or paste them.
              {storedCount > 0 && ` The fit includes ${formatQuantity(storedCount, "stored measurement")}.`}
            </span>
            {storedCount > 0 && runs.length === 0 && (
              <Button size="small" onClick={() => apply({ measurements: [], changes: [] })}>
                Remove measurements
              </Button>
            )}
          </div>
          {errors.map((error) => (
            <Banner key={error} tone="over">
              {error}
            </Banner>
          ))}
          {runs.map((named, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: runs are only appended, and their names can repeat.
            <RunSummary key={index} named={named} endpoint={endpoint} earlier={runs.slice(0, index)} />
          ))}
          {calibration !== null && (
            <div className={styles["section"]} aria-busy={isBusy}>
              <ChangeSummary calibration={calibration} />
            </div>
          )}
        </div>
      </Dialog>
    </div>
  );
}
