import * as v from "valibot";
import { autoscalingOf, autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { batchOf, batchSettings, checkBatchCompatibility } from "#src/core/component-api/batching.ts";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { parallelReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, durationRange, estimate, optionalQuantity, published } from "#src/core/design/setting-builders.ts";
import { formatDurationMs } from "#src/core/util/format.ts";

const serving = machineSettings(4, {
  concurrency: 4,
  capacityPerSecond: 20000,
  latencyMs: 0.2,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: estimate(
      "5,000 events/s per slot on four slots for stateful processing. Simple filters are 10 times faster.",
    ),
    latency: estimate("0.2 ms of processing time per event."),
    failure: estimate(
      "Two failures per machine per year (4,380 h MTBF), and 5 minutes to restart from the last checkpoint.",
    ),
  },
});

const outputSettings = v.object({
  resultIntervalMs: optionalQuantity({
    title: "Output interval",
    ...durationRange,
    help: "The window, micro-batch, or checkpoint interval. Each result is delayed until the interval ends. If not set, results are emitted immediately.",
    group: "Output",
  }),
});

const settings = v.pipe(
  v.intersect([serving, outputSettings, batchSettings, autoscalingSettings]),
  checkBatchCompatibility(),
);

export default defineKind({
  id: "stream-processor",
  title: "Stream processor",
  category: "compute",
  role: "server",
  tags: ["background", "stateless", "high-memory"],
  summary: "Continuously transforms, joins, and aggregates events.",
  keywords: ["etl", "window", "aggregation", "real-time analytics", "cep"],
  settings,
  cost: machineCost,
  serving: (settings) => ({ ...servingOf(settings), ...autoscalingOf(settings), ...batchOf(settings) }),
  /** Delays each result until its window closes. */
  visit: (context) => {
    const { resultIntervalMs } = context.settings;
    if (resultIntervalMs === null) return serveThenCall(context);
    // Arrivals are uniform within a window of length W, so the delay has mean W/2 and standard deviation W/√12.
    const windowDelay = context.pause(resultIntervalMs / 2, 1 / Math.sqrt(3));
    return context.serve(context.sequence(windowDelay, context.callsInOrder()));
  },

  reliability: (settings) =>
    parallelReliability(
      settings,
      "Estimate: two failures per machine per year, with restart from the last checkpoint.",
    ),
  caption: ({ instances, resultIntervalMs }) =>
    joinClauses(
      formatUnits(instances, "instance"),
      resultIntervalMs !== null && `every ${formatDurationMs(resultIntervalMs)}`,
    ),
  // biome-ignore format: a table
  presets: [
    preset("apache-flink-immediate-output", "Apache Flink, immediate output", { instances: 3 },
      defined("Three instances with default settings.")),
    preset("apache-flink-exactly-once-a-checkpoint-every-10-s", "Apache Flink, exactly once, a checkpoint every 10 s",
      { instances: 3, resultIntervalMs: 10_000 }, defined("Results are emitted at each checkpoint, every 10 s.")),
    preset("spark-structured-streaming", "Spark Structured Streaming, micro-batches of 1 s",
      { instances: 3, resultIntervalMs: 1000 }, defined("Results are emitted in one batch per second.")),
    preset("kafka-streams", "Kafka Streams, exactly once", { instances: 3, resultIntervalMs: 100 },
      published("With exactly-once processing, Kafka Streams commits every 100 ms.", "vendor", "2026")),
    preset("apache-storm", "Apache Storm", { instances: 3, capacityPerSecond: 40_000, latencyMs: 0.1 },
      estimate("10,000 events/s per slot for stateless processing.")),
    preset("google-dataflow", "Google Dataflow, 1-minute windows", { instances: 3, resultIntervalMs: 60_000 },
      defined("Results are emitted at the end of each minute.")),
    preset("ksqldb", "ksqlDB", { instances: 2, capacityPerSecond: 10_000, latencyMs: 0.4, resultIntervalMs: 100 },
      estimate("2,500 events/s per core, because statements are interpreted.")),
    preset("managed-stream-processing", "Managed stream processing",
      { latencyMs: 1, concurrency: 200, capacityPerSecond: 200_000, cpusPerInstance: 16, promisedAvailability: 0.999 },
      estimate("Estimates, not one vendor's numbers: 1 ms per request, scales to 200,000 req/s, and a 99.9% SLA. The cost is that of 16 vCPUs.")),
  ],
});
