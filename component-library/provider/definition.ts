import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { groupReliability, optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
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
  version: 1,
  settings,
  cost: () => noCost("The provider itself costs nothing. Its components are billed individually."),
  serving: null,
  visit: null,
  reliability: groupReliability,
  caption: ({ mtbfHours }) => (mtbfHours === null ? "provider" : "provider, with global outages"),
  presets: [
    { id: "aws", title: "AWS", source: defined("Groups components and never fails."), settings: {} },
    {
      id: "microsoft-azure",
      title: "Microsoft Azure",
      source: defined("Groups components and never fails."),
      settings: {},
    },
    { id: "google-cloud", title: "Google Cloud", source: defined("Groups components and never fails."), settings: {} },
    {
      id: "on-premises-data-center",
      title: "On-premises data center",
      formerTitles: ["Own data centre"],
      source: defined("Groups components and never fails."),
      settings: {},
    },
    {
      id: "provider-with-global-outages",
      title: "Provider with global outages, 2 hours per 5 years",
      formerTitles: ["Provider that fails as a whole, two hours in five years"],
      source: estimate("One two-hour outage every five years. Provider-wide outages are rare."),
      settings: { mtbfHours: 43_830, mttrMinutes: 120 },
    },
  ],
});
