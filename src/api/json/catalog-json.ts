import { catalog } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { Catalog, Kind, Setting } from "../types.ts";

export function catalogJson(): Catalog {
  return {
    format: "plimsoll-catalog",
    version: 1,
    kinds: [...catalog.values()].map(kindJson),
    edgeSettings: edgeSettingFields.map(settingJson),
  };
}

function kindJson(kind: ComponentKind): Kind {
  return {
    id: kind.id,
    title: kind.title,
    category: kind.category,
    summary: kind.summary,
    container: kind.isContainer,
    settings: kind.form.map(settingJson),
    presets: kind.presets.map(({ id, title, settings }) => ({ id, title, settings })),
    rules: kind.rules.map(({ id, title, firesWhen, source }) => ({ id, title, firesWhen, source })),
  };
}

function settingJson(field: SettingField): Setting {
  const { minimum, maximum, choices } = field;
  return {
    name: field.name,
    title: field.title,
    help: field.help,
    unit: field.unit,
    default: field.defaultValue,
    ...definedFields({ minimum, maximum, choices }),
    source: { text: field.source.text },
  };
}
