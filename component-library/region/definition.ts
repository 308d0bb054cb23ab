import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { outageSettings, zones } from "#src/core/component-api/outage-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { choice, defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.object({
  zones,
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
    group: "Failure",
  }),
});

const strategySource = defined(
  "Sets a disaster recovery strategy. The Data page compares its typical RTO and RPO with your targets.",
);

export default defineKind({
  id: "region",
  title: "Region",
  category: "zones",
  role: "container",
  summary: "A cloud region or a standalone data center.",
  keywords: [
    "geography",
    "data center",
    "data centre",
    "cloud region",
    "aws region",
    "multi-region",
    "us-east-1",
    "geo-redundancy",
  ],
  settings,
  cost: () =>
    noCost("The region itself costs nothing. Its components and cross-region connections are billed individually."),
  reliability: (settings) => ({
    mtbfHours: settings.mtbfHours,
    mttrMinutes: settings.mttrMinutes,
    units: 1,
    unitsNeeded: 1,
    source: "Estimate: 0.05 outages per year, each lasting four hours.",
  }),
  caption: () => "region",
  // biome-ignore format: a table
  presets: [
    preset("backup-and-restore", "Region, backup and restore", { recovery: "backup-and-restore" }, strategySource),
    preset("pilot-light", "Region, pilot light", { recovery: "pilot-light" }, strategySource),
    preset("warm-standby", "Region, warm standby", { recovery: "warm-standby" }, strategySource),
    preset("active-active", "Region, active-active", { recovery: "active-active" }, strategySource),
  ],
});
