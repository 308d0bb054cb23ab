import { type ReactNode, useId } from "react";
import type { Option } from "./options.ts";
import styles from "./segmented-control.module.css";

interface SegmentedControlProps<Value extends string | number> {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly (Option<Value> & { readonly icon?: ReactNode })[];
  readonly onChange: (value: Value) => void;
  readonly disabled?: boolean;
}

/** A row of mutually exclusive options. It's a radio group, so the arrow keys move between them. */
export function SegmentedControl<Value extends string | number>({
  label,
  value,
  options,
  onChange,
  disabled = false,
}: SegmentedControlProps<Value>) {
  const name = useId();
  return (
    <fieldset className={styles["group"]} aria-label={label} disabled={disabled}>
      {options.map((option) => (
        <label key={option.value} className={styles["option"]}>
          <input
            type="radio"
            name={name}
            value={option.value}
            checked={option.value === value}
            onChange={() => onChange(option.value)}
          />
          {option.icon}
          {option.label}
        </label>
      ))}
    </fieldset>
  );
}
