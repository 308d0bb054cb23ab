import { CircleAlert } from "lucide-react";
import { type ReactNode, useId } from "react";
import { VisuallyHidden } from "../visually-hidden.tsx";
import styles from "./field.module.css";

interface FieldIds {
  readonly id: string;
  readonly "aria-describedby": string | undefined;
  readonly "aria-invalid": true | undefined;
}

export interface FieldProps {
  readonly label: ReactNode;
  readonly hint?: ReactNode;
  /** A validation message. The field keeps the typed text. */
  readonly error?: ReactNode;
  readonly hideLabel?: boolean;
}

/** Lays out a label, a control, and a hint or error, and associates them for screen readers. */
export function Field({
  label,
  hint,
  error,
  hideLabel = false,
  children,
}: FieldProps & { readonly children: (ids: FieldIds) => ReactNode }) {
  const id = useId();
  const noteId = `${id}-note`;
  const hasNote = error !== undefined || (hint !== undefined && hint !== null);
  const labelElement = (
    <label htmlFor={id} className={styles["label"]}>
      {label}
    </label>
  );
  return (
    <div className={styles["field"]}>
      {hideLabel ? <VisuallyHidden>{labelElement}</VisuallyHidden> : labelElement}
      {children({
        id,
        "aria-describedby": hasNote ? noteId : undefined,
        "aria-invalid": error === undefined ? undefined : true,
      })}
      {hasNote ? (
        <div id={noteId} aria-live="polite" className={styles[error === undefined ? "hint" : "error"]}>
          {error === undefined ? null : <CircleAlert />}
          {error ?? hint}
        </div>
      ) : null}
    </div>
  );
}
