import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";

export function serializeKind(kind: ComponentKind) {
  const { id, title, category, role, summary, keywords } = kind;
  return {
    id,
    title,
    category,
    role,
    summary,
    keywords,
    container: kind.isContainer,
    settings: kind.form.map(serializeSetting),
    presets: kind.presets,
    rules: kind.rules.map(({ id, title, firesWhen, source }) => ({ id, title, firesWhen, source })),
  };
}

export function serializeSetting({
  name,
  title,
  help,
  unit,
  input,
  defaultValue,
  optional,
  source,
  ...limits
}: SettingField) {
  const { minimum, maximum, choices } = limits;
  return {
    name,
    title,
    help,
    unit,
    type: input,
    default: defaultValue,
    optional,
    ...definedFields({ minimum, maximum, choices }),
    source,
  };
}
