import type { SettingSource } from "#src/core/design/setting-builders.ts";
import type { PresetRow } from "./kind.ts";

/** Creates one row of a component type's preset table. */
export function preset(id: string, title: string, settings: PresetRow["settings"], source?: SettingSource): PresetRow {
  return { id, title, settings, source };
}

/** The failure settings of a self-hosted instance that crashes twice a year and restarts on its own. */
export const automaticRestart = { mtbfHours: 4380, mttrMinutes: 5, commonCauseShare: 0.1 };

/** The same for an instance that takes an hour to restore. */
export const manualRecovery = { ...automaticRestart, mttrMinutes: 60 };
