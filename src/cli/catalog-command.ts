import { catalog } from "#library/catalog.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { catalogJson } from "#src/api/json/catalog-json.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { formatJson, type OutputFlags, print } from "./standard-streams.ts";

/**
 * Prints the component types and connection settings. The JSON output includes every setting with its unit, default,
 * and source.
 */
export function printCatalog({ json }: OutputFlags): void {
  if (json) {
    print(formatJson(catalogJson()));
    return;
  }
  for (const kind of catalog.values()) {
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
