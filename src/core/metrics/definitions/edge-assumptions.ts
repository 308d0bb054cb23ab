import type { DesignEdge } from "#src/core/design/document.ts";
import {
  type EdgeSettingName,
  edgeSettingFields,
  edgeSettingsOf,
  settingsByJourney,
} from "#src/core/design/edge-settings.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { formatSetting } from "../text/format-setting.ts";
import { formatDefaultSource, guessedFromDiagram, setInDesign } from "./assumptions.ts";
import type { Assumption } from "./explanation.ts";

/**
 * Lists the requested settings of an edge as assumptions, each with the source of its value: the design, a guess, or
 * the default.
 */
export function edgeAssumptions(edge: DesignEdge, names: readonly EdgeSettingName[]): readonly Assumption[] {
  const explicit = edgeSettingsOf(edge);
  return edgeSettingFields
    .filter(({ name }) => names.includes(name))
    .map(({ name, title, unit, defaultValue, source }) => {
      const value = explicit[name];
      return {
        setting: title,
        value:
          typeof value === "object"
            ? settingsByJourney.includes(name)
              ? "per journey"
              : "yes"
            : formatSetting(value ?? defaultValue, unit),
        source:
          value === undefined ? formatDefaultSource(source) : isGuessed(edge, name) ? guessedFromDiagram : setInDesign,
        isDefault: value === undefined || isGuessed(edge, name),
      };
    });
}
