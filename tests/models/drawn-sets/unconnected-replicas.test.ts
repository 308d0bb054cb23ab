import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { type TrafficWarning, trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { primariesOfReplicas } from "#src/analysis/sets/primaries-of-replicas.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const app = "users 10k/s -> api";
const replicas = "replica 1, replica 2";

const warningsOf = (design: Design): readonly TrafficWarning[] =>
  trafficWarnings(design).filter(({ check }) => check === "unconnected-replica");

it.each([
  [`${app} -> postgres, ${replicas}`, "Replica 1 and Replica 2"],
  [`${app} -> postgres, ${replicas}; postgres -> replica 1`, "Replica 2"],
  [`${app} -> pgbouncer, ${replicas}; pgbouncer -> postgres`, "Replica 1 and Replica 2"],
  [`users 10k/s -> lb -> server 1, server 2 -> postgres, ${replicas}`, "Replica 1 and Replica 2"],
])("warns once, and connects the primary to every replica: %s", (text, names) => {
  const design = sketchFrom(text);
  const warnings = warningsOf(design);
  expect(warnings).toMatchObject([{ fix: `Connect PostgreSQL to ${names}` }]);
  const apply = required(warnings[0]?.apply, "fix");
  const fixed = required(valueOrNull(apply(design)), "design");
  const primaries = [...primariesOfReplicas(fixed, catalog).values()];
  expect(primaries.map(({ id }) => id)).toEqual(["postgresql", "postgresql"]);
  expect(warningsOf(fixed)).toEqual([]);
});

it.each([
  ["there's no database", `${app} -> s3, ${replicas}`],
  ["two databases fit", `${app} -> postgres, mysql, ${replicas}`],
  ["they have a primary", `${app} -> postgres, ${replicas}; postgres -> ${replicas}`],
  ["replication is drawn backward", `${app} -> postgres, ${replicas}; ${replicas} -> postgres`],
])("doesn't warn about replicas if %s", (_, text) => {
  expect(warningsOf(sketchFrom(text))).toEqual([]);
});
