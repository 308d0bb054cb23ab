import type { JSX, ReactNode } from "react";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useLabelsWithDrafts } from "#src/editor/widgets/fields/use-text-editing.ts";
import { InspectorGroup } from "./inspector-group.tsx";
import { summarizeSettings } from "./setting-groups.ts";
import { SettingInput } from "./setting-input.tsx";
import type { SettingsForm } from "./settings-form.ts";

interface SettingsGroupProps {
  readonly form: SettingsForm;
  readonly title: string;
  readonly fields: readonly SettingField[];
  /** Replaces the summary of the settings. */
  readonly summary?: ReactNode;
  /** The result of the settings, which appears above them. The open group then has no summary. */
  readonly result?: ReactNode;
  /** Hides the group, unless one of its settings needs attention. */
  readonly isHidden?: boolean;
  readonly children?: ReactNode;
}

export function SettingsGroup({
  form,
  title,
  fields,
  summary,
  result,
  isHidden = false,
  children,
}: SettingsGroupProps): JSX.Element | null {
  // A field with rejected input must stay mounted, to apply the input when another setting makes it valid.
  const hasRejectedInput = useLabelsWithDrafts(fields.map((field) => field.title)).length > 0;
  const isRequested = useUi(
    settingsRequestSlice,
    (request) => request?.table !== "design" && fields.some(({ name }) => name === request?.setting),
  );
  if (isHidden && !hasRejectedInput && !isRequested) return null;
  return (
    <InspectorGroup
      title={title}
      summary={summary ?? summarizeSettings(fields, form.values)}
      openSummary={result === undefined ? undefined : null}
      isHeldOpen={hasRejectedInput || isRequested}
    >
      {result}
      <div>
        {fields.map(({ name }) => (
          <SettingInput key={name} form={form} name={name} />
        ))}
        {children}
      </div>
    </InspectorGroup>
  );
}
