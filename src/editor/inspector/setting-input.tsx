import { Check, RotateCcw } from "lucide-react";
import { type JSX, type ReactNode, type RefObject, useEffect, useRef } from "react";
import type { JsonValue } from "#src/core/design/document.ts";
import { ownField } from "#src/core/design/json-value.ts";
import { isFromPercentiles } from "#src/core/design/service-percentiles.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { capitalize, formatNumber, inSentence } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { AmountField, type ByteUnit } from "#src/editor/shared/amount-field.tsx";
import { formatDefaultValue } from "#src/editor/shared/amount-units.ts";
import { formatBounds, RangeEditor } from "#src/editor/shared/range-editor.tsx";
import { closeSettings, settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useIsDisabled } from "#src/editor/widgets/fields/field-store.ts";
import type { Option } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { useDiscardDraft } from "#src/editor/widgets/fields/use-text-editing.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { DistributionDetails, DistributionSelect } from "./distribution-input.tsx";
import { FieldRow, type FieldRowProps } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { countSettings } from "./setting-groups.ts";
import { SourceNote } from "./setting-help-popover.tsx";
import type { SettingsForm } from "./settings-form.ts";
import { useRejectedEdit } from "./use-rejected-edit.ts";

interface SettingInputProps extends Pick<FieldRowProps, "layout"> {
  readonly form: SettingsForm;
  readonly name: string;
  /** Replaces the setting's title. */
  readonly label?: string | undefined;
  readonly byteUnit?: ByteUnit | undefined;
  readonly note?: ReactNode;
  /** Commits text on Enter or blur, and not on each keystroke. */
  readonly isDeferred?: boolean;
  /** The value that applies while the setting is unset, if that isn't its default. */
  readonly fallback?: number | string | undefined;
  /** Shows a choice as a row of buttons with these labels. */
  readonly segments?: readonly Option[] | undefined;
}

/** The units in which engineers quote these sizes. */
const byteUnits: Readonly<Record<string, ByteUnit>> = {
  storedBytes: "GB",
  diskBytes: "GB",
  ramBytes: "GB",
  requestBytes: "kB",
  responseBytes: "kB",
};

/** One setting as a labeled row. Renders nothing if the form doesn't have it. */
export function SettingInput(props: SettingInputProps): JSX.Element | null {
  const field = props.form.fields.find(({ name }) => name === props.name);
  return field === undefined ? null : <SettingRow {...props} field={{ ...field, title: props.label ?? field.title }} />;
}

function SettingRow({
  form,
  field,
  note,
  fallback,
  segments,
  layout,
  byteUnit,
  isDeferred = false,
}: SettingInputProps & { readonly field: SettingField }): JSX.Element {
  const { name, title } = field;
  const { values, ranges } = form;
  const explicitValue = ownField(values, name);
  const { rejectedEdit, attempt, revert } = useRejectedEdit<JsonValue | undefined>(explicitValue);
  const revertEdit = useDiscardDraft(title) ?? (rejectedEdit === null ? null : revert);
  const row = useRequestedFocus(name);
  const write = (next: JsonValue | undefined): string | null => form.onChange(field, next);
  const choose = (next: JsonValue | undefined): void => attempt(next, () => write(next));
  const value = rejectedEdit === null ? explicitValue : rejectedEdit.value;
  const isGuessed = form.guessed?.[name] !== undefined;
  const guessNote = form.guessNoteOf?.(name) ?? "guessed";
  const calibration = form.calibrationOf?.(name) ?? null;
  const percentilesNote = isFromPercentiles(values, name)
    ? name === "variability"
      ? "unused"
      : "from percentiles"
    : null;
  const isMixed = form.mixed?.has(name) === true;
  const likely = ranges?.likelyOf(field);
  const range = ranges?.bySetting?.[name];
  // Some defaults depend on other settings, as capacity does on concurrency.
  const inUse = form.resolved?.[name];
  const resolved = explicitValue === undefined ? inUse : undefined;
  const shownNumber = explicitValue === undefined ? (resolved ?? likely) : undefined;
  const derived = typeof shownNumber === "number" && shownNumber !== field.defaultValue;
  const derivedDefault = typeof resolved === "string" || typeof resolved === "boolean" ? resolved : field.defaultValue;
  const effective = {
    ...field,
    defaultValue: fallback ?? (derived ? roundToDigits(shownNumber, 4) : derivedDefault),
  };
  const isFitted =
    ["concurrency", "capacityPerSecond", "latencyMs"].includes(name) &&
    Math.abs(Number(inUse) / Number(explicitValue) - 1) > 0.02;
  const isOfReads = name === "capacityPerSecond" && Math.abs(Number(likely) / Number(inUse) - 1) > 0.02;
  const tools = (
    <>
      {isGuessed ? (
        <IconButton
          label={`Confirm ${inSentence(title)}`}
          size="small"
          icon={<Check size={13} />}
          onClick={() => choose(explicitValue)}
        />
      ) : null}
      {(value === undefined || isGuessed) && revertEdit === null ? null : (
        <IconButton
          label={`${revertEdit === null ? "Reset" : "Revert"} ${inSentence(title)}`}
          size="small"
          icon={<RotateCcw size={13} />}
          onClick={revertEdit ?? (() => choose(undefined))}
        />
      )}
      {ranges === undefined || likely === undefined ? null : (
        <RangeEditor
          title={isOfReads ? `${title} (plain reads)` : title}
          unit={field.unit}
          integer={field.input === "integer"}
          likely={likely}
          range={range}
          onChange={(next) => ranges.onChange(field, next)}
        />
      )}
      <SourceNote field={field} />
    </>
  );
  return (
    <>
      <FieldRow
        ref={row}
        note={isGuessed ? guessNote : calibration === null ? (percentilesNote ?? note) : capitalize(calibration)}
        tools={tools}
        layout={layout}
        onFocus={() => form.onFocusChange?.(name)}
        onBlur={({ currentTarget, relatedTarget }) => {
          // The row's tools open dialogs, which render outside it.
          if (!currentTarget.contains(relatedTarget) && !relatedTarget?.closest("[role=dialog]"))
            form.onFocusChange?.(null);
        }}
      >
        <Control
          form={form}
          field={effective}
          value={value}
          placeholder={isMixed ? "mixed" : (form.inferred?.get(name) ?? formatDefaultValue(effective)) || "none"}
          error={rejectedEdit?.reason}
          segments={isMixed ? undefined : segments}
          byteUnit={byteUnit ?? byteUnits[name]}
          isDeferred={isDeferred}
          onChoose={choose}
          onWrite={write}
        />
      </FieldRow>
      {field.input === "distribution" ? <DistributionDetails form={form} onWrite={write} /> : null}
      {isFitted ? (
        <p className={styles["remark"]}>Adjusted to {formatNumber(Number(inUse))} to fit your other values</p>
      ) : null}
      {range === undefined ? null : (
        <p className={styles["remark"]}>
          Range{isOfReads ? " for plain reads" : ""}: {formatBounds(range, field.unit)}
        </p>
      )}
    </>
  );
}

/** Focuses the row's control when `showSettings` asks for this setting. */
export function useRequestedFocus(name: string): RefObject<HTMLDivElement | null> {
  const session = useSessionCommands();
  const row = useRef<HTMLDivElement>(null);
  const isRequested = useUi(
    settingsRequestSlice,
    (request) => request?.table !== "design" && request?.setting === name,
  );
  useEffect(() => {
    if (!isRequested) return;
    row.current?.querySelector<HTMLElement>("input:not([type=radio]), input:checked, select, [aria-haspopup]")?.focus();
    closeSettings(session);
  }, [session, isRequested]);
  return row;
}

interface ControlProps extends Pick<SettingInputProps, "form" | "segments" | "byteUnit" | "isDeferred"> {
  readonly field: SettingField;
  readonly value: JsonValue | undefined;
  readonly placeholder: string;
  readonly error: string | undefined;
  readonly onChoose: (value: JsonValue | undefined) => void;
  /** Commits a typed value. If it's rejected, the input keeps the text and shows the error. */
  readonly onWrite: (value: JsonValue | undefined) => string | null;
}

function Control({
  form,
  field,
  value,
  placeholder,
  error,
  segments,
  byteUnit,
  isDeferred = false,
  onChoose,
  onWrite,
}: ControlProps): JSX.Element {
  const isLocked = useIsDisabled();
  const label = field.title;
  if (segments !== undefined) {
    return (
      <div>
        <span aria-hidden="true">{label}</span>
        <SegmentedControl
          label={label}
          value={String(value ?? field.defaultValue)}
          options={segments}
          disabled={isLocked}
          onChange={onChoose}
        />
        {error === undefined ? null : (
          <p role="alert" className={styles["error"]}>
            {error}
          </p>
        )}
      </div>
    );
  }
  switch (field.input) {
    case "number":
    case "integer":
      return (
        <AmountField
          field={field}
          value={typeof value === "number" ? value : null}
          placeholder={placeholder}
          hasStepper={countSettings.includes(field.name)}
          byteUnit={byteUnit}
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
            ...(field.choices ?? [])
              .filter((choice) => choice.value !== "")
              .filter(({ value: id, title }) => id !== "not-stated" || title !== placeholder || id === value)
              .map((choice) => ({ value: choice.value, label: choice.title })),
          ]}
          {...definedFields({ error })}
          onChange={(selected) => onChoose(selected === "" ? undefined : selected)}
        />
      );
    case "switch":
      return (
        <SwitchField
          label={label}
          checked={value === undefined ? field.defaultValue === true : value !== false}
          {...definedFields({ hint: error })}
          onChange={onChoose}
        />
      );
    case "distribution":
      return <DistributionSelect {...{ form, label, value, placeholder, error, onChoose }} />;
    case "text":
      return (
        <TextField
          label={label}
          value={typeof value === "string" ? value : ""}
          placeholder={placeholder}
          error={error}
          isDeferred={isDeferred}
          onCommit={(text) => onWrite(text.trim() === "" ? undefined : text.trim())}
        />
      );
  }
}
