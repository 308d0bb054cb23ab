import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { upgradeRecord } from "#src/core/design/file/upgrade-design.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { present } from "./design-reports.ts";

const sketch = (text: string): Design => inferTraffic(applyQuickAdd(text).design);
const poolerOf = ({ nodes }: Design) => [...nodes.values()].find(({ kind }) => kind === "connection-pooler");

test.each([
  ["pgbouncer", { poolMode: "session", poolSize: 20, maxClientConnections: 100, waitTimeoutMs: 120_000 }],
  ["rds proxy", { waitTimeoutMs: 120_000 }],
  ["proxysql", { poolSize: 1000 }],
  ["pgpool", { poolMode: "session", poolSize: 32 }],
])("typing %s adds a pooler with its preset", (name, settings) => {
  expect(poolerOf(sketch(`users 100/s -> api -> ${name} -> postgres`))?.settings).toMatchObject(settings);
});

test("keeps a saved PgBouncer that was guessed to be a shard router", () => {
  const design = sketch("users 100/s -> api -> maxscale -> postgres");
  const router = present([...design.nodes.values()].find(({ kind }) => kind === "shard-router"));
  const saved = upgradeRecord("nodes", { ...router, name: "PgBouncer" }, { version: 1, kinds: kindDirectory });
  const inferred = inferTraffic({ ...design, nodes: new Map(design.nodes).set(saved.id, saved) }).nodes.get(saved.id);
  expect(inferred).toMatchObject({ kind: "shard-router", settings: router.settings });
});

test.each([
  "users reads 90/s writes 10/s -> api -> TARGET; api -> replica; postgres -> replica",
  "users 100/s -> api -> session cache; api -> TARGET",
])("guesses the same condition with and without a pooler: %s", (text) => {
  const conditionTo = (target: string, kind: string) => {
    const { nodes, edges } = sketch(text.replace("TARGET", target));
    return [...edges.values()].find((edge) => nodes.get(edge.target)?.kind === kind)?.settings?.["condition"];
  };
  const direct = present(conditionTo("postgres", "relational-database"));
  expect(conditionTo("pgbouncer -> postgres", "connection-pooler")).toBe(direct);
});

test("reads a transaction from a connection's text", () => {
  const [edge] = sketch("api -> pgbouncer: x3 in a transaction").edges.values();
  expect(edge?.settings).toMatchObject({ calls: 3, transaction: true });
});
