import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { hoursOf, trafficOf } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import type { RateLimit } from "#src/core/component-api/kind.ts";
import { automaticRestart, preset } from "#src/core/component-api/preset.ts";
import { servingOf, servingSettings } from "#src/core/component-api/serving-settings.ts";
import { commonSlas, parallelReliability, serveThenRoute } from "#src/core/component-api/visit-programs.ts";
import {
  estimate,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  servingSettings({
    concurrency: 100,
    capacityPerSecond: 100000,
    latencyMs: 1,
    mtbfHours: 999,
    mttrMinutes: 60,
    sources: {
      capacity: estimate(
        "100,000 req/s. AWS documents up to 10 million packets/s, and an HTTPS request takes tens of packets.",
      ),
      latency: estimate("About 1 ms for address translation in a managed gateway."),
      failure: published(
        "AWS and Google Cloud SLAs are 99.9% (public SLA list), which allows a one-hour outage every 999 h. Fewer are expected.",
        "secondary",
        "2023-01",
      ),
    },
  }),
  v.object({
    meanConnectionMs: optionalQuantity({
      title: "Port holding time",
      ...timeoutRange,
      help: "Time from opening a connection until its port is reusable. If not set, ports are never exhausted.",
      source: estimate("No default, because reused connections need few ports."),
      group: "Ports",
    }),
    ports: quantity({
      title: "Ports",
      ...positiveCount,
      default: 55_000,
      maximum: 1e9,
      help: "Maximum concurrent connections per instance to one destination. Applies only if the port holding time is set.",
      source: published(
        "AWS NAT gateway supports 55,000 concurrent connections per IP address to one destination.",
        "vendor",
        "2026-12",
      ),
      group: "Ports",
    }),
  }),
  minInstancesSetting,
]);

type NatGatewaySettings = v.InferOutput<typeof settings>;

export default defineKind({
  id: "nat-gateway",
  title: "NAT gateway",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  summary: "Gives a private network outbound internet access through one IP address.",
  keywords: [
    "nat",
    "network address translation",
    "aws nat gateway",
    "azure nat gateway",
    "egress",
    "snat",
    "port exhaustion",
  ],
  settings,
  cost: (_settings, { instances, bytes }) => ({
    uses: [hoursOf("nat-gateway", instances), trafficOf("nat-data", bytes)],
    explanation: "A NAT gateway is billed per hour and for data processed.",
  }),
  serving: servingOf,
  visit: (context) => serveThenRoute(context, "by-journey"),
  rateLimit: portLimit,
  routing: () => "random",
  reliability: (settings) =>
    parallelReliability(settings, "AWS and Google Cloud SLAs of 99.9%, assuming one-hour outages.", commonSlas),
  caption: ({ instances }) => formatUnits(instances, "instance"),
  // biome-ignore format: a table
  presets: [
    preset("aws-nat-gateway", "AWS NAT gateway", { promisedAvailability: 0.999 },
      published("AWS NAT gateway has a 99.9% SLA (public SLA list). Other values are defaults.", "secondary", "2023-01")),
    preset("aws-nat-gateway-no-connection-reuse", "AWS NAT gateway, no connection reuse",
      { meanConnectionMs: 60_000, promisedAvailability: 0.999 },
      estimate("Each connection holds its port for one minute.")),
    preset("google-cloud-nat", "Google Cloud NAT",
      { ports: 64_512, meanConnectionMs: 120_000, promisedAvailability: 0.999 },
      published("Google Cloud NAT has 64,512 ports per IP address, and 64 per VM by default. A port is reusable after 2 minutes (RFC 793, twice the maximum segment lifetime). The SLA is 99.9% (public SLA list).", "secondary", "2023-01")),
    preset("nat-instance", "NAT instance, 2 cores",
      { concurrency: 2, capacityPerSecond: 20_000, latencyMs: 0.3, ...automaticRestart },
      estimate("10,000 req/s per core with Linux NAT.")),
  ],
});

/** Returns the rate that exhausts all ports. By Little's law (1961), ports in use = request rate × holding time. */
function portLimit({ meanConnectionMs, ports, instances }: NatGatewaySettings): RateLimit | null {
  if (meanConnectionMs === null) return null;
  const totalPorts = ports * instances;
  return {
    policy: "sliding-log",
    ratePerSecond: (totalPorts / meanConnectionMs) * 1000,
    burst: 1,
    windowMs: meanConnectionMs,
  };
}
