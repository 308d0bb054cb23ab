import { optionalQuantity } from "#src/core/design/setting-builders.ts";
import type { ReliabilitySpec } from "./kind.ts";

/** The assumed outage duration, used to derive an MTBF from an SLA. */
const slaOutageMinutes = 60;

export const promisedAvailability = optionalQuantity({
  title: "Availability SLA",
  unit: "ratio",
  minimum: 0.5,
  maximum: 0.999_999_999,
  help: "The provider's SLA for the whole managed service, regardless of instance count. If set, it overrides MTBF and MTTR.",
  group: "Failure",
});

/** If an SLA is set, replaces MTBF and MTTR with one-hour outages that add up to the SLA's allowed downtime. */
export function applySla<
  Settings extends {
    readonly promisedAvailability: number | null;
    readonly mtbfHours: number;
    readonly mttrMinutes: number;
  },
>(settings: Settings): Settings {
  const { promisedAvailability: sla } = settings;
  if (sla === null) return settings;
  const hours = slaOutageMinutes / 60;
  // At the highest SLA, rounding would exceed the maximum MTBF.
  return { ...settings, mtbfHours: Math.min(1e9, (hours * sla) / (1 - sla)), mttrMinutes: slaOutageMinutes };
}

/** Applies the SLA or common-cause fraction from the settings to a component type's reliability. */
export function applyReliabilitySettings(settings: object, reliability: ReliabilitySpec): ReliabilitySpec {
  const sla = "promisedAvailability" in settings ? settings.promisedAvailability : null;
  if (typeof sla === "number")
    return { ...reliability, basis: "service-level", source: "The provider's SLA for the whole service." };
  const fraction = "commonCauseShare" in settings ? settings.commonCauseShare : 0;
  return typeof fraction === "number" && fraction > 0 ? { ...reliability, commonCauseShare: fraction } : reliability;
}
