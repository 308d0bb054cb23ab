import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { allRules } from "../risk-search.ts";

const rules = new Map(allRules(catalog).map((rule) => [rule.id, rule]));

test("the canvas marks only risks that a metric confirms at the current load", () => {
  const markedRuleIds = [...rules.values()]
    .filter(({ waitsForReview }) => waitsForReview === false)
    .map(({ id }) => id);
  expect(markedRuleIds.sort()).toEqual(
    [
      // Load exceeds a capacity or limit.
      "cache.hot-key",
      "edge.breaker-open",
      "edge.connections-saturated",
      "edge.link-saturated",
      "external.rate-limited",
      "gateway.answer-limit",
      "gateway.asks-authentication",
      "gateway.rate-limit",
      "load-balancer.ejection-cascade",
      "model.out-of-memory",
      "node.rejects",
      "pooler.session-pool-exceeded",
      "queue.message-size",
      "retries.unstable",
      "storage.throttling",
      "structure.local-files",
      "structure.saturated",
      "structure.unbounded-loop",
      // A journey gets no data.
      "structure.never-filled",
      "structure.no-holder",
      // An SLO or other target is missed.
      "external.cost-overrun",
      "storage.region-outage",
      "structure.late-return",
      "structure.missing-heartbeat",
      "structure.recovery-target",
      "websocket.connection-limit",
      "target.availability-missed",
      "target.budget-missed",
      "target.latency-missed",
      // One failure stops a journey or a consumer.
      "cache.down",
      "database.primary-down",
      "external.down",
      "gateway.auth-down",
      "load-balancer.down",
      "queue.broker-down",
      "structure.insufficient-redundancy",
      "structure.single-consumer",
      "structure.single-point-of-failure",
      "structure.zone-outage",
    ].sort(),
  );
});

test("a rule that supersedes a marked risk is also marked", () => {
  const hidden = [...rules.values()].flatMap(({ id, waitsForReview = true, supersedes = [] }) =>
    waitsForReview
      ? supersedes.filter((other) => rules.get(other)?.waitsForReview === false).map((it) => [id, it])
      : [],
  );
  expect(hidden).toEqual([]);
});
