import type { DesignEdge } from "#src/core/design/document.ts";
import { edgeSettingFields, edgeSettingsOf, settingsByJourney } from "#src/core/design/edge-settings.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { formatSetting } from "../text/format-setting.ts";
import { guessedFromDiagram, setInDesign } from "./assumptions.ts";
import type { Assumption } from "./explanation.ts";

/** Lists the settings that an edge sets, except those in `overridden`. */
export function edgeAssumptions(edge: DesignEdge, overridden: readonly string[] = []): readonly Assumption[] {
  return edgeSettingFields.flatMap(({ name, title, unit }) => {
    const value = edgeSettingsOf(edge)[name];
    if (value === undefined || overridden.includes(name)) return [];
    const summary = settingsByJourney.includes(name) ? "per journey" : "yes";
    const isDefault = isGuessed(edge, name);
    return {
      setting: title,
      value: typeof value === "object" ? summary : formatSetting(value, unit),
      source: isDefault ? guessedFromDiagram : setInDesign,
      isDefault,
    };
  });
}
