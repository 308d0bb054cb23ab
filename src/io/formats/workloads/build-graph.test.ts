import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { importGraph, listEdges } from "#tests/support/io/import-graph.ts";
import { resource, toYaml, workload } from "#tests/support/io/manifests.ts";
import { readDeployment } from "#tests/support/io/read-deployment.ts";
import { readGraph } from "../compose/read-graph.ts";
import { readGraph as readCluster } from "../kubernetes/read-graph.ts";

const read = (...lines: readonly string[]) => readDeployment(readGraph, `services:\n  ${lines.join("\n  ")}\n`);
const build = (...lines: readonly string[]) => importGraph(read(...lines).graph, { ratePerSecond: 200 });

test("a gateway routes to the services in its registry", () => {
  const { calls } = read(
    "gateway: {build: ., depends_on: [eureka, loans]}",
    "eureka: {build: .}",
    "loans: {build: ., depends_on: [eureka]}",
    "fines: {build: ., depends_on: [eureka]}",
    "scans: {build: .}",
  );
  expect(calls.filter((call) => call.startsWith("gateway"))).toEqual([
    "gateway -> eureka",
    "gateway -> fines?",
    "gateway -> loans",
  ]);
});

test.each([
  ["api", false],
  ["worker", true],
])("a frontend that shares its variables with %s uses the database: %s", (name, isUsed) => {
  const { calls } = read(
    "frontend: {build: ., ports: [3000], environment: &all {DB_HOST: db}}",
    `${name}: {build: ., environment: *all}`,
    "db: {image: mysql}",
  );
  expect(calls.includes("frontend -> db")).toBe(isUsed);
});

test.each([
  ["audit-service", "[81]"],
  ["ingestion-service", "[]"],
])("%s with the ports %s consumes what the API publishes", (name, ports) => {
  const { design } = build(
    "api: {build: ., ports: [80], depends_on: [kafka]}",
    `${name}: {build: ., ports: ${ports}, depends_on: [kafka]}`,
    "kafka: {image: apache/kafka}",
  );
  expect(
    listEdges(design)
      .filter((call) => call.includes("kafka"))
      .map((call) => call.split(" ")[0]),
  ).toEqual(["api", "kafka"]);
});

test.each([
  ["ConfigMap", "configMap", "books"],
  ["Secret", "secret", "MySQL"],
])("adds the outside database in a mounted %s", (kind, key, name) => {
  const text = toYaml([
    workload("api", {}, { pod: { volumes: [{ name: "v", [key]: { name: "files" } }] } }),
    resource(kind, "files", {
      [kind === "Secret" ? "stringData" : "data"]: { "app.ini": "url = mysql://a:hunter2@books/x" },
    }),
  ]);
  const { calls, graph } = readDeployment(readCluster, text);
  expect(calls).toEqual([`api -> ${name}?`]);
  expect(JSON.stringify(graph)).not.toContain("hunter2");
});

test.each([0.5, 4])("guesses the vCPUs of a database that only has a memory limit of %s GiB", (gib) => {
  const { design } = build("api: {build: ., depends_on: [db]}", `db: {image: postgres, mem_limit: ${gib}g}`);
  expect(withGuessedMachines(design, catalog).nodes.get("db")?.settings).toMatchObject({
    cpusPerInstance: 2,
    ramBytes: gib * 2 ** 30,
  });
});

test.each([
  [3, false],
  [301, true],
])("says whether %i services are too many to guess callers for", (count, isTooLarge) => {
  const idle = Array.from({ length: count }, (_, index) => `s${index}: {build: .}`);
  const { preview } = build("api: {build: ., ports: [80]}", ...idle);
  expect(JSON.stringify(preview).includes("too large for Plimsoll to guess")).toBe(isTooLarge);
});
