import type { KeyboardEvent } from "react";
import { classNames } from "../class-names.ts";
import { isComposing } from "../shortcuts.ts";
import styles from "./field.module.css";
import { Field, type FieldProps } from "./field.tsx";
import { type CommitHandler, useTextEditing } from "./use-text-editing.ts";

interface TextFieldProps extends Omit<FieldProps, "label"> {
  readonly label: string;
  readonly value: string;
  /** Called on every keystroke, and again with the trimmed text on blur. `before` is the value before the edit. */
  readonly onCommit: CommitHandler<[text: string, before: string]>;
  /** Returns the value to use if the field is left empty, given its previous value. Defaults to an empty string. */
  readonly ifEmpty?: (before: string) => string;
  /** Commits on Enter or blur instead. */
  readonly isDeferred?: boolean;
  readonly onLeave?: () => void;
  readonly multiline?: boolean;
  readonly placeholder?: string;
  readonly maxLength?: number;
  readonly autoComplete?: string;
  readonly disabled?: boolean;
}

/** A text input that commits on every keystroke. Rejected text stays in the field with an error. */
export function TextField({
  label,
  value,
  onCommit,
  ifEmpty = () => "",
  isDeferred = false,
  onLeave,
  multiline = false,
  placeholder,
  maxLength,
  autoComplete = "off",
  disabled,
  error,
  ...field
}: TextFieldProps) {
  const editor = useTextEditing({
    label,
    committedText: value,
    isDeferred,
    commit: (text, before) => onCommit(text, before) ?? null,
    normalize: (text, before) => (multiline ? text.trimEnd() : text.trim()) || ifEmpty(before),
    ...(onLeave && { onLeave }),
  });
  const displayedError = editor.error ?? error;
  const shared = {
    ...editor.handlers,
    value: editor.text,
    placeholder,
    maxLength,
    disabled,
    onKeyDown: (event: KeyboardEvent<HTMLElement>) => {
      if (isComposing(event)) return;
      if (event.key === "Enter" && (!multiline || event.ctrlKey || event.metaKey)) editor.finishEditing();
      if (event.key === "Escape") event.currentTarget.blur();
    },
  };
  return (
    <Field {...field} label={label} error={displayedError}>
      {(ids) => (
        <span className={styles["box"]} data-invalid={displayedError !== undefined}>
          {multiline ? (
            <textarea {...ids} {...shared} className={classNames(styles["input"], styles["area"])} />
          ) : (
            <input {...ids} {...shared} type="text" autoComplete={autoComplete} className={styles["input"]} />
          )}
        </span>
      )}
    </Field>
  );
}
