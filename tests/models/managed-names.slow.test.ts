import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { presetForName } from "#src/analysis/inference/names/preset-for-name.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";

const machineRules = ["queue.broker-down", "database.primary-down", "load-balancer.down"];
const machinePattern = /one machine|single machine|single point of failure|has no (replica|failover)|no second/i;

function isManaged(name: string, kind: string): boolean {
  return catalog.get(kind)?.reliability(presetForName(name, kind) ?? {}).basis === "service-level";
}

function sketchWith(name: string): { design: Design; node: DesignNode } {
  const reading = openText("sketch.line.txt", `users reads 5/s writes 1/s -> ${name} -> backend`);
  const node = reading?.ok === true ? [...reading.value.nodes.values()][1] : undefined;
  if (reading?.ok !== true || node === undefined) throw new Error(`The sketch with ${name} didn't open.`);
  return { design: reading.value, node };
}

test.each(
  `SQS, SNS, Kinesis, Pub/Sub, Service Bus, Event Hubs, DynamoDB, S3, GCS, Lambda, Cloud Run, Cosmos DB, ALB, NLB, ELB,
  AWS API Gateway, CloudFront, Route 53, Cognito, Auth0, BigQuery, Pinecone, Datadog, Sentry, Dataflow, MongoDB Atlas`.split(
    /,\s+/,
  ),
)("treats %s as a managed service", (name) => {
  const { node } = sketchWith(name);
  expect(catalog.get(node.kind)?.reliability(node.settings ?? {}).basis).toBe("service-level");
});

/** One name for each managed preset. */
const managedNames = new Map(
  nameEntries
    .filter(({ nameClass, scope }) => nameClass === "product" && scope === "last-word")
    .filter(({ spelling, kind }) => isManaged(spelling, kind))
    .map(({ kind, preset, spelling }) => [`${kind} ${preset}`, spelling]),
);

test.each([...managedNames.values()])("reports no risk that calls %s one machine", (name) => {
  const { design, node } = sketchWith(name);
  expect(catalog.get(node.kind)?.reliability(node.settings ?? {}).basis).toBe("service-level");
  const risks = reportOf(design).risks.filter((risk) => (risk.at ?? risk.nodes).includes(node.id));
  const wrong = risks.filter(({ rule, title }) => machineRules.includes(rule) || machinePattern.test(title));
  expect(JSON.stringify(risks)).not.toContain("Add a replica with automatic failover");
  expect(wrong.map(({ title }) => title)).toEqual([]);
});
