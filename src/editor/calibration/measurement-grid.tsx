import { Trash2 } from "lucide-react";
import { type JSX, useId } from "react";
import { limits } from "#src/core/design/limits.ts";
import type { Measurement } from "#src/core/design/measurements.ts";
import { toDisplayUnit, toFileUnit } from "#src/editor/shared/amount-units.ts";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./calibration.module.css";
import { type MeasurementRow, withValue } from "./measurement-rows.ts";

interface GridColumn {
  readonly key: Exclude<keyof Measurement, "overloaded" | "isolated" | "source">;
  readonly title: string;
  /** Omitted for a count. */
  readonly unit?: "req/s" | "ms" | "%";
}

const journeyColumns: readonly GridColumn[] = [
  { key: "ratePerSecond", title: "Rate", unit: "req/s" },
  { key: "users", title: "Users" },
  { key: "meanMs", title: "Mean", unit: "ms" },
  { key: "p50Ms", title: "p50", unit: "ms" },
  { key: "p90Ms", title: "p90", unit: "ms" },
  { key: "p95Ms", title: "p95", unit: "ms" },
  { key: "p99Ms", title: "p99", unit: "ms" },
  { key: "errorRate", title: "Errors", unit: "%" },
];

const componentColumns: readonly GridColumn[] = [
  ...journeyColumns,
  { key: "utilization", title: "Utilization", unit: "%" },
  { key: "instances", title: "Instances" },
];

interface MeasurementGridProps {
  readonly rows: readonly MeasurementRow[];
  readonly isComponent: boolean;
  /** The count that applies to a row without one. */
  readonly defaultInstances: number | undefined;
  readonly onChange: (key: number, change: (row: MeasurementRow) => MeasurementRow) => void;
  readonly onRemove: (key: number) => void;
}

/** One row of fields for each measured load. */
export function MeasurementGrid(props: MeasurementGridProps): JSX.Element {
  const { rows, isComponent, defaultInstances, onChange, onRemove } = props;
  const scope = useId();
  const columns = isComponent ? componentColumns : journeyColumns;
  return (
    <div className={styles["scroller"]}>
      <table className={styles["grid"]} aria-label="Measurements">
        <thead>
          <tr>
            <th scope="col">Source</th>
            {columns.map(({ key, title, unit }) => (
              <th key={key} scope="col">
                {unit === undefined ? title : `${title} (${unit})`}
              </th>
            ))}
            <th scope="col">Overloaded</th>
            <th scope="col">
              <VisuallyHidden>Actions</VisuallyHidden>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key: rowKey, measurement }, index) => {
            const set = (key: keyof Measurement, value?: number | true) =>
              onChange(rowKey, (row) => withValue(row, key, value));
            const suffix = `measurement ${index + 1}`;
            return (
              <tr key={rowKey}>
                <th scope="row" title={measurement.source}>
                  <bdi>{measurement.source ?? `Measurement ${index + 1}`}</bdi>
                </th>
                <FieldScope value={`${scope} ${rowKey}`}>
                  {columns.map(({ key, title, unit }) => {
                    const value = measurement[key] ?? null;
                    return (
                      <td key={key}>
                        <NumberField
                          label={`${title}, ${suffix}`}
                          hideLabel
                          {...(unit === undefined ? { integer: true, min: 1 } : { unit, isUnitHidden: true, min: 0 })}
                          max={
                            unit === "%" ? 100 : unit === undefined ? limits.measuredInstances : limits.measuredValue
                          }
                          value={unit === "%" && value !== null ? toDisplayUnit(value, "ratio") : value}
                          placeholder={key === "instances" ? String(defaultInstances ?? "") : ""}
                          // The 0 of "0.5" is typed first, and only an error rate can be 0.
                          onCommit={(typed) =>
                            set(
                              key,
                              typed === 0 && key !== "errorRate"
                                ? undefined
                                : unit === "%"
                                  ? toFileUnit(typed, "ratio")
                                  : typed,
                            )
                          }
                          onClear={() => set(key)}
                        />
                      </td>
                    );
                  })}
                </FieldScope>
                <td>
                  <input
                    type="checkbox"
                    aria-label={`Overloaded, ${suffix}`}
                    checked={measurement.overloaded === true}
                    onChange={({ target }) => set("overloaded", target.checked || undefined)}
                  />
                </td>
                <td>
                  <IconButton
                    label={`Remove ${suffix}`}
                    size="small"
                    icon={<Trash2 size={14} />}
                    onClick={() => onRemove(rowKey)}
                  />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
