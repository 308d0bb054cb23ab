import type { FailureCause } from "#src/core/engine/simulation/replication-record.ts";

export const failureCauseLabels: Readonly<Record<FailureCause, string>> = {
  "queue-full": "queue full",
  limited: "rate limited",
  down: "component down",
  error: "error",
  timeout: "timed out",
  "breaker-open": "circuit open",
  unreachable: "unreachable",
  impatient: "abandoned",
  shed: "load shed",
  "connection-lost": "connection lost",
};
