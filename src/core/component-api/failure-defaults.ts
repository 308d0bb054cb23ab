import type { UnknownRecord } from "#src/core/util/collections.ts";
import { applySla } from "./sla.ts";

interface FailureSettings {
  readonly mtbfHours: number;
  readonly mttrMinutes: number;
  readonly promisedAvailability: number | null;
  readonly commonCauseShare: number;
}

/**
 * Applies failure defaults that depend on other settings. A managed service without an explicit MTBF or MTTR gets the
 * provider's SLA. An explicit MTBF or MTTR turns off common-cause failures by default, so that the values apply as
 * entered.
 * @param managedSla The typical provider SLA. Undefined if the type has only one billing model.
 */
export function withFailureDefaults<Settings extends object>(
  settings: Settings,
  input: UnknownRecord,
  managedSla: number | undefined,
): Settings {
  if (!hasFailureSettings(settings)) return settings;
  const hasExplicitTimes = "mtbfHours" in input || "mttrMinutes" in input;
  const isManaged = "billing" in settings && settings.billing !== "machines";
  if (managedSla !== undefined && isManaged && !hasExplicitTimes && settings.promisedAvailability === null)
    return applySla({ ...settings, promisedAvailability: managedSla });
  return hasExplicitTimes && !("commonCauseShare" in input) ? { ...settings, commonCauseShare: 0 } : settings;
}

function hasFailureSettings<Settings extends object>(settings: Settings): settings is Settings & FailureSettings {
  return "promisedAvailability" in settings && "commonCauseShare" in settings;
}
