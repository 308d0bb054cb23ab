import * as v from "valibot";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import {
  choice,
  defined,
  estimate,
  optionalQuantity,
  positiveCount,
  timeoutRange,
} from "#src/core/design/setting-builders.ts";

const group = "Pool";

export const settings = v.intersect([
  v.object({
    poolMode: choice({
      title: "Pool mode",
      default: "transaction",
      choices: [
        { value: "transaction", title: "Transaction" },
        { value: "session", title: "Session" },
      ],
      help: "In transaction mode, a client uses a server connection for one query or transaction. In session mode, it keeps the server connection until it disconnects, even while idle.",
      source: defined("PgBouncer's pool_mode."),
      group,
    }),
    poolSize: optionalQuantity({
      title: "Pool size",
      ...positiveCount,
      maximum: 1e6,
      help: "Maximum connections from one pooler instance to each database. If empty, the instances divide the database's Max connections among them, or use 100 each if that isn't set.",
      source: defined("PgBouncer's pool_size. PostgreSQL allows 100 connections by default."),
      group,
    }),
    maxClientConnections: optionalQuantity({
      title: "Max client connections",
      ...positiveCount,
      maximum: 1e9,
      help: "Maximum client connections per instance. Further clients are rejected. Unlimited if empty.",
      group,
    }),
    waitTimeoutMs: optionalQuantity({
      title: "Wait timeout",
      ...timeoutRange,
      help: "A call fails if it waits this long for a server connection. No timeout if empty.",
      group,
    }),
  }),
  machineSettings("as-concurrency", {
    concurrency: 1,
    capacityPerSecond: 30_000,
    latencyMs: 0.1,
    sources: {
      capacity: estimate("30,000 queries/s on one thread that forwards packets without parsing SQL."),
      latency: estimate("0.1 ms to forward a query and its result."),
    },
  }),
]);

export type PoolerSettings = v.InferOutput<typeof settings>;
