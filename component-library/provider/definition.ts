import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { groupReliability, optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = v.object(optionalOutageSettings("provider"));

export default defineKind({
  id: "provider",
  title: "Provider",
  category: "zones",
  role: "container",
  wash: 1,
  summary: "A cloud provider or data center operator that hosts components.",
  keywords: [
    "cloud",
    "aws",
    "amazon web services",
    "azure",
    "google cloud",
    "gcp",
    "on premises",
    "data centre",
    "hetzner",
    "cloudflare",
    "multi-cloud",
    // Former preset names stay searchable.
    "own data centre",
    "provider that fails as a whole",
  ],
  settings,
  cost: () => noCost("The provider itself costs nothing. Its components are billed individually."),
  reliability: groupReliability,
  caption: ({ mtbfHours }) => (mtbfHours === null ? "provider" : "provider, with global outages"),
  // biome-ignore format: a table
  presets: [
    preset("aws", "AWS", {}, defined("Groups components and never fails.")),
    preset("microsoft-azure", "Microsoft Azure", {}, defined("Groups components and never fails.")),
    preset("google-cloud", "Google Cloud", {}, defined("Groups components and never fails.")),
    preset("on-premises-data-center", "On-premises data center", {}, defined("Groups components and never fails.")),
    preset("provider-with-global-outages", "Provider with global outages, 2 hours per 5 years",
      { mtbfHours: 43_830, mttrMinutes: 120 },
      estimate("One two-hour outage every five years. Provider-wide outages are rare.")),
  ],
});
