import * as v from "valibot";
import { deliveryGuaranteeSettings } from "#src/core/component-api/delivery-guarantee.ts";
import { machineOrServiceSettings } from "#src/core/component-api/machine-settings.ts";
import { redeliverySettings } from "#src/core/component-api/redelivery.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

const serving = machineOrServiceSettings(4, ["machines", "requests"], {
  concurrency: 8,
  capacityPerSecond: 20_000,
  latencyMs: 5,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: estimate("20,000 published messages/s per node, the same as a queue. Managed services accept more."),
    latency: estimate("5 ms to acknowledge a message."),
    failure: estimate(
      "Two crashes per broker per year, with automatic restart. Managed topics use the Google Pub/Sub SLA of 99.95%.",
    ),
  },
});

export const settings = v.intersect([serving, v.object({ ...redeliverySettings, ...deliveryGuaranteeSettings })]);
