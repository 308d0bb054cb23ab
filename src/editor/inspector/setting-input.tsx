import { RotateCcw } from "lucide-react";
import type { JsonValue } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { inSentence } from "#src/core/util/format.ts";
import { AmountField } from "#src/editor/shared/amount-field.tsx";
import { formatDefaultValue } from "#src/editor/shared/amount-units.ts";
import { GuessMark } from "#src/editor/shared/guess-mark.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/switch-field.tsx";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { useDiscardDraft } from "#src/editor/widgets/use-text-editing.ts";
import styles from "./inspector.module.css";
import { formatBounds, RangeEditor, type RangeEditorProps } from "./range-editor.tsx";
import { SourceNote } from "./setting-help-popover.tsx";
import { useRejectedEdit } from "./use-rejected-edit.ts";

export interface SettingInputProps {
  readonly field: SettingField;
  /** The value set in the design. Undefined means that the default applies. */
  readonly explicitValue: JsonValue | undefined;
  /** The inferred value that applies while the setting is unset, such as "synchronous". */
  readonly inferred?: string | undefined;
  /** True if the value was inferred. It can change automatically until the user confirms it. */
  readonly isGuessed?: boolean;
  /** True if the selected components have different values. The field stays empty until the user sets one for all. */
  readonly isMixed?: boolean;
  /** If present, the setting supports an uncertainty range. */
  readonly rangeProps?: Pick<RangeEditorProps, "likely" | "range" | "onChange"> | undefined;
  /** Sets the value in one undo step, or resets it if undefined. Returns an error message, or null on success. */
  readonly onChange: (value: JsonValue | undefined) => string | null;
}

export function SettingInput(props: SettingInputProps) {
  const { field, explicitValue, inferred, isMixed = false, isGuessed = false, rangeProps, onChange } = props;
  const { rejectedEdit, attempt, revert } = useRejectedEdit<JsonValue | undefined>(explicitValue);
  const revertDraft = useDiscardDraft(field.title);
  const change = (value: JsonValue | undefined) => attempt(value, () => onChange(value));
  const value = rejectedEdit === null ? explicitValue : rejectedEdit.value;
  const defaultText = formatDefaultValue(field);
  const placeholder = isMixed ? "mixed values" : (inferred ?? defaultText ?? "none");
  const error = rejectedEdit?.reason;
  const label = field.title;
  const revertEdit = revertDraft ?? (rejectedEdit === null ? null : revert);
  return (
    <div className={styles["setting"]} data-stated={value !== undefined && !isGuessed}>
      <div className={styles["control"]}>
        <Control
          field={field}
          value={value}
          placeholder={placeholder}
          error={error}
          label={label}
          onChoose={change}
          onWrite={onChange}
        />
        {isGuessed ? (
          <p className={styles["guessed"]}>
            <GuessMark />
            Guessed
            <button type="button" aria-label={`Confirm ${inSentence(label)}`} onClick={() => change(explicitValue)}>
              Confirm
            </button>
          </p>
        ) : null}
        {rangeProps?.range === undefined ? null : (
          <p className={styles["range"]}>Range: {formatBounds(rangeProps.range, field.unit)}</p>
        )}
      </div>
      <span className={styles["aside"]}>
        {(value === undefined || isGuessed) && revertEdit === null ? null : (
          <IconButton
            label={`${revertEdit === null ? "Reset" : "Revert"} ${inSentence(label)}`}
            size="small"
            className={styles["mini"]}
            icon={<RotateCcw size={13} />}
            onClick={revertEdit ?? (() => change(undefined))}
          />
        )}
        {rangeProps === undefined ? null : (
          <RangeEditor title={field.title} unit={field.unit} integer={field.input === "integer"} {...rangeProps} />
        )}
        <SourceNote
          title={field.title}
          help={field.help}
          defaultText={defaultText}
          range={formatAllowedRange(field)}
          source={field.source}
        />
      </span>
    </div>
  );
}

interface ControlProps {
  readonly field: SettingField;
  readonly value: JsonValue | undefined;
  readonly placeholder: string;
  readonly error: string | undefined;
  readonly label: string;
  readonly onChoose: (value: JsonValue | undefined) => void;
  /** Commits a typed value. If it's rejected, the input keeps the text and shows the error. */
  readonly onWrite: (value: JsonValue | undefined) => string | null;
}

function Control({ field, value, placeholder, error, label, onChoose, onWrite }: ControlProps) {
  switch (field.input) {
    case "number":
    case "integer":
      return (
        <AmountField
          field={field}
          value={typeof value === "number" ? value : null}
          placeholder={placeholder}
          onWrite={onWrite}
        />
      );
    case "choice":
      return (
        <SelectField
          label={label}
          value={typeof value === "string" ? value : ""}
          options={[
            { value: "", label: placeholder },
            ...(field.choices ?? []).map((choice) => ({ value: choice.value, label: choice.title })),
          ]}
          {...(error === undefined ? {} : { error })}
          onChange={(selected) => onChoose(selected === "" ? undefined : selected)}
        />
      );
    case "switch":
      return (
        <SwitchField
          label={label}
          checked={value === undefined ? field.defaultValue === true : value !== false}
          {...(error === undefined ? {} : { hint: error })}
          onChange={(checked) => onChoose(checked)}
        />
      );
    case "text":
      return (
        <TextField
          label={label}
          value={typeof value === "string" ? value : ""}
          placeholder={placeholder}
          onCommit={(text) => onWrite(text.trim() === "" ? undefined : text.trim())}
        />
      );
  }
}

function formatAllowedRange({ minimum, maximum, unit }: SettingField): string | null {
  if (minimum === undefined && maximum === undefined) return null;
  if (maximum === undefined) return `At least ${formatSetting(minimum, unit)}.`;
  if (minimum === undefined) return `At most ${formatSetting(maximum, unit)}.`;
  return `From ${formatSetting(minimum, unit)} to ${formatSetting(maximum, unit)}.`;
}
