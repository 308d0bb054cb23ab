import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { commonNodeRules } from "#src/analysis/risks/rules/common-node-rules.ts";
import { structuralRules } from "#src/analysis/risks/rules/structural-rules.ts";

/** Failure modes that a design review must cover, by component family. `structure` applies to the whole design. */
const expected: Readonly<Record<string, readonly string[]>> = {
  database: ["primary-down", "replica-lag", "disk-full", "pool-exhausted", "split-brain", "slow-query", "corruption"],
  cache: ["miss-storm", "down", "stale", "thundering-herd", "eviction", "hot-key", "partition"],
  "load-balancer": ["down", "shallow-health-check", "uneven", "sticky-loss", "slow-backend", "tls-overload"],
  queue: ["consumer-lag", "duplicates", "message-loss", "poison", "broker-down", "out-of-order", "rebalance-storm"],
  gateway: ["rate-limit", "bottleneck", "auth-down", "breaker-stuck", "aggressive-timeout", "cascade"],
  storage: [
    "region-outage",
    "throttling",
    "eventual-consistency",
    "large-object-timeout",
    "cost-explosion",
    "accidental-deletion",
  ],
  search: ["index-lag", "query-of-death", "shard-imbalance", "split-brain", "memory-pressure", "mapping-explosion"],
  external: ["down", "rate-limited", "slow", "breaking-change", "cost-overrun", "data-quality"],
  structure: [
    "single-point-of-failure",
    "saturated",
    "retry-storm",
    "synchronous-chain",
    "dependency-cycle",
    "no-circuit-breaker",
    "no-rate-limit",
    "single-zone",
    "recovery-target",
    "exposed-data-store",
    "even-quorum",
    "weak-quorum",
    "consistency-mismatch",
    "hot-shard",
    "scatter-gather",
    "modulo-resharding",
    "idle-partition-consumers",
    "push-overload",
    "low-hit-ratio",
    "write-behind-loss",
    "over-indexed",
    "pool-size",
    "missing-heartbeat",
    "object-storage-hot-path",
    "unneeded-component",
    "unjustified-component",
    "premature-sharding",
    "fixed-window-burst",
    "session-affinity-state",
    "orchestrator-single",
  ],
};

const kindsOfRule = new Map<string, string[]>();
for (const kind of catalog.values())
  for (const { id } of kind.rules) kindsOfRule.set(id, [...(kindsOfRule.get(id) ?? []), kind.id]);

it.each(Object.entries(expected))("every %s failure mode has a rule", (family, modes) => {
  const known = new Set([...kindsOfRule.keys(), ...[...structuralRules, ...commonNodeRules].map(({ id }) => id)]);
  expect(modes.map((mode) => `${family}.${mode}`).filter((id) => !known.has(id))).toEqual([]);
});

it("every data store with a primary has all database rules", () => {
  const modes = expected["database"] ?? [];
  const databases = kindsOfRule.get("database.primary-down") ?? [];
  expect(databases).toContain("relational-database");
  for (const mode of modes) expect(kindsOfRule.get(`database.${mode}`)).toEqual(expect.arrayContaining(databases));
});
