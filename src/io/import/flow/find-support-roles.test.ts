import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { loadsAt, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { nodeName } from "#src/core/design/names.ts";
import { pasteMermaid } from "#tests/support/io/charts.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import type { ImportChoices } from "../import-preview.ts";

type Line = readonly [source: string, target: string];

function read(path: string, text: string, choices: ImportChoices = {}) {
  const { design, preview } = importText(path, text, choices);
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const nameOf = (id: string): string => nodeName(design, id);
  const loads = loadsAt(prepared.value, 1).parts;
  const edges = [...design.edges.values()];
  return {
    preview,
    types: Object.fromEntries(
      [...design.nodes.values()].map(({ name, kind, shape }) => [name, shape ? "shape" : kind]),
    ),
    rates: Object.fromEntries(loads.map(({ id, demandPerSecond }) => [nameOf(id), Math.round(demandPerSecond)])),
    lines: edges.map(({ source, target }): Line => [nameOf(source), nameOf(target)]),
    entries: edges.flatMap(({ source, target, drawnOnly }) => (source === "users" && !drawnOnly ? nameOf(target) : [])),
  };
}

const toLines = (chains: string): readonly Line[] =>
  chains.split("; ").flatMap((chain) => {
    const names = chain.split(" > ");
    return names.slice(1).map((target, index): Line => [names[index] ?? "", target]);
  });
const namesIn = (lines: readonly Line[]): readonly string[] => [...new Set(lines.flat())];
const idOf = (name: string): string => name.replace(/\W/g, "");

/** Writes each component and then each line, in one diagram language. */
function write(lines: readonly Line[], declare: (id: string, name: string) => string, arrow: string): string {
  const declarations = namesIn(lines).map((name) => declare(idOf(name), name));
  return [...declarations, ...lines.map((ends) => ends.map(idOf).join(arrow))].join("\n");
}

const writers: Readonly<Record<string, (lines: readonly Line[]) => string>> = {
  "a.mmd": (lines) => `flowchart LR\n${write(lines, (id, name) => `${id}["${name}"]`, " --> ")}`,
  "a.d2": (lines) => write(lines, (id, name) => `${id}: "${name}"`, " -> "),
  "a.puml": (lines) => `@startuml\n${write(lines, (id, name) => `component "${name}" as ${id}`, " --> ")}\n@enduml`,
  "a.dsl": (lines) => {
    const declare = (id: string, name: string): string => `${id} = ${id === "Users" ? "person" : "element"} "${name}"`;
    return `workspace {\nmodel {\n${write(lines, declare, " -> ")}\n}\n}`;
  },
  "a.drawio": (lines) =>
    mxModel([
      ...namesIn(lines).map((name, index) => mxVertex(idOf(name), name, [300 * index, 200 * (index % 3)])),
      ...lines.map(([source, target], index) => mxEdge(`line${index}`, idOf(source), idOf(target))),
    ]),
};

const chart = (chains: string, choices?: ImportChoices) =>
  read("a.mmd", writers["a.mmd"]?.(toLines(chains)) ?? "", choices);
const compose = (...services: string[]) => read("compose.yaml", ["services:", ...services].join("\n  "));
const system = "Users > Orders API > Postgres";

describe.each(Object.entries(writers))("%s", (path, writer) => {
  test.each([
    "Developer > GitHub > GitHub Actions > Container Registry > Orders API",
    "Jenkins > Build > Scan > Amazon ECR > Orders API; Jenkins > Slack",
    "NSG > Orders API; HPA > Orders API",
    "Flyway > Postgres; Postgres > Data volume",
    "Cron > Postgres",
  ])("draws %s, and sends it no requests", (support) => {
    const drawn = toLines(`${system}; ${support}`);
    const { lines, entries, rates, preview } = read(path, writer(drawn));
    expect(lines.toSorted()).toEqual(drawn.toSorted());
    expect(entries).toEqual(["Orders API"]);
    expect(Object.keys(rates).filter((name) => rates[name] !== 0)).toEqual(["Users", "Orders API", "Postgres"]);
    expect(preview).toMatchObject({ skipped: [], coverage: { unreached: [] } });
  });
});

test.each(["Private Endpoint", "DB security group"])("%s only forwards if it's on a request path", (name) => {
  const { types, rates } = chart(`Users > API > ${name} > Postgres; API > SQS > Worker > Postgres`);
  expect(types[name]).toBe("internet-gateway");
  expect(rates["Postgres"]).toBe(200 + Number(rates["Worker"]));
});

test("draws a private endpoint that nothing calls as a shape", () => {
  const { types, entries } = chart("API > Postgres; Private Endpoint > Postgres");
  expect([types["Private Endpoint"], entries]).toEqual(["shape", ["API"]]);
});

test("sends requests to a registry or a migration that's the system itself", () => {
  expect(chart("Users > Container Registry > Postgres").rates["Container Registry"]).toBe(200);
  expect(chart("Users > API > Account setup > Postgres").rates["Account setup"]).toBe(200);
});

test("keeps a component that a pipeline deploys, and reports it if nothing calls it", () => {
  const { types, preview } = chart(`${system}; Jenkins > Billing service; Jenkins > Reports > MySQL`);
  expect(types).toMatchObject({ Jenkins: "shape", "Billing service": "service", Reports: "service" });
  expect(preview.coverage?.unreached).toContain("reports");
});

test("makes a component of an item if the user declines the guess", () => {
  const chains = `${system}; Users > Bastion`;
  const row = chart(chains).preview.guessed.find(({ title }) => title === "No requests to Bastion");
  expect(chart(chains).types["Bastion"]).toBe("shape");
  expect(chart(chains, { answers: { [row?.id ?? ""]: false } }).rates["Bastion"]).toBeGreaterThan(0);
});

test("pastes a network rule as a plain shape with its line", () => {
  const { design } = pasteMermaid("flowchart LR\nUsers --> API\nNSG --> API", emptyDesign());
  expect(design.nodes.get("nsg")).toMatchObject({ shape: "rectangle" });
  expect(design.edges.get("nsg-to-api")).toMatchObject({ drawnOnly: true });
});

test("sends all requests to the API that a bucket's pages call", () => {
  expect(chart("Users > S3 Frontend > API Gateway > Lambda").rates["Lambda"]).toBe(200);
  expect(chart("Users > CloudFront > S3 Frontend").types["S3 Frontend"]).toBe("object-storage");
});

describe("a deployment", () => {
  const api = "api: {build: ., ports: [80], environment: &all {REDIS_HOST: redis}}";

  test.each(["taskiq scheduler app:scheduler", "rqscheduler", "rake resque:scheduler", "celery beat"])(
    "gives %s no jobs",
    (command) => {
      const { types, rates, preview } = compose(
        api,
        "jobs: {build: ., command: taskiq worker app:scheduler, environment: *all}",
        `clock: {build: ., command: "${command}", environment: *all}`,
        "redis: {image: redis}",
      );
      expect(types).toMatchObject({ jobs: "worker", clock: "task-scheduler" });
      expect(rates).toMatchObject({ jobs: rates["redis"], clock: 0 });
      expect(preview.coverage?.unreached).toEqual([]);
    },
  );

  test("draws a pipeline that publishes a port, and skips a migration", () => {
    const { types, entries, preview } = compose(
      api,
      "ci: {image: jenkins/jenkins, ports: [8080]}",
      "migrate: {build: ., environment: *all}",
      "redis: {image: redis}",
    );
    expect([types["ci"], entries]).toEqual(["shape", ["api"]]);
    expect(preview.skipped).toMatchObject([{ title: "migrate", reason: "Runs once and exits" }]);
  });

  test.each([
    ["catalog_sync_service", "", ["web"]],
    ["notification-service", "", ["web"]],
    ["billing", "CONSUMER_GROUP: billing", ["web"]],
    ["billing", "", ["web", "billing"]],
    ["search-api", "", ["web", "search-api"]],
  ])("with a published port on %s {%s} has the entries %j", (name, variable, expected) => {
    const { entries, lines } = compose(
      "web: {build: web, ports: [80], depends_on: [api]}",
      "api: {build: api, environment: {BROKER_URL: 'amqp://rabbitmq'}}",
      "mailer: {build: mailer, environment: {BROKER_URL: 'amqp://rabbitmq'}}",
      `${name}: {build: other, ports: [3004], environment: {BROKER_URL: 'amqp://rabbitmq', ${variable}}}`,
      "rabbitmq: {image: rabbitmq}",
    );
    expect(entries).toEqual(expected);
    expect(lines).toContainEqual(expected.includes(name) ? [name, "rabbitmq"] : ["rabbitmq", name]);
  });
});
