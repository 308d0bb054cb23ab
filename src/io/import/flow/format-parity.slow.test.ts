import { describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { callRates } from "#tests/support/call-rates.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { env, service, toYaml, workload } from "#tests/support/io/manifests.ts";

/** The components that each one has an address of. The first takes the users' requests. */
type System = Readonly<Record<string, readonly string[]>>;

const products: Readonly<Record<string, { image: string; port: number; type: string; body: string }>> = {
  db: { image: "postgres", port: 5432, type: "aws_db_instance", body: 'engine = "postgres"' },
  cache: { image: "redis", port: 6379, type: "aws_elasticache_cluster", body: 'engine = "redis"' },
  redis: { image: "redis", port: 6379, type: "aws_elasticache_cluster", body: 'engine = "redis"' },
  queue: { image: "rabbitmq", port: 5672, type: "aws_mq_broker", body: 'engine_type = "RabbitMQ"' },
};
const productOf = (name: string) => products[name.replace(/.*-/, "")];
const imageOf = (name: string) => productOf(name)?.image ?? (name === "gateway" ? "kong" : `acme/${name}`);
const portsOf = (name: string) => (name === "worker" ? [] : [productOf(name)?.port ?? 8080]);
const variablesOf = (targets: readonly string[], hostOf = (name: string) => name) =>
  Object.fromEntries(targets.map((name) => [`${name.toUpperCase().replace("-", "_")}_HOST`, hostOf(name)]));

function toCompose(system: System): string {
  const services = Object.entries(system).map(([name, targets], index) => [
    name,
    { image: imageOf(name), environment: variablesOf(targets), ports: index === 0 ? ["80:8080"] : [] },
  ]);
  return stringify({ services: Object.fromEntries(services) });
}

function toKubernetes(system: System): string {
  return toYaml(
    Object.entries(system).flatMap(([name, targets], index) => {
      const ports = portsOf(name).map((containerPort) => ({ containerPort }));
      return [
        workload(name, { image: imageOf(name), ports, ...env(variablesOf(targets)) }),
        ...ports.map(() => service(name, name, index === 0 ? { type: "LoadBalancer" } : {})),
      ];
    }),
  );
}

function toTerraform(system: System): string {
  const block = (type: string, name: string, ...lines: string[]) =>
    `resource "${type}" "${name}" {\n${lines.join("\n")}\n}\n`;
  const hostOf = (name: string) => (productOf(name) ? `\${${productOf(name)?.type}.${name}.address}` : name);
  const blocks = Object.entries(system).map(([name, targets], index) => {
    const product = productOf(name);
    if (product) return block(product.type, name, product.body);
    const container = {
      image: imageOf(name),
      portMappings: portsOf(name).map((containerPort) => ({ containerPort })),
      environment: env(variablesOf(targets, hostOf)).env,
    };
    const network =
      index === 0
        ? "network_configuration {\nassign_public_ip = true\nsecurity_groups = [aws_security_group.open.id]\n}"
        : "";
    return (
      block("aws_ecs_task_definition", name, `container_definitions = jsonencode([${JSON.stringify(container)}])`) +
      block(
        "aws_ecs_service",
        name,
        `name = "${name}"`,
        `task_definition = aws_ecs_task_definition.${name}.arn`,
        network,
      )
    );
  });
  const rule = 'ingress {\nfrom_port = 8080\nto_port = 8080\ncidr_blocks = ["0.0.0.0/0"]\n}';
  return blocks.join("") + block("aws_security_group", "open", rule);
}

function toMermaid(system: System): string {
  const lines = Object.entries(system).flatMap(([name, targets]) => targets.map((target) => `${name} --> ${target}`));
  return ["flowchart LR", `Users --> ${Object.keys(system)[0]}`, ...Object.keys(system), ...lines].join("\n");
}

const database = "relational-database";

describe.each<[string, System, readonly string[], Record<string, number>]>([
  [
    "a web app with a cache",
    { web: ["cache", "db"], cache: [], db: [] },
    ["service", "cache", database],
    { "users-to-web": 200, "web-to-cache": 200, "web-to-db": 56 },
  ],
  [
    "a gateway with services",
    {
      gateway: ["orders-api", "menu-api"],
      "orders-api": ["orders-db"],
      "menu-api": ["menu-db"],
      "orders-db": [],
      "menu-db": [],
    },
    ["api-gateway", "service", "service", database, database],
    {
      "users-to-gateway": 200,
      "gateway-to-orders-api": 100,
      "gateway-to-menu-api": 100,
      "orders-api-to-orders-db": 100,
      "menu-api-to-menu-db": 100,
    },
  ],
  [
    "an API with a queue",
    { api: ["db", "queue"], worker: ["queue", "db"], queue: [], db: [] },
    ["service", "worker", "queue", database],
    { "users-to-api": 200, "api-to-db": 200, "api-to-queue": 20, "queue-to-worker": 20, "worker-to-db": 20 },
  ],
  [
    "an API with jobs in Redis",
    { api: ["db", "redis"], worker: ["redis", "db"], redis: [], db: [] },
    ["service", "worker", "queue", database],
    { "users-to-api": 200, "api-to-db": 200, "api-to-redis": 20, "redis-to-worker": 20, "worker-to-db": 20 },
  ],
  [
    "a gateway that lists no calls",
    { gateway: [], "orders-api": [], "menu-api": [], "orders-db": [], "menu-db": [] },
    ["api-gateway", "service", "service", database, database],
    {
      "users-to-gateway": 200,
      "gateway-to-orders-api": 100,
      "gateway-to-menu-api": 100,
      "orders-api-to-orders-db": 100,
      "menu-api-to-menu-db": 100,
    },
  ],
])("%s", (_, system, kinds, rates) => {
  test.each([
    ["compose.yaml", toCompose],
    ["manifests.yaml", toKubernetes],
    ["main.tf", toTerraform],
    ["system.mmd", toMermaid],
  ])("has the same entry, types, calls, and rates in %s", (path, write) => {
    const { design } = importText(path, write(system));
    expect(callRates(design)).toEqual(rates);
    expect(Object.keys(system).map((id) => design.nodes.get(id)?.kind)).toEqual(kinds);
  });
});
