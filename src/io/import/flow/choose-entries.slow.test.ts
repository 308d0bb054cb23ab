import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { loadsAt, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { openFiles } from "../../open-file.ts";

const fixture = (name: string): string => readFileSync(`tests/import-fixtures/flows/${name}`, "utf8");

function analyze(path: string, text = fixture(path)) {
  const opened = openFiles([{ path, bytes: new TextEncoder().encode(text) }], {});
  if (!opened.ok || !opened.value.imported) throw new Error("Not imported");
  const { design, preview } = importGraph(opened.value.imported.source, { ratePerSecond: 200 });
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const nodes = loadsAt(prepared.value, 1).parts;
  const rates = Object.fromEntries(nodes.map(({ id, demandPerSecond }) => [id, Math.round(demandPerSecond)]));
  const entries = [...design.edges.values()].flatMap((edge) =>
    edge.source === "users" && !edge.drawnOnly ? edge.target : [],
  );
  return { design, rates, entries, skipped: preview.skipped.map(({ title }) => title) };
}

const chart = (lines: string) => analyze("a.mmd", `flowchart LR\n${lines.replaceAll("; ", "\n")}`);
const compose = (...services: string[]) => analyze("compose.yaml", ["services:", ...services].join("\n  "));
const database = "db: {image: postgres}";
const usesDatabase = "environment: {DB_HOST: db}";

describe("entries", () => {
  test("include a public balancer that a scheduled function also calls", () => {
    expect(analyze("called-balancer.tf")).toMatchObject({ entries: ["front"], rates: { api: 200, sweep: 0 } });
  });

  test("include a private balancer if nothing is public", () => {
    expect(analyze("a.tf", fixture("called-balancer.tf").replace("= false", "= true")).entries).toEqual(["front"]);
  });

  test("exclude a balancer behind a gateway, and its firewall", () => {
    expect(analyze("waf-second-entry.tf")).toMatchObject({ entries: ["public"], rates: { public: 200, api: 150 } });
  });

  test("exclude pods without a port", () => {
    expect(analyze("portless-pods.yaml")).toMatchObject({
      entries: ["tickets"],
      rates: { tickets: 200, ledger: 0, stock: 0 },
    });
  });

  test("exclude a container without a port if another declares one", () => {
    const { entries } = compose(
      database,
      `stock: {build: a, ${usesDatabase}}`,
      `tickets: {build: b, expose: [80], ${usesDatabase}}`,
    );
    expect(entries).toEqual(["tickets"]);
  });

  test("exclude development ports, even if a job calls the proxy", () => {
    const { entries } = compose(
      database,
      "proxy: {image: nginx, ports: [80], depends_on: [api]}",
      `api: {build: a, ports: [8080], ${usesDatabase}}`,
      "pinger: {build: b, environment: {TARGET_URL: 'http://proxy'}}",
    );
    expect(entries).toEqual(["proxy"]);
  });

  test("exclude other development ports if a load generator calls a service", () => {
    const { rates } = compose(
      database,
      `shop: {build: a, ports: [8000], ${usesDatabase}}`,
      `stats: {build: b, ports: [8001], ${usesDatabase}}`,
      "k6: {image: grafana/k6, environment: {TARGET_URL: 'http://shop:8000'}}",
    );
    expect(rates).toMatchObject({ shop: 200, stats: 0 });
  });

  test("include a service beside one that has much background work", () => {
    const jobs = "Cart --> SQS --> Worker --> S3 & Stripe & Twilio & Redis & MySQL";
    expect(chart(`${jobs}; Wishlist --> Postgres`).entries).toEqual(["cart", "wishlist"]);
  });

  test.each([
    ["HPA --> API", "api"],
    ["Cron --> API --> Postgres", "api"],
    ["Kubernetes --> API --> Postgres", "api"],
    ["Stretchy -->|scales| API --> Postgres", "api"],
    ["Cron --> Sweep --> ALB --> API --> Postgres", "alb"],
    ["Cron --> Sweep --> Postgres; API --> Postgres", "api"],
    ["O[Postgres Operator] --> Postgres; API --> Postgres", "api"],
    ["subgraph Control Plane; K[API Server] --> etcd; end; K --> Shop --> Postgres", "shop"],
    ["CDN --> ALB --> API; WAF --> ALB", "cdn"],
    ["Cron --> SQS --> Lambda --> DynamoDB", "sqs"],
    ["S3 --> Lambda --> DynamoDB", "s3"],
  ])("of %s are %s", (lines, entry) => {
    expect(chart(lines).entries).toEqual([entry]);
  });
});

describe("platform tools", () => {
  test.each(["grafana", "charts"])("include a dashboard on Cloud Run that's named %s", (name) => {
    const text = fixture("dashboard-route.tf").replace(/(?<!\/)grafana(?!\/)/g, name);
    expect(analyze("a.tf", text)).toMatchObject({ rates: { shop: 200 }, skipped: [name] });
  });

  test("include a certificate issuer and a volume", () => {
    const { design, rates } = analyze("platform-tools.mmd");
    expect(Object.keys(rates).filter((id) => rates[id])).toEqual(["users", "ingress", "wiki-api", "postgresql"]);
    expect(rates["wiki-api"]).toBe(200);
    expect(design.nodes.get("pvc-20gi")?.kind).toBe("block-storage");
  });

  test.each([
    "ALB --> Grafana --> Prometheus",
    "ALB --> X[Cassandra UI]",
    "ALB --> X[Argo CD]",
    "ALB --> X[cert-manager] --> Y[ZeroSSL]",
    "ALB -->|ACME challenge| Buypass",
    "ALB --> X[Secret: tls]",
    "ALB --- WAF",
    "X[Security group] --- ALB",
    "Users --> Bastion --> X[Build server]",
  ])("take no traffic in %s", (lines) => {
    expect(chart(`Users --> ALB --> API --> Postgres; ${lines}`).rates).toMatchObject({ api: 200, postgres: 200 });
  });

  test.each(["Firewall", "X[Security group]", "NACL --> NSG", "ALB --> HPA", "X[Control plane]", "Bastion"])(
    "don't cut a path through %s",
    (tool) => expect(chart(`Users --> ${tool} --> API --> Postgres`).rates["api"]).toBe(200),
  );

  test.each([
    "Flower API",
    "Backup service",
    "Tour operator API",
    "API (scaled by HPA)",
    "API Deployment HPA",
    "Secret",
  ])("don't include an application named %s", (name) =>
    expect(chart(`Users --> ALB --> X["${name}"] --> Postgres`).rates["postgres"]).toBe(200),
  );

  test.each([
    ["reads PDFs", true],
    ["mounts", false],
  ])("exclude a volume if a service %s: %s", (label, isUsed) => {
    const { rates } = chart(`Users --> API -->|${label}| V[Invoice volume]`);
    expect(Number(rates["invoice-volume"]) > 0).toBe(isUsed);
  });

  test("include an admin tool only if there's another application", () => {
    const tool = "tool: {image: adminer, ports: [8080], depends_on: [db]}";
    expect(compose(database, tool).entries).toEqual(["tool"]);
    expect(compose(database, tool, `api: {build: a, ${usesDatabase}}`)).toMatchObject({
      entries: ["api"],
      skipped: ["tool"],
    });
    expect(compose("grafana: {image: grafana/grafana, ports: [3000], depends_on: [db]}", database).entries).toEqual([
      "grafana",
    ]);
  });

  test("take no share of a typed router's traffic", () => {
    const { edges } = sketchFrom("users 200/s -> lb -> api\nlb -> cert-manager");
    expect([...edges.values()].filter(({ drawnOnly }) => drawnOnly).map(({ target }) => target)).toEqual([
      "cert-manager",
    ]);
  });
});

test.each([
  ["Users --> X[Traefik Ingress<br>Host rules] --> API", /balancer|proxy|gateway/],
  ["X[Customer or Reseller] --> API", /client/],
  ['Users --> API --> X[("Redis<br>Valkey 8, with append-only persistence on")] --> Worker', /queue/],
])("types X in %s", (lines, kind) => {
  expect([...chart(lines).design.nodes.values()].find(({ from }) => from?.endsWith("#X"))?.kind).toMatch(kind);
});
