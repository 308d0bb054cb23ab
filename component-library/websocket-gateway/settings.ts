import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import {
  estimate,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";

const group = "Connections";

export const settings = v.intersect([
  machineSettings(1, {
    concurrency: 1,
    capacityPerSecond: 15000,
    latencyMs: 1,
    sources: {
      capacity: published(
        "A Node.js process with 20,000 echo connections handled 18,000 messages/s at a median of 1 ms. The default assumes 15,000 per core.",
        "secondary",
        "2026",
      ),
      latency: published("Median latency was 1 ms at 18,000 messages/s.", "secondary", "2026"),
    },
  }),
  v.object({
    connectionsPerInstance: quantity({
      title: "Max connections per instance",
      ...positiveCount,
      default: 20_000,
      maximum: 1e9,
      help: "The socket limit of one instance.",
      source: published("The benchmark used 20,000 connections per process.", "secondary", "2026"),
      group,
    }),
    memoryBytesPerInstance: quantity({
      title: "Memory per instance",
      unit: "bytes",
      default: 2_000_000_000,
      minimum: 1,
      maximum: 1e15,
      help: "Memory available for connections on one instance.",
      source: estimate("2 GB is a common container limit."),
      group,
    }),
    memoryBytesPerConnection: quantity({
      title: "Memory per connection",
      unit: "bytes",
      default: 50_000,
      minimum: 1,
      maximum: 1e12,
      help: "Includes socket, TLS, and session buffers.",
      source: estimate("Assumes 50 kB with TLS. Values range from 10 kB on tuned servers to several hundred kB."),
      group,
    }),
    messagesPerConnectionPerSecond: optionalQuantity({
      title: "Message rate per connection",
      unit: "per second",
      minimum: 1e-9,
      maximum: 1e9,
      help: "Mean message rate of one connection, such as 0.1 for a message every 10 seconds. Open connections = load / this rate. If it isn't set, the connection limit isn't checked.",
      source: estimate("No default. An active chat client sends about one message every 10 seconds."),
      group,
    }),
    reconnectJitterMs: optionalQuantity({
      title: "Reconnect jitter",
      ...timeoutRange,
      help: "A disconnected client waits a random time up to this long before it reconnects. If empty, all clients reconnect within one second. Doesn't affect metrics, but a reconnect storm is reported as a risk.",
      group,
      advanced: true,
    }),
  }),
  minInstancesSetting,
]);

export type WebsocketGatewaySettings = v.InferOutput<typeof settings>;
