import * as v from "valibot";
import { outageSettings } from "#src/core/component-api/outage-settings.ts";
import { byDefinition, choice, estimate } from "#src/core/design/setting-builders.ts";
export const settings = v.object({
  ...outageSettings({
    mtbfHours: 175_320,
    mttrMinutes: 240,
    groupLabel: "region",
    source: estimate("0.05 region-wide outages per year, each lasting four hours."),
  }),
  recovery: choice({
    title: "Disaster recovery strategy",
    default: "as-drawn",
    choices: [
      { value: "as-drawn", title: "Infer from the diagram" },
      { value: "backup-and-restore", title: "Backup and restore" },
      { value: "pilot-light", title: "Pilot light: data replicated, servers off" },
      { value: "warm-standby", title: "Warm standby: scaled-down deployment" },
      { value: "active-active", title: "Active-active" },
    ],
    help: "Sets the typical RTO and RPO. By default, they're inferred from the other regions, or else from database backups. Availability depends only on the diagram.",
    source: byDefinition,
    group: "Failure",
  }),
});
