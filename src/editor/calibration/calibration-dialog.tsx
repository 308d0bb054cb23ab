import { FileUp, Plus } from "lucide-react";
import { type ClipboardEvent, type JSX, useMemo, useRef, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { Calibration } from "#src/core/calibration/calibrate.ts";
import { applyCalibration } from "#src/core/design/commands/apply-calibration.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import {
  findMeasurementError,
  type MeasurementTarget,
  measurementsOf,
  targetNameOf,
} from "#src/core/design/measurements.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type CalibrationRequest, showCalibration } from "#src/editor/shared/calibration-port.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { FieldStoreContext, pageFieldStore } from "#src/editor/widgets/fields/field-store.ts";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import styles from "./calibration.module.css";
import { type EngineProps, useEngineResponse } from "./calibration-engine.ts";
import { CalibrationPreview, RunSummary } from "./calibration-preview.tsx";
import { MeasurementGrid } from "./measurement-grid.tsx";
import {
  createRow,
  type DialogInput,
  isBlank,
  withEndpoint,
  withRows,
  withRuns,
  withTarget,
  withValue,
} from "./measurement-rows.ts";
import { initialTargetOf, TargetFields } from "./target-fields.tsx";
import { useResultFiles } from "./use-result-files.ts";

interface CalibrationDialogProps extends EngineProps {
  readonly request: CalibrationRequest;
}

const title = "Calibrate from measurements";

/** Edits the measurements of one component or journey, and previews the settings that fit them. */
export function CalibrationDialog(props: CalibrationDialogProps): JSX.Element {
  const session = useSessionCommands();
  const [target] = useState(() => initialTargetOf(session, props.request.target));
  if (target !== null) return <MeasurementsDialog {...props} initialTarget={target} />;
  return (
    <Dialog open title={title} width="small" onClose={() => showCalibration(session, null)}>
      <p>The design has nothing to calibrate yet. Add the component that you measured, and then try again.</p>
    </Dialog>
  );
}

/** Returns the first reason that the rows can't be stored. */
function findInputError({ rows }: DialogInput): string | null {
  if (rows.filter((row) => !isBlank(row)).length > limits.measurements)
    return `The limit is ${limits.measurements} measurements. Remove some of them.`;
  for (const [index, row] of rows.entries()) {
    const error = isBlank(row) ? null : findMeasurementError(row.measurement);
    if (error !== null) return `Measurement ${index + 1}: ${error.message} Enter ${error.expected}.`;
  }
  return null;
}

function MeasurementsDialog(props: CalibrationDialogProps & { readonly initialTarget: MeasurementTarget }) {
  const { request, createEngine, initialTarget } = props;
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const addButton = useRef<HTMLButtonElement>(null);
  const [input, setInput] = useState(() =>
    withTarget({ target: initialTarget, runs: [], endpoint: null, rows: [] }, design, initialTarget),
  );
  const [adjust, setAdjust] = useState<string>();
  const files = useResultFiles(createEngine, request.files, (runs) => setInput((now) => withRuns(now, runs)));
  const { target, rows } = input;
  const inputError = findInputError(input);
  // A count that's entered once applies to the other rows.
  const instances = rows.findLast(({ measurement }) => measurement.instances !== undefined)?.measurement.instances;
  const fitRequest = useMemo(() => {
    const measurements = rows
      .filter((row) => !isBlank(row))
      .map(({ measurement }) => ({ ...definedFields({ instances }), ...measurement }));
    const isValid = measurements.length > 0 && inputError === null;
    return isValid ? { design: withoutImages(design), target, measurements, adjust } : null;
  }, [design, target, rows, instances, adjust, inputError]);
  const { response, isCurrent } = useEngineResponse(createEngine, "calibrate", fitRequest);
  const outcome = response?.ok ? response.value : null;
  const calibration = outcome?.ok ? outcome.value : null;
  const fitError =
    response?.ok === false
      ? `The fit failed: ${response.problem}`
      : outcome?.ok === false
        ? outcome.problem[0]?.message
        : null;
  const isBusy = files.isReading || (fitRequest !== null && !isCurrent);
  const ready = isBusy ? null : calibration;
  const isRemoval = rows.every(isBlank) && measurementsOf(design, target).length > 0;
  const defaultInstances = useSession(({ report }) => report?.nodes.find(({ id }) => id === target.id)?.instances);

  const close = () => showCalibration(session, null);
  function apply({ measurements, changes }: Pick<Calibration, "measurements" | "changes">): void {
    const name = targetNameOf(design, target);
    const label = changes.length > 0 ? `Calibrate ${name}` : `Change measurements of ${name}`;
    if (!session.runOrNotify(label, applyCalibration, { target, measurements, changes, kinds: kindDirectory })) return;
    close();
    showSettings(session, target.type === "journey" ? "journeys" : "nodes", target.id, "measurements");
    if (changes.length > 0) session.notify("info", `Calibrated ${name}.`);
  }
  function chooseFiles(): void {
    const picker = Object.assign(document.createElement("input"), { type: "file", multiple: true });
    picker.addEventListener("change", () => files.read([...(picker.files ?? [])]));
    picker.click();
  }
  function onPaste(event: ClipboardEvent): void {
    const text = event.clipboardData.getData("text/plain").trim();
    // A number belongs in its field.
    if (!/\n|^[{[<]/.test(text) || event.clipboardData.files.length > 0) return;
    event.preventDefault();
    files.read([new File([text], "pasted text")]);
  }

  const changeCount = calibration?.changes.length ?? 0;
  const summary =
    ready === null
      ? ""
      : changeCount === 0
        ? "No settings change."
        : `${formatQuantity(changeCount, "setting")} will change.`;
  const footer = (
    <>
      <p role="status" className={styles["status"]}>
        {files.isReading ? "Reading files…" : isBusy ? "Fitting…" : (inputError ?? summary)}
      </p>
      <Button onClick={close}>Cancel</Button>
      {changeCount > 0 && (
        <Button disabled={ready === null} onClick={() => ready && apply({ ...ready, changes: [] })}>
          Save measurements only
        </Button>
      )}
      <Button
        variant="primary"
        disabled={ready === null && !isRemoval}
        onClick={() => apply(ready ?? { measurements: [], changes: [] })}
      >
        {isRemoval ? "Remove measurements" : ready !== null && changeCount === 0 ? "Save measurements" : "Apply"}
      </Button>
    </>
  );
  return (
    <div onPaste={onPaste} className={styles["host"]}>
      <Dialog
        open
        title={title}
        description="Enter a rate and any latencies, or add a result from k6, JMeter, Locust, Gatling, wrk, wrk2, vegeta, or hey."
        width="full"
        className={styles["dialog"]}
        footer={footer}
        onClose={close}
      >
        <FieldStoreContext value={pageFieldStore}>
          <div className={styles["body"]}>
            <TargetFields
              {...{ design, input, calibration, adjust }}
              onTarget={(next) => {
                setAdjust(undefined);
                setInput(withTarget(input, design, next));
              }}
              onAdjust={setAdjust}
              onEndpoint={(endpoint) => setInput(withEndpoint(input, endpoint))}
            />
            <MeasurementGrid
              rows={rows}
              isComponent={target.type === "component"}
              defaultInstances={instances ?? defaultInstances ?? undefined}
              onChange={(key, change) =>
                setInput((now) =>
                  withRows(
                    now,
                    now.rows.map((row) => (row.key === key ? change(row) : row)),
                  ),
                )
              }
              onRemove={(key) => {
                addButton.current?.focus();
                setInput(
                  withRows(
                    input,
                    rows.filter((row) => row.key !== key),
                  ),
                );
              }}
            />
            <div className={styles["actions"]}>
              <Button
                ref={addButton}
                size="small"
                icon={<Plus size={14} />}
                onClick={() => {
                  const isolated = rows.every(({ measurement }) => measurement.isolated === true);
                  setInput(withRows(input, [...rows, createRow("user", isolated ? { isolated } : {})]));
                }}
              >
                Add a load
              </Button>
              <Button size="small" icon={<FileUp size={14} />} onClick={chooseFiles}>
                Open result files
              </Button>
              <span className={styles["hint"]}>
                You can also drop or paste them. Enter users only for a closed-loop test.
              </span>
              {design.journeys.size > 1 && (
                <SwitchField
                  label="Other journeys were running"
                  checked={rows.some(({ measurement }) => measurement.isolated !== true)}
                  onChange={(wereRunning) =>
                    setInput(
                      withRows(
                        input,
                        rows.map((row) => withValue(row, "isolated", !wereRunning || undefined)),
                      ),
                    )
                  }
                />
              )}
            </div>
            {[...files.errors, ...(fitError == null ? [] : [fitError])].map((error) => (
              <Banner key={error} tone="over">
                {error}
              </Banner>
            ))}
            {input.runs.map((named, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: runs are only appended, and their names can repeat.
              <RunSummary key={index} named={named} endpoint={input.endpoint} earlier={input.runs.slice(0, index)} />
            ))}
            {calibration !== null && (
              <div className={styles["section"]} aria-busy={isBusy}>
                <CalibrationPreview calibration={calibration} />
              </div>
            )}
          </div>
        </FieldStoreContext>
      </Dialog>
    </div>
  );
}
