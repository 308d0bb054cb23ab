import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { restartReliability, serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { defined, estimate, published } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(1, {
    concurrency: 1,
    capacityPerSecond: 1000000,
    latencyMs: 0.1,
    sources: {
      capacity: published(
        "Snowflake's bit layout allows 4,096 IDs per millisecond per worker. The default assumes 1,000,000 IDs/s.",
        "vendor",
        "2010",
      ),
      latency: estimate("0.1 ms to increment a counter and shift bits."),
    },
  }),
  minInstancesSetting,
]);

export default defineKind({
  id: "id-generator",
  title: "ID generator",
  category: "coordination",
  role: "server",
  tags: ["stateless"],
  summary: "Generates globally unique IDs.",
  keywords: [
    "snowflake",
    "ticket server",
    "uuid",
    "unique id",
    "sequence",
    "auto increment",
    "ulid",
    "leaf",
    "tinyid",
    "primary key",
  ],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit: serveThenCall,

  reliability: restartReliability,
  caption: ({ instances }) => formatUnits(instances, "instance"),
  // biome-ignore format: a table
  presets: [
    preset("snowflake", "Snowflake, 2 workers", { instances: 2 },
      defined("Two workers, each with the default settings.")),
    preset("ticket-server", "Ticket server (two MySQL servers)",
      { instances: 2, concurrency: 8, capacityPerSecond: 5000, latencyMs: 2, mttrMinutes: 60, commonCauseShare: 0.1 },
      estimate("5,000 IDs/s from a table on two MySQL servers. One issues odd IDs, and the other even IDs.")),
    preset("ranges-of-1000-from-a-database", "Ranges of 1,000 from a database",
      { concurrency: 8, capacityPerSecond: 2000, latencyMs: 5 },
      estimate("One database write reserves 1,000 IDs. Fetching the next range takes 5 ms.")),
    preset("redis-incr", "Redis INCR", { capacityPerSecond: 80_000, latencyMs: 0.2 },
      estimate("One Redis operation per ID.")),
    preset("sonyflake", "Sonyflake", { capacityPerSecond: 25_000 },
      published("Sonyflake generates 256 IDs per machine every 10 ms, or 25,600 IDs/s.", "vendor", "2026-12")),
  ],
});
