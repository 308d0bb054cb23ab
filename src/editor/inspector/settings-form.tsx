import { ChevronRight } from "lucide-react";
import { useState } from "react";
import type { Guesses, JsonValue, Ranges, SettingRange, Settings } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { inSentence } from "#src/core/util/format.ts";
import { useLabelsWithDrafts } from "#src/editor/widgets/use-text-editing.ts";
import styles from "./inspector.module.css";
import { SettingInput, type SettingInputProps } from "./setting-input.tsx";

interface SettingsFormProps {
  readonly fields: readonly SettingField[];
  readonly values: Settings;
  /** Marks the settings whose values were set by inference. */
  readonly guessed?: Guesses | undefined;
  readonly inferred?: ReadonlyMap<string, string>;
  /** The names of settings that differ across the selected components. */
  readonly mixed?: ReadonlySet<string>;
  readonly onChange: (field: SettingField, value: JsonValue | undefined) => string | null;
  /** If present, numeric settings support uncertainty ranges. */
  readonly ranges?: FormRanges;
}

export interface FormRanges {
  readonly bySetting: Ranges | undefined;
  /** Returns a setting's effective value, null if it has none, or undefined if it can't have an uncertainty range. */
  readonly likelyOf: (field: SettingField) => number | null | undefined;
  readonly onChange: (field: SettingField, range: SettingRange | undefined) => string | null;
}

/** Generates a form from setting definitions, by group. Advanced settings are collapsed unless they've been changed. */
export function SettingsForm({ fields, ...rest }: SettingsFormProps) {
  const groups = new Map<string, SettingField[]>();
  for (const field of fields) {
    const group = groups.get(field.group);
    if (group === undefined) groups.set(field.group, [field]);
    else group.push(field);
  }
  return [...groups].map(([group, members]) => <Group key={group} title={group} fields={members} {...rest} />);
}

function Group({ title, fields, ...rest }: SettingsFormProps & { readonly title: string }) {
  const [isOpen, setOpen] = useState(false);
  // Don't collapse a field that has rejected input. It must stay mounted to apply the input if it becomes valid.
  const rejected = useLabelsWithDrafts(fields.map((field) => field.title));
  const isAlwaysVisible = (field: SettingField) =>
    !field.advanced ||
    rejected.includes(field.title) ||
    rangeOf(field, rest.ranges) !== undefined ||
    Object.hasOwn(rest.values, field.name) ||
    rest.mixed?.has(field.name) === true;
  const collapsed = fields.filter((field) => !isAlwaysVisible(field));
  const visible = isOpen ? fields : fields.filter(isAlwaysVisible);
  return (
    <section className={styles["section"]}>
      <h3>{title === "" ? "Settings" : title}</h3>
      {visible.map((field) => (
        <SettingInput
          key={field.name}
          field={field}
          explicitValue={Object.hasOwn(rest.values, field.name) ? rest.values[field.name] : undefined}
          inferred={rest.inferred?.get(field.name)}
          isGuessed={rest.guessed?.[field.name] !== undefined}
          isMixed={rest.mixed?.has(field.name) === true}
          rangeProps={rangePropsFor(field, rest.ranges)}
          onChange={(value) => rest.onChange(field, value)}
        />
      ))}
      {collapsed.length === 0 ? null : (
        <button type="button" className={styles["fold"]} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          <ChevronRight size={13} className={styles["chevron"]} aria-hidden="true" />
          <span>
            {isOpen
              ? "Hide advanced settings"
              : `${collapsed.length} more: ${collapsed.map((field) => inSentence(field.title)).join(", ")}`}
          </span>
        </button>
      )}
    </section>
  );
}

function rangeOf(field: SettingField, ranges: FormRanges | undefined): SettingRange | undefined {
  const bySetting = ranges?.bySetting;
  return bySetting !== undefined && Object.hasOwn(bySetting, field.name) ? bySetting[field.name] : undefined;
}

function rangePropsFor(field: SettingField, ranges: FormRanges | undefined): SettingInputProps["rangeProps"] {
  if (ranges === undefined) return undefined;
  const likely = ranges.likelyOf(field);
  if (likely === undefined) return undefined;
  return { likely, range: rangeOf(field, ranges), onChange: (range) => ranges.onChange(field, range) };
}
