import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { weightFractionOf } from "#src/analysis/assumptions/connection-guess.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import type { Design } from "#src/core/design/document.ts";
import { assumedMachineOf } from "#src/core/design/guesses.ts";
import { openFiles } from "#src/io/open-file.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function open(path: string, text: string, ratePerSecond = 200): Design {
  const opened = openFiles([{ path, bytes: new TextEncoder().encode(text) }], {});
  if (!opened.ok || !opened.value.imported) throw new Error(JSON.stringify(opened));
  return importGraph(opened.value.imported.source, { ratePerSecond }).design;
}

const mermaid = (...lines: readonly string[]): Design => open("a.mmd", ["flowchart LR", ...lines].join("\n"));
const edgeTo = ({ edges }: Design, id: string) => [...edges.values()].find(({ target }) => target === id);
const ratesInto = (design: Design, ...ids: readonly string[]) =>
  ids.map((id) => callRates(design)[edgeTo(design, id)?.id ?? ""]);

const ecsService = (name: string, container: string, extra = ""): string => `
  resource "aws_ecs_task_definition" "${name}" {
    container_definitions = jsonencode([{ name = "${name}", ${container} }])
  }
  resource "aws_ecs_service" "${name}" {
    name = "${name}"
    launch_type = "FARGATE"
    task_definition = aws_ecs_task_definition.${name}.arn
    ${extra}
  }`;
const ecsApi = (environment: string): string => `
  resource "aws_lb" "front" { name = "front" }
  resource "aws_lb_target_group" "app" { port = 80 }
  resource "aws_lb_listener" "http" {
    load_balancer_arn = aws_lb.front.arn
    default_action { target_group_arn = aws_lb_target_group.app.arn }
  }
  ${ecsService("api", `image = "example/api", ${environment}`, "load_balancer { target_group_arn = aws_lb_target_group.app.arn }")}`;

describe("a word in a name", () => {
  test.each(["billing-service-worker", "service-worker"])("the ECS service %s consumes its queue", (name) => {
    const environment = `environment = [{ name = "QUEUE_URL", value = aws_sqs_queue.jobs.url }]`;
    const worker = ecsService(name, `image = "example/${name}", ${environment}`);
    const design = open("main.tf", `resource "aws_sqs_queue" "jobs" { name = "jobs" }${ecsApi(environment)}${worker}`);
    expect(design.nodes.get(name)?.kind).toBe("worker");
    expect(edgeTo(design, name)?.source).toBe("jobs");
    expect(ratesInto(design, name)[0]).toBeGreaterThan(0);
  });

  test.each([
    "http-cache",
    "notes-replica",
    "book-store",
    "local-storage",
    "movie-db",
    "print-queue",
    "photo-cdn",
    "dns",
  ])("deployed code named %s queries its database", (name) => {
    const code = `{image: example/${name}, ports: ["7001:7001"], environment: {DB_URL: "postgres://db/x"}}`;
    const design = open("compose.yaml", `services:\n  ${name}: ${code}\n  db: {image: postgres}`);
    expect([design.nodes.get(name)?.kind, ...ratesInto(design, "db")]).toEqual(["service", 200]);
  });

  test.each([
    ["Notes Deployment 2-6 replicas", { minInstances: 2, maxInstances: 6 }],
    ["Notes (2 to 6 replicas)", { minInstances: 2, maxInstances: 6 }],
    ["Notes<br>3 replicas", { instances: 3 }],
    ["Notes replicas", {}],
    ["Book store", {}],
  ])("%s between users and a database is a service", (label, settings) => {
    const design = mermaid(`U[Users] --> A["${label}"]`, "A --> D[(PostgreSQL)]");
    expect({ settings: {}, ...[...design.nodes.values()][1] }).toMatchObject({ kind: "service", settings });
    expect(ratesInto(design, "postgresql")).toEqual([200]);
  });

  test("clients reach the services that aren't named for them", () => {
    const design = mermaid(
      "T[Patient Portal UI] & O[Doctor Portal UI] --> G[API Gateway]",
      "G --> TS[Patient Service] & R[Visit Service] & I[Clinic Service] --> D[(PostgreSQL)]",
    );
    expect(ratesInto(design, "patient-service", "visit-service", "clinic-service")).toEqual([66.67, 66.67, 66.67]);
  });
});

describe("a path in a label", () => {
  const routes = (router: string, ...lines: readonly string[]): Design =>
    mermaid(`B[Browser] --> G[${router}]`, "G -->|/loans| L[Loan Service] --> D[(PostgreSQL)]", ...lines);

  test.each(["/books", "/api/posts/*", "HTTPS /lists", "api/stores", "example.com/updates", "/batch", "/webhooks"])(
    "%s gets an even share",
    (label) => {
      const design = routes("API Gateway", `G -->|"${label}"| K[Book Service] --> D`);
      expect(ratesInto(design, "book-service", "loan-service")).toEqual([100, 100]);
    },
  );

  test("the method before a path still selects the requests", () => {
    const design = sketchFrom("users 200/s -> gateway -> loans -> db\ngateway -> titles: POST /lists");
    expect(ratesInto(design, "titles")).toEqual([20]);
  });

  test.each(["API Gateway", "Load balancer", "NGINX"])("/auth is one of the routes of %s", (router) => {
    const design = routes(router, "G -->|/auth| A[Auth Service] --> D");
    expect(ratesInto(design, "auth-service", "loan-service")).toEqual([100, 100]);
    expect(Object.values(edgeTo(design, "auth-service")?.guessed ?? {})).toContain("split");
  });

  test.each([
    ["/auth", 66, 66],
    ["/verify", 200, 99],
    ["check token", 200, 99],
  ])("the routes beside %s are labeled with their rates", (label, auth, loans) => {
    const others = ["G -->|/titles| K[Title Service] --> D", "G -->|/admin| M[Admin Service]"];
    const design = routes("API Gateway", `G -->|${label}| A[Auth Service] --> D`, ...others);
    const edge = edgeTo(design, "loan-service");
    expect(ratesInto(design, "auth-service", "loan-service")).toEqual([auth, loans]);
    expect(edge && weightFractionOf(design, edge)).toBeCloseTo(loans / 200);
  });
});

describe("a line's style", () => {
  const formats: Readonly<Record<string, (from: string, to: string, label: string, isDashed: boolean) => string>> = {
    "a.mmd": (from, to, label, isDashed) =>
      `flowchart LR\nusers --> api --> redis\n${from} ${isDashed ? "-.->" : "-->"}|${label}| ${to}`,
    "a.d2": (from, to, label, isDashed) =>
      `users -> api -> redis\n${from} -> ${to}: ${label} {style.stroke-dash: ${isDashed ? 3 : 0}}`,
    "a.puml": (from, to, label, isDashed) =>
      `@startuml\n[users] --> [api]\n[api] --> [redis]\n[${from}] -${isDashed ? "[dashed]" : ""}-> [${to}] : ${label}\n@enduml`,
  };

  test.each([
    ["query", "api", "postgres", undefined],
    ["cache miss", "api", "postgres", undefined],
    ["HTTP", "api", "pricing", undefined],
    ["async HTTP", "api", "pricing", "asynchronous"],
    ["replication", "redis", "redis2", "replication"],
    ["replication", "postgres", "mongodb", "replication"],
  ])("doesn't change the label %s from %s to %s", (label, from, to, mode) => {
    for (const [path, write] of Object.entries(formats)) {
      const [solid, dashed] = [false, true].map((each) => edgeTo(open(path, write(from, to, label, each)), to));
      expect([dashed?.name, dashed?.settings?.["mode"], dashed?.settings]).toEqual([label, mode, solid?.settings]);
    }
  });

  test("makes a call async if the label doesn't say", () => {
    expect(edgeTo(mermaid("users --> api -.->|orders| pricing"), "pricing")?.settings?.["mode"]).toBe("asynchronous");
  });
});

describe("a data store in a container", () => {
  const compose = (image: string, url: string): string =>
    `services:\n  forum: {image: example/forum, ports: ["8080:8080"], environment: {DATABASE_URL: "${url}"}}\n  db: {image: "${image}"}`;
  const forum = compose("postgres:16", "postgres://db/forum");
  const pod = (name: string, container: string): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {template: {spec: {containers: [{name: a, ${container}}]}}}`;
  const machineOf = (design: Design) => assumedMachineOf(withGuessedMachines(design, catalog).nodes.get("db") ?? {});

  test.each([
    ["compose.yaml", forum],
    ["compose.yaml", compose("redis", "redis://db")],
    ["compose.yaml", compose("rabbitmq", "amqp://db")],
    ["k8s.yaml", `${pod("api", "image: a/api, ports: [{containerPort: 80}]")}\n---\n${pod("db", "image: mongo")}`],
    ["main.tf", ecsApi(`environment = [{ name = "DB_HOST", value = "db" }]`) + ecsService("db", `image = "mysql:8"`)],
  ])("is self-hosted in %s (%#)", (path, text) => {
    expect(open(path, text).nodes.get("db")?.settings?.["hosting"]).toBe("self-hosted");
  });

  test("gets an assumed machine that grows with its load", () => {
    const machines = [200, 2500].map((rate) => machineOf(open("compose.yaml", forum, rate)));
    expect(machines).toEqual(["c6i.large", "m6i.xlarge"]);
  });

  test("gets 10% of the requests as writes", () => {
    const journeys = [...open("compose.yaml", forum).journeys.values()];
    expect(journeys).toMatchObject([{ ratePerSecond: 180 }, { ratePerSecond: 20, operation: "write" }]);
  });
});
