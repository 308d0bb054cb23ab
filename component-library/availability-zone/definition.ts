import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { outageSettings, zoneOutages } from "#src/core/component-api/outage-settings.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { formatPercent } from "#src/core/util/format.ts";

export const settings = v.object({
  ...outageSettings({
    ...zoneOutages,
    groupLabel: "zone",
    source: estimate("A zone has one two-hour outage every four years."),
  }),
});

const dataCenterTiers = [
  { tier: "I", availability: 0.99671 },
  { tier: "II", availability: 0.99741 },
  { tier: "III", availability: 0.99982 },
  { tier: "IV", availability: 0.99995 },
];

export default defineKind({
  id: "availability-zone",
  title: "Availability zone",
  category: "zones",
  role: "container",
  wash: 2,
  summary: "One or more data centers in a region that fail together.",
  keywords: ["az", "zone", "data center", "data centre", "rack", "fault domain", "uptime institute"],
  settings,
  cost: () =>
    noCost(
      "A zone is free. Its components are billed individually, and cross-zone traffic is billed on the connections.",
    ),
  reliability: (config) => ({
    mtbfHours: config.mtbfHours,
    mttrMinutes: config.mttrMinutes,
    units: 1,
    unitsNeeded: 1,
    source: "Estimate: one two-hour outage every four years.",
  }),
  caption: () => "availability zone",
  presets: dataCenterTiers.map(({ tier, availability }) => ({
    id: `data-center-tier-${tier.toLowerCase()}`,
    title: `Data center, Tier ${tier}`,
    source: published(
      `${formatPercent(availability)} is widely quoted for this tier, but the Uptime Institute no longer assigns an availability to its tiers. The two-hour outage duration is an estimate.`,
      "secondary",
      "2023-06",
    ),
    settings: { mtbfHours: Math.round((2 * availability) / (1 - availability)), mttrMinutes: 120 },
  })),
});
