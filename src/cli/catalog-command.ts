import { catalog } from "#library/catalog.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { serializeKind, serializeSetting } from "#src/api/serialize-kind.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { formatJson, type OutputFlags, print } from "./standard-streams.ts";

/**
 * Prints the component types and connection settings. The JSON output includes every setting with its unit, default,
 * and source.
 */
export function printCatalog({ json }: OutputFlags): void {
  const kinds = [...catalog.values()];
  if (json) {
    print(
      formatJson({
        format: "plimsoll-catalog",
        version: 1,
        kinds: kinds.map(serializeKind),
        edgeSettings: edgeSettingFields.map(serializeSetting),
      }),
    );
    return;
  }
  for (const kind of kinds) {
    print(`${kind.id.padEnd(22)} ${kind.summary}`);
    printSettings(kind.form);
  }
  print(`${"(connection)".padEnd(22)} Calls from one component to another.`);
  printSettings(edgeSettingFields);
}

function printSettings(fields: readonly SettingField[]): void {
  for (const { name, title, defaultValue, unit } of fields.filter(({ advanced }) => !advanced))
    print(`  ${name.padEnd(24)} ${formatSetting(defaultValue, unit).padEnd(14)} ${title}`);
}
