import { maxZones } from "#src/core/design/requirements.ts";
import {
  estimate,
  optionalQuantity,
  positiveCount,
  quantity,
  type SettingSource,
} from "#src/core/design/setting-builders.ts";
import { hoursPerYear } from "#src/core/util/time-units.ts";
import type { ReliabilitySpec } from "./kind.ts";

/** Estimate: one two-hour outage every four years. */
export const zoneOutages = { mtbfHours: 35_064, mttrMinutes: 120 } as const;

/** The availability of a zone that isn't drawn, and so has no row in a report. */
export const zoneAvailability = zoneOutages.mtbfHours / (zoneOutages.mtbfHours + zoneOutages.mttrMinutes / 60);

export const zones = optionalQuantity({
  title: "Zones",
  ...positiveCount,
  maximum: maxZones,
  help: "Spreads instances, standbys, and replicas evenly over this many availability zones. Defaults to the count of the region or the design. Has no effect inside a drawn zone.",
  group: "Failure",
});

/** Outage settings for a zone or region. An outage takes down every component inside it. */
export function outageSettings(defaults: {
  readonly mtbfHours: number;
  readonly mttrMinutes: number;
  readonly groupLabel: string;
  readonly source: SettingSource;
}) {
  return {
    mtbfHours: quantity({
      title: `Time between ${defaults.groupLabel} outages`,
      unit: "hours",
      default: defaults.mtbfHours,
      minimum: 0.01,
      maximum: 1e9,
      help: "Mean hours between outages that take down every component inside (MTBF).",
      source: defaults.source,
      group: "Failure",
    }),
    mttrMinutes: quantity({
      title: "Outage duration",
      unit: "minutes",
      default: defaults.mttrMinutes,
      minimum: 0,
      maximum: 1e7,
      help: "Mean minutes until every component inside has recovered (MTTR).",
      source: defaults.source,
      group: "Failure",
    }),
  };
}

/** Outage settings for a group that doesn't fail unless `mtbfHours` is set. */
export function optionalOutageSettings(groupLabel: string) {
  return {
    mtbfHours: optionalQuantity({
      title: `Time between ${groupLabel} outages`,
      unit: "hours",
      minimum: 0.01,
      maximum: 1e9,
      help: "Mean hours between outages that take down every component inside, such as a network failure, provider outage, or bad deployment. If not set, the group never fails.",
      group: "Failure",
      advanced: true,
    }),
    mttrMinutes: quantity({
      title: "Outage duration",
      unit: "minutes",
      default: 60,
      minimum: 0,
      maximum: 1e7,
      help: "Mean minutes until every component inside has recovered. Applies only if the time between outages is set.",
      source: estimate("Placeholder of one hour. Replace it with a value from your incident history."),
      group: "Failure",
      advanced: true,
    }),
  };
}

export function groupReliability({
  mtbfHours,
  mttrMinutes,
}: {
  readonly mtbfHours: number | null;
  readonly mttrMinutes: number;
}): ReliabilitySpec {
  return mtbfHours === null
    ? {
        mtbfHours: hoursPerYear,
        mttrMinutes: 0,
        units: 1,
        unitsNeeded: 1,
        source: "A group doesn't fail by default.",
      }
    : { mtbfHours, mttrMinutes, units: 1, unitsNeeded: 1, source: "Set in the design." };
}
