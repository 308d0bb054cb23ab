import type { ComponentProps } from "react";
import { formatNumber } from "#src/core/util/format.ts";
import styles from "./compact-number-field.module.css";
import { NumberField } from "./number-field.tsx";

interface CompactNumberFieldProps extends Omit<ComponentProps<typeof NumberField>, "hideLabel" | "hint"> {
  /** Draws a dashed border, for a value that the user hasn't confirmed. */
  readonly isTentative?: boolean;
}

/**
 * A 26 px number field for a row of a list. It fills its container's width, and its error can be wider than that.
 * The label is visible only to screen readers.
 */
export function CompactNumberField({ isTentative = false, ...props }: CompactNumberFieldProps) {
  const { value, unit } = props;
  return (
    <div className={styles["compact"]} data-tentative={isTentative || undefined}>
      <NumberField {...props} hideLabel />
      {/* The input omits a lone thousands separator, which would be ambiguous once edited, so this text covers it. */}
      {value === null ? null : (
        <span className={styles["formatted"]} aria-hidden="true" data-unit={unit}>
          {formatNumber(value, { digits: 12 })}
        </span>
      )}
    </div>
  );
}
