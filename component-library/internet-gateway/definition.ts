import { formatUnits } from "#src/core/component-api/captions.ts";
import { noCost, unpricedCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { manualRecovery, preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { commonSlas, parallelReliability, serveThenRoute } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate } from "#src/core/design/setting-builders.ts";

const settings = servingSettings({
  concurrency: 100,
  capacityPerSecond: 1000000,
  latencyMs: 0.1,
  mtbfHours: 87660,
  mttrMinutes: 30,
  sources: {
    capacity: estimate("The provider publishes no limit. At 1,000,000 req/s, the gateway is effectively unlimited."),
    latency: estimate("0.1 ms for one router hop."),
    failure: estimate("30 minutes of downtime in 10 years, for a provider's redundant network."),
  },
});

export default defineKind({
  id: "internet-gateway",
  title: "Internet gateway",
  category: "traffic",
  role: "router",
  summary: "Connects a private network to the internet.",
  keywords: ["igw", "aws internet gateway", "internet", "border router", "gateway", "vpn gateway", "transit gateway"],
  settings,
  // Only the paid gateways, such as a VPN or transit gateway, have an SLA.
  cost: ({ promisedAvailability }) =>
    promisedAvailability
      ? unpricedCost
      : noCost("An internet gateway is free. Data transfer is billed on the connections."),
  serving: servingOf,
  visit: (context) => serveThenRoute(context, "by-journey"),
  routing: () => "random",
  fixedInstances: "The provider runs the gateway as part of its network, so you can't add instances.",
  isUnlimited: () => true,
  hasUnknownLimit: ({ promisedAvailability }) => promisedAvailability !== null,
  reliability: (config) => parallelReliability(config, "Estimate: 30 minutes of downtime in 10 years.", commonSlas),
  caption: ({ instances }) => (instances > 1 ? formatUnits(instances, "instance") : "Internet gateway"),
  // biome-ignore format: a table
  presets: [
    preset("aws-internet-gateway", "AWS internet gateway", {}, defined("Uses the default settings.")),
    preset("vpn-gateway", "VPN gateway", { latencyMs: 2, promisedAvailability: 0.9995 },
      estimate("A tunnel adds 2 ms. To check its bandwidth, set that on the connection.")),
    preset("aws-transit-gateway", "AWS Transit Gateway", { latencyMs: 0.5, promisedAvailability: 0.9995 },
      estimate("The extra hop adds 0.5 ms. The 99.95% SLA is unverified.")),
    preset("self-hosted-border-router", "Self-hosted border router",
      { concurrency: 1, capacityPerSecond: 1_000_000, ...manualRecovery },
      estimate("A router that forwards 1 million packets or requests per second.")),
  ],
});
