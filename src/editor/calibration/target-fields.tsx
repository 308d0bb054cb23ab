import type { JSX } from "react";
import { catalog } from "#library/catalog.ts";
import type { Calibration } from "#src/core/calibration/calibrate.ts";
import { canCalibrate, defaultTargetOf } from "#src/core/calibration/targets.ts";
import type { Design } from "#src/core/design/document.ts";
import { type MeasurementTarget, targetNameOf } from "#src/core/design/measurements.ts";
import { nodeName } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import styles from "./calibration.module.css";
import type { DialogInput } from "./measurement-rows.ts";

function targetsOf({ journeys, nodes }: Design): readonly MeasurementTarget[] {
  const components = [...nodes.values()].filter(({ kind }) => canCalibrate(catalog.get(kind)));
  return [
    ...[...journeys.keys()].map((id) => ({ type: "journey", id }) as const),
    ...components.map(({ id }) => ({ type: "component", id }) as const),
  ];
}

const keyOf = ({ type, id }: MeasurementTarget): string => `${type} ${id}`;

/** Prefers the requested target, and then what the user is looking at. Null if nothing can be measured. */
export function initialTargetOf(session: Session, requested: MeasurementTarget | undefined): MeasurementTarget | null {
  const { design, selectedNodes } = session.store.getState();
  const ui = uiStore(session);
  const inspected = ui.get(settingsRequestSlice);
  const journeyOf = (id: string | null) => ({ type: "journey", id: id ?? "" }) as const;
  // A client has no settings to fit, so a file that's dropped on it belongs to its journey.
  const fromSource = [...design.journeys.values()].find(({ source }) => source === requested?.id);
  const wanted = [
    requested,
    fromSource && journeyOf(fromSource.id),
    selectedNodes.size === 1 ? ({ type: "component", id: [...selectedNodes].join() } as const) : null,
    journeyOf(inspected?.table === "journeys" ? inspected.id : ui.get(selectedJourneySlice)),
    defaultTargetOf(design),
  ];
  const targets = targetsOf(design);
  const keys = new Set(targets.map(keyOf));
  return wanted.find((target) => target != null && keys.has(keyOf(target))) ?? targets[0] ?? null;
}

interface TargetFieldsProps {
  readonly design: Design;
  readonly input: DialogInput;
  readonly calibration: Calibration | null;
  readonly adjust: string | undefined;
  readonly onTarget: (target: MeasurementTarget) => void;
  readonly onAdjust: (id: string) => void;
  readonly onEndpoint: (name: string | null) => void;
}

const maxEndpoints = 200;

export function TargetFields(props: TargetFieldsProps): JSX.Element {
  const { design, input, calibration, adjust, onTarget, onAdjust, onEndpoint } = props;
  const targets = targetsOf(design);
  const endpoints = unique(input.runs.flatMap(({ run }) => run.endpoints.map(({ name }) => name)));
  const isJourney = input.target.type === "journey";
  const candidates = isJourney && calibration?.target.type === "journey" ? calibration.candidates : [];
  return (
    <div className={styles["fields"]}>
      <SelectField
        label="Measured at"
        hint={isJourney ? "From the client, including the network." : "At the component, including its calls."}
        value={keyOf(input.target)}
        options={targets.map((target) => ({
          value: keyOf(target),
          label: `${target.type === "journey" ? "Journey" : "Component"}: ${targetNameOf(design, target)}`,
        }))}
        onChange={(key) => onTarget(targets.find((target) => keyOf(target) === key) ?? input.target)}
      />
      {endpoints.length > 1 && (
        <SelectField
          label="Endpoint"
          hint="The requests to use from the files."
          value={input.endpoint === null ? "" : `:${input.endpoint}`}
          options={[
            { value: "", label: "All requests" },
            ...endpoints.slice(0, maxEndpoints).map((name) => ({ value: `:${name}`, label: name })),
          ]}
          onChange={(value) => onEndpoint(value === "" ? null : value.slice(1))}
        />
      )}
      {candidates.length > 0 && (
        <SelectField
          label="Component to adjust"
          hint="It gets the time that the others don't explain."
          value={adjust ?? calibration?.adjusted ?? ""}
          options={candidates.toSorted().map((id) => ({ value: id, label: nodeName(design, id) }))}
          onChange={onAdjust}
        />
      )}
    </div>
  );
}
