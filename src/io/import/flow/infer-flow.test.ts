import { expect, test } from "vitest";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";

function read(path: string, ...lines: string[]) {
  const { nodes, edges } = importText(path, lines.join("\n")).design;
  return {
    kinds: [...nodes.values()].map(({ kind }) => kind),
    calls: [...edges.values()].flatMap(({ source, target, drawnOnly }) => (drawnOnly ? [] : `${source} > ${target}`)),
  };
}
const chart = (...lines: string[]) => read("system.mmd", "flowchart LR", ...lines);
const compose = (...lines: string[]) => read("compose.yaml", "services:", ...lines.map((line) => `  ${line}`));

test("delivers no messages to a broker's coordinator", () => {
  const deployed = compose(
    "api: {build: ., ports: [80], depends_on: [kafka]}",
    "kafka: {image: apache/kafka, depends_on: [zk]}",
    "zk: {image: zookeeper}",
  );
  for (const { calls } of [deployed, chart("Users --> API --> Kafka --> etcd")])
    expect(calls.sort()).toEqual(["api > kafka", "users > api"]);
});

test.each([
  ["172.20.0.9", "", 1],
  ["203.0.113.9", "", 2],
  ["172.20.0.9", "blog: {build: ., ports: [81], depends_on: [db]}", 2],
])("matches only a private IP to only an unused database: %s %s", (host, other, count) => {
  const api = `api: {build: ., ports: [80], environment: {DB_URL: "mysql://${host}/shop"}}`;
  const { kinds } = compose(api, "db: {image: mysql}", other);
  expect(kinds.filter((kind) => kind === "relational-database")).toHaveLength(count);
});

test("doesn't match an unrelated variable to a queue", () => {
  const { preview } = importText(
    "main.tf",
    `variable "partner" {}
    resource "google_cloud_tasks_queue" "mail" {}
    resource "google_cloud_run_v2_service" "shop" {
      template {
        containers {
          image = "shop"
          env {
            name = "PARTNER_URL"
            value = var.partner
          }
        }
      }
    }`,
  );
  expect(JSON.stringify(preview)).not.toContain("variable named PARTNER_URL");
});

test("guesses no call to a schema registry", () => {
  const { calls } = chart("Users --> Gateway --> Kafka --> Worker", "s[Schema Registry] --> Kafka");
  expect(calls).toEqual(["users > gateway", "gateway > kafka", "kafka > worker"]);
});

test("calls a development tool that the system itself runs", () => {
  expect(chart("Users --> API --> Playwright").calls).toContain("api > playwright");
  expect(chart("Users --> API", "Developer --> Playwright").calls).toEqual(["users > api"]);
});

test("reads a gateway as a service if it queries a database and has no routes", () => {
  expect(chart("Users --> Gateway --> MySQL & RabbitMQ").kinds).toContain("service");
  expect(chart("Users --> Gateway --> MySQL & API").kinds).toContain("api-gateway");
});

test.each([
  ["price lookup", "worker > mysql"],
  ["changes", "mysql > worker"],
])("reads an arrow from a database that's labeled %s as %s", (label, call) => {
  const { calls } = chart("Users --> API --> MySQL & SQS", "SQS --> Worker", `MySQL -->|${label}| Worker`);
  expect(calls.filter((each) => /mysql/.test(each) && /worker/.test(each))).toEqual([call]);
});

test("reads a volume that code writes as file storage", () => {
  expect(chart('Users --> API -->|writes| v["Reports volume (PDF store)"]').kinds).toContain("file-storage");
});

test("makes an annotation of a titled legend that has sample arrows", () => {
  const cells = [
    mxVertex("api", "API", [0, 0]),
    mxVertex("key", "Legend", [600, 0, 100, 120]),
    mxVertex("text", "Request", [610, 30, 80, 20], "text"),
    mxEdge("sample", [610, 55], [690, 55]),
  ];
  const { nodes, annotations } = importText("system.drawio", mxModel(cells)).design;
  expect([...nodes.values()]).toMatchObject([{ kind: "service" }]);
  expect([...annotations.values()][0]).toMatchObject({ shape: "rectangle", text: "Legend" });
});
