import * as v from "valibot";
import { byDefinition, quantity } from "#src/core/design/setting-builders.ts";

/** Request rates and SLOs are set on journeys, not on the client. */
export const settings = v.object({
  accessMs: quantity({
    title: "Last-mile latency",
    unit: "ms",
    default: 0,
    minimum: 0,
    maximum: 1e9,
    help: "Round-trip time between the device and its ISP, added once per request. Use 0 if the outgoing connections already include it.",
    source: byDefinition,
    group: "Device",
  }),
});
