import { classNames } from "../class-names.ts";
import styles from "./color-picker.module.css";

const colorOptions = [
  [null, "No color"],
  ["yellow", "Yellow"],
  ["green", "Green"],
  ["violet", "Violet"],
  ["grey", "Gray"],
] as const;

type Color = (typeof colorOptions)[number][0];

interface ColorPickerProps {
  readonly label: string;
  readonly value: Color;
  readonly onChange: (color: Color) => void;
}

export function ColorPicker({ label, value, onChange }: ColorPickerProps) {
  return (
    <fieldset className={styles["choice"]}>
      <legend className={styles["legend"]}>{label}</legend>
      {colorOptions.map(([color, name]) => (
        <label key={name} className={classNames(styles["offer"])} title={name} data-colour={color ?? undefined}>
          <input
            type="radio"
            name={label}
            aria-label={name}
            checked={value === color}
            onChange={() => onChange(color)}
          />
        </label>
      ))}
    </fieldset>
  );
}
