import type { ReactNode } from "react";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import styles from "./inline-field.module.css";

interface InlineFieldProps {
  /** Keeps this field's rejected text apart from other fields with the same label. */
  readonly scope: string;
  /** Set if the placeholder is the value in use, so that it looks like a value. */
  readonly isAssumed?: boolean;
  /** Shows a dollar sign before the amount. */
  readonly isMoney?: boolean;
  /** A `CompactNumberField`, or a `SelectField` with a hidden label. */
  readonly children: ReactNode;
}

/** A field in a list row. The row sets its width with `--field-width`. */
export function InlineField({ scope, isAssumed = false, isMoney = false, children }: InlineFieldProps) {
  return (
    <div className={styles["inline"]} data-assumed={isAssumed || undefined} data-money={isMoney || undefined}>
      <FieldScope value={scope}>{children}</FieldScope>
    </div>
  );
}
