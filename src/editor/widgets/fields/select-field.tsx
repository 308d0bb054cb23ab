import { ChevronDown } from "lucide-react";
import { unique } from "#src/core/util/collections.ts";
import { classNames } from "../class-names.ts";
import styles from "./field.module.css";
import { Field, type FieldProps } from "./field.tsx";
import { useIsDisabled } from "./field-store.ts";
import type { Option } from "./options.ts";

interface SelectOption<Value extends string> extends Option<Value> {
  /** A heading. Options that have one follow the others. */
  readonly group?: string;
  readonly disabled?: boolean;
}

interface SelectFieldProps<Value extends string> extends FieldProps {
  readonly value: Value;
  readonly options: readonly SelectOption<Value>[];
  readonly onChange: (value: Value) => void;
  readonly disabled?: boolean;
}

export function SelectField<Value extends string>({
  value,
  options,
  onChange,
  disabled,
  ...field
}: SelectFieldProps<Value>) {
  const isDisabled = useIsDisabled(disabled);
  const renderOptions = (group: string | undefined) =>
    options
      .filter((option) => option.group === group)
      .map((option) => (
        <option key={option.value} value={option.value} disabled={option.disabled}>
          {option.label}
        </option>
      ));
  return (
    <Field {...field}>
      {(ids) => (
        <span className={styles["box"]} data-invalid={field.error !== undefined}>
          <select
            {...ids}
            className={classNames(styles["input"], styles["select"])}
            value={value}
            disabled={isDisabled}
            onChange={(event) => {
              const chosen = options.find((option) => option.value === event.target.value);
              if (chosen !== undefined) onChange(chosen.value);
            }}
          >
            {renderOptions(undefined)}
            {unique(options.flatMap(({ group }) => group ?? [])).map((group) => (
              <optgroup key={group} label={group}>
                {renderOptions(group)}
              </optgroup>
            ))}
          </select>
          <span className={styles["chevron"]} aria-hidden="true">
            <ChevronDown />
          </span>
        </span>
      )}
    </Field>
  );
}
