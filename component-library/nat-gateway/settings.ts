import * as v from "valibot";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { estimate, optionalQuantity, published, quantity } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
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
        "AWS and Google Cloud SLAs are 99.9% (public SLA list), or a one-hour outage every 999 h.",
        "secondary",
        "2023-01",
      ),
    },
  }),
  v.object({
    meanConnectionMs: optionalQuantity({
      title: "Port holding time",
      unit: "ms",
      minimum: 1,
      maximum: 1e9,
      help: "Time from opening a connection until its port is reusable. If not set, ports are never exhausted.",
      source: estimate("No default, because reused connections need few ports."),
      group: "Ports",
    }),
    ports: quantity({
      title: "Ports",
      unit: "count",
      default: 55_000,
      minimum: 1,
      maximum: 1e9,
      integer: true,
      help: "Maximum concurrent connections per instance to one destination. Applies only if the port holding time is set.",
      source: published(
        "AWS NAT gateway supports 55,000 concurrent connections per IP address to one destination.",
        "vendor",
        "2026-12",
      ),
      group: "Ports",
    }),
  }),
]);

export type NatGatewaySettings = v.InferOutput<typeof settings>;
