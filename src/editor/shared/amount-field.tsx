import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { formatInLargerUnit, sizeUnitOf, toDisplayUnit, toFileUnit, unitLabels } from "./amount-units.ts";

export type ByteUnit = Parameters<typeof sizeUnitOf>[0];

interface AmountFieldProps {
  readonly field: Pick<SettingField, "title" | "unit" | "input" | "defaultValue" | "minimum" | "maximum">;
  /** The value in the file format's unit, or null if it's unset. */
  readonly value: number | null;
  readonly placeholder: string;
  readonly hasStepper?: boolean;
  /** Shows a size in this unit instead of in bytes. */
  readonly byteUnit?: ByteUnit | undefined;
  /** Returns an error message, or null on success. The input keeps rejected text. */
  readonly onWrite: (value: number | undefined) => string | null;
}

/** A numeric field that converts between the file format's unit and the display unit. */
export function AmountField({ field, value, placeholder, hasStepper = false, byteUnit, onWrite }: AmountFieldProps) {
  const { title, unit: fileUnit, input, defaultValue, minimum, maximum } = field;
  const [unit, scale] = byteUnit === undefined ? [unitLabels[fileUnit], 1] : sizeUnitOf(byteUnit, value ?? 0);
  const display = (amount: number): number => toDisplayUnit(amount / scale, fileUnit);
  const [min, max, stepFrom] = [minimum, maximum, defaultValue].map((amount) =>
    typeof amount === "number" ? display(amount) : undefined,
  );
  const larger = value === null || scale > 1 ? null : formatInLargerUnit(value, fileUnit);
  return (
    <NumberField
      label={title}
      value={value === null ? null : display(value)}
      placeholder={placeholder === "none" && byteUnit !== undefined ? "not set" : placeholder}
      hasStepper={hasStepper}
      integer={input === "integer" && scale === 1}
      {...definedFields({ unit, min, max, stepFrom })}
      // A placeholder such as "4 GB" or "none" takes no unit.
      isUnitHidden={
        value === null &&
        ((fileUnit === "bytes" && defaultValue !== null) || (placeholder === "none" && byteUnit === undefined))
      }
      hint={larger === null ? undefined : `Equals ${larger}.`}
      onCommit={(amount) => onWrite(toFileUnit(amount * scale, fileUnit))}
      onClear={() => onWrite(undefined)}
    />
  );
}
