import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { fieldUnit, formatInLargerUnit, toDisplayUnit, toFileUnit } from "./amount-units.ts";

interface AmountFieldProps {
  readonly field: Pick<SettingField, "title" | "unit" | "input" | "defaultValue" | "minimum" | "maximum">;
  /** The value in the file format's unit, or null if it's unset. */
  readonly value: number | null;
  readonly placeholder: string;
  readonly hasStepper?: boolean;
  /** Returns an error message, or null on success. The input keeps rejected text. */
  readonly onWrite: (value: number | undefined) => string | null;
}

/** A numeric field that converts between the file format's unit and the display unit. */
export function AmountField({ field, value, placeholder, hasStepper = false, onWrite }: AmountFieldProps) {
  const { title, unit: fileUnit, input, defaultValue, minimum, maximum } = field;
  const { unit } = fieldUnit(fileUnit);
  const larger = value === null ? null : formatInLargerUnit(value, fileUnit);
  return (
    <NumberField
      label={title}
      value={value === null ? null : toDisplayUnit(value, fileUnit)}
      placeholder={placeholder}
      hasStepper={hasStepper}
      integer={input === "integer"}
      {...definedFields({ unit })}
      // A placeholder such as "4 GB" or "none" takes no unit.
      isUnitHidden={value === null && (fileUnit === "bytes" ? defaultValue !== null : placeholder === "none")}
      {...(minimum === undefined ? {} : { min: toDisplayUnit(minimum, fileUnit) })}
      {...(maximum === undefined ? {} : { max: toDisplayUnit(maximum, fileUnit) })}
      {...(typeof defaultValue === "number" ? { stepFrom: toDisplayUnit(defaultValue, fileUnit) } : {})}
      {...(larger === null ? {} : { hint: `Equals ${larger}.` })}
      onCommit={(amount) => onWrite(toFileUnit(amount, fileUnit))}
      onClear={() => onWrite(undefined)}
    />
  );
}
