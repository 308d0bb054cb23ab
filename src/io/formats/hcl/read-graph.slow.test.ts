import * as fc from "fast-check";
import { expect, test } from "vitest";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { inferFlow } from "#src/io/import/flow/infer-flow.ts";
import { openFiles } from "#src/io/open-file.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { detect } from "./detect.ts";
import { Evaluator } from "./evaluator.ts";
import { parseHcl } from "./parse-hcl.ts";
import { readGraph } from "./read-graph.ts";
import { isUnknown, toJson, unknown } from "./values.ts";

type Files = Readonly<Record<string, string>>;

function evaluate(source: string) {
  const expression = parseHcl({ path: "a.tf", text: `a = ${source}\n` }).attributes.get("a");
  return new Evaluator(() => undefined).evaluate(expression, () => unknown("It has no value"));
}

function open(files: Files, options: { page?: number } = {}) {
  const input = Object.entries(files).map(([path, text]) => ({ path, bytes: Buffer.from(text), isFromFolder: true }));
  const opened = openFiles(input, { ratePerSecond: 100, ...options });
  if (!opened.ok || opened.value.imported === undefined) throw new Error(JSON.stringify(opened));
  const { source, preview } = opened.value.imported;
  const graph = inferFlow(source.graph);
  const names = new Map(graph.components.map(({ key, name }) => [key, name]));
  const calls = graph.connections.map((edge) => `${names.get(edge.source)} -> ${names.get(edge.target)}`).sort();
  const component = (name: string) => graph.components.find((each) => each.name === name);
  return { design: opened.value.design, source, preview, graph, calls, component };
}

const readText = (text: string) => readGraph({ files: [{ path: "main.tf", text }], findFile: () => undefined });
const web = (body: string) => `resource "aws_instance" "web" {\n${body}\n}\n`;

test.each<[string, unknown]>([
  ["true ? 1 : false ? 2 : 3", 1],
  ["1 + 2 * 3 == 7 && !{ a = false }.a", true],
  ["(1 # one\n + /* two */ 2)", 3],
  ['{\n a = 1\n ("b") = -2, "c d": [1,\n]\n}', { a: 1, b: -2, "c d": [1] }],
  [`"$\${a} \${"#"} \\u00e9\\n%"`, `\${a} # é\n%`],
  [`<<-E\n%{ for n in [1, 2] ~}\n%{ if n > 1 }b%{ else }a%{ endif }\${n}\n%{ endfor ~}\n  E`, "a1\nb2\n"],
  ["[{ a = [1, 2] }, { a = [3] }][*].a[0]", [1, 3]],
  ["[{ a = [1, 2] }, { a = [3] }].*.a[0]", [1, 2]],
  ['{ for k, v in { b = "x", a = "x", c = "y" } : v => k... if k != "c" }', { x: ["a", "b"] }],
  ['[for k, v in toset(["b", "a", "b"]) : k]', ["a", "b"]],
  ["merge([{ a = 1 }, null, { a = 2, b = 3 }]...)", { a: 2, b: 3 }],
  ['[try({}.a.b, [][0], 4), can({}.a), lookup({}, "constructor", 5), coalesce(null, "", 6)]', [4, false, 5, "6"]],
  ['format("%s-%02d", upper("a"), element(range(1, 4), 4))', "A-02"],
  ['yamldecode("a: [1]").a == jsondecode(jsonencode([1]))', true],
  ["[false && var.a, length([var.a]), { a = var.a, b = 2 }.b]", [false, 1, 2]],
  ["[ceil(50 * 1.1), floor(100 * 0.57), 1 / 3 * 3, element([1, 2], -1)]", [55, 57, 1, 2]],
  ["tolist(toset([10, 9]))", [9, 10]],
  ['try(tolist("a"), values(null), one([1, 2]), slice([1], 0, 2), tobool("a"), [for n in "a" : n], 7)', 7],
  ['yamldecode("a: yes").a', true],
])("evaluates %s", (source, expected) => {
  expect(toJson(evaluate(source))).toEqual(expected);
});

test.each([
  "var.a ? 1 : 2",
  "try(var.a.b, 1)",
  'lookup(var.a, "b", 1)',
  "length([for n in [1] : n if var.a])",
  "length(compact([var.a]))",
  "length(flatten([var.a]))",
  'var.a == ""',
  "timestamp()",
  "constructor(1)",
])("doesn't invent a value for %s", (source) => {
  expect(isUnknown(evaluate(source))).toBe(true);
});

const shop = {
  "main.tf": `variable "tasks" { default = 1 }
locals { queues = toset(["mail", "billing"]) }
resource "aws_lb" "front" {}
resource "aws_lb_target_group" "api" {}
resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.front.arn
  default_action { target_group_arn = aws_lb_target_group.api.arn }
}
resource "aws_sqs_queue" "jobs" {
  for_each = local.queues
  name     = each.key
}
resource "aws_db_instance" "db" {
  instance_class = "db.m5.large"
  tags           = { user = module.api.name }
}
resource "aws_s3_bucket" "unused" { count = var.tasks > 100 ? 1 : 0 }
module "api" {
  source = "./modules/service"
  size   = { tasks = var.tasks }
  groups = aws_lb_target_group.api[*].arn
  env    = { DB = "postgres://\${aws_db_instance.db.address}/shop", QUEUE = aws_sqs_queue.jobs["mail"].url }
}`,
  "modules/service/ecs.tf": `variable "size" { type = object({ tasks = number, cpu = optional(number, 2048) }) }
variable "env" {}
variable "groups" {}
output "name" { value = aws_ecs_service.this.name }
resource "aws_ecs_task_definition" "this" {
  cpu = var.size.cpu
  container_definitions = templatefile("\${path.module}/task.tpl", { env = [for k, v in var.env : { name = k, value = v }] })
}
resource "aws_ecs_service" "this" {
  launch_type     = "FARGATE"
  desired_count   = var.size.tasks
  task_definition = aws_ecs_task_definition.this.arn
  dynamic "load_balancer" {
    for_each = var.groups
    content { target_group_arn = load_balancer.value }
  }
}`,
  "modules/service/task.tpl": `[{"environment": \${jsonencode(env)}}]`,
};

test("follows values and references through modules, templates, and dynamic blocks", () => {
  const { calls, component, graph } = open({
    ...shop,
    "terraform.tfvars": "tasks = 2",
    "a.auto.tfvars.json": '{"tasks": 3}',
  });
  expect(calls).toEqual(["api -> db", "api -> mail", "front -> api"]);
  expect(component("api")).toMatchObject({
    key: "module.api.aws_ecs_service.this",
    sizes: { instances: 3, cpus: 2 },
    at: { file: "modules/service/ecs.tf", line: 9 },
  });
  expect([component("unused"), graph.pages]).toEqual([undefined, undefined]);
});

test("reads each variable file or root module as a page, and selects production", () => {
  const files = {
    ...shop,
    "env/pre-prod.tfvars": "tasks = 2",
    "env/prod.tfvars": "tasks = 8",
    "state.tfvars": 'bucket = "a"',
  };
  expect(open(files).graph.pages).toEqual({ names: ["env/pre-prod", "env/prod"], selected: 1 });
  expect([open(files), open(files, { page: 0 })].map(({ component }) => component("api")?.sizes?.instances)).toEqual([
    8, 2,
  ]);
  const roots = open({
    "dev/a.tf": web("count = ["),
    "prod/a.tf": web("count = 4"),
    "prod/override.tf": web("count = 6"),
  });
  expect(roots.graph.components).toMatchObject([{ sizes: { instances: 6 } }]);
});

test("applies a named variable file, and passes over a root module that creates nothing", () => {
  const texts = {
    "a.tf": `variable "n" {}\n${web("count = var.n")}`,
    "terraform.tfvars": "n = 2",
    "prod.tfvars": "n = 8",
  };
  const folder = Object.entries(texts).map(([path, text]) => ({ path, text, isFromFolder: true }));
  const result = readGraph({
    files: [{ path: "dev.tfvars", text: "n = 3" }, ...folder],
    findFile: (path) => folder.find((file) => file.path === path),
  });
  expect(result).toMatchObject({ value: { components: [{ sizes: { instances: 3 } }] } });
  expect(open({ "a/a.tf": web("count = 0"), "b/a.tf": web("") }).graph.pages?.selected).toBe(1);
});

test.each(["count = length(aws_subnet.all)", "for_each = aws_subnet.all", "instance_type = var.n"])(
  "lists the unresolved %s",
  (line) => {
    const { component } = open({
      "a.tf": `variable "n" {}\nresource "aws_subnet" "all" { count = var.n }\n${web(line)}`,
    });
    expect(component("web")?.unread).toMatchObject([{ attribute: line.split(" ")[0], reason: "var.n has no value" }]);
  },
);

test("prefers the source to manifests that have no workload", () => {
  const issuer = "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata:\n  name: a";
  expect(open({ "issuer.yaml": issuer, "a.tf": web("") }).component("web")?.kind).toBe("service");
});

test("maps known registry modules and lists the others", () => {
  const module = (name: string, source: string, body = "") =>
    `module "${name}" {\nsource = "terraform-aws-modules/${source}"\n${body}\n}`;
  const { calls, component } = open({
    "main.tf": [
      module("front", "alb/aws", "target_groups = { api = { port = 80 } }"),
      module(
        "api",
        "ecs/aws//modules/service",
        `desired_count = 3
        load_balancer = { main = { target_group_arn = module.front.target_groups["api"].arn } }
        container_definitions = { api = { environment = [{ name = "Q", value = module.jobs.queue_url }] } }`,
      ),
      module("jobs", "sqs/aws", "create_dlq = true"),
      module("mailer", "lambda/aws", "event_source_mapping = { sqs = { event_source_arn = module.jobs.queue_arn } }"),
      module(
        "db",
        "rds-aurora/aws",
        `instances = { one = {}, two = {} }
        security_group_rules = { api = { source_security_group_id = module.api.security_group_id } }`,
      ),
      module("ci", "atlantis/aws"),
    ].join("\n"),
  });
  expect(calls).toEqual(["api -> db", "api -> jobs", "front -> api", "jobs -> dlq", "jobs -> mailer"]);
  expect([component("api")?.sizes?.instances, component("db")?.sizes?.readReplicas]).toEqual([3, 1]);
  expect(component("db")?.guess).toMatch(/terraform-aws-modules\/rds-aurora/);
  expect(component("module.ci")?.skipped).toMatch(/remote module/);
});

test.each([
  ["opensearch/aws", 'cluster_config = { instance_type = "m5.large.search" }', { sizes: { instances: 3, zones: 2 } }],
  ["ecs/aws//modules/service", "desired_count = 20", { sizes: { autoscaling: { min: 1, max: 20 } } }],
  ["eks/aws", "eks_managed_node_groups = { a = {} }", { sizes: { autoscaling: { min: 1, max: 3 } } }],
  ["elasticache/aws", "create_cluster = true\nnum_cache_nodes = 4", { sizes: { instances: 4 } }],
  [
    "dynamodb-table/aws",
    'billing_mode = "PROVISIONED"\nread_capacity = 5\nautoscaling_enabled = true\nautoscaling_read = { max_capacity = 90 }',
    { settings: { readUnits: 90 } },
  ],
])("applies the inputs and defaults of %s", (source, body, expected) => {
  const text = `module "shop" {\nsource = "terraform-aws-modules/${source}"\n${body}\n}`;
  expect(open({ "main.tf": text }).component("shop")).toMatchObject(expected);
});

test("uses the default of a placeholder in a JSON variable file", () => {
  const files = { "a.tf": `variable "n" {}\n${web("count = var.n")}`, "main.tfvars.json": `{"n": "\${COUNT=3}"}` };
  expect(open(files).component("web")?.sizes?.instances).toBe(3);
});

test("prefers the source to an empty state", () => {
  const state = '{"version": 4, "terraform_version": "1.9.0", "serial": 2, "lineage": "a", "resources": []}';
  expect(open({ "terraform.tfstate": state, "a.tf": web("") }).component("web")?.kind).toBe("service");
});

test("prefers staging to development", () => {
  expect(open({ "dev/a.tf": web(""), "staging/a.tf": web("") }).graph.pages?.selected).toBe(1);
});

test("keeps secrets out of the design and the preview", () => {
  const { design, preview, source } = open({
    "main.tf": `variable "size" {\n sensitive = true\n default = "hunter1"\n}
module "a" { source = "git::https://user:hunter2@example.com/a.git" }
resource "aws_instance" "this" { # hunter3
  instance_type = lower(var.size)
  tags = { Name = "a-\${var.size}", key = file("key") }
  /*
  hunter4.a
  */
  user_data = <<E
hunter5 = a
E
  count = 2
}`,
    "terraform.tfvars": 'size = "hunter6"',
    key: "hunter7",
  });
  expect(printDesignFile(design) + JSON.stringify([preview, source.graph])).not.toMatch(/hunter/);
});

test("requests no file outside the folder", () => {
  const requested: string[] = [];
  const text = `module "a" { source = "./b/../../a" }\n${web('user_data = [file("../a"), file("/a"), file("~/a"), file("b/../c")]')}`;
  readGraph({ files: [{ path: "main.tf", text }], findFile: (path) => void requested.push(path) });
  expect(requested.filter((path) => !/^\w+\.(?:tf|tofu)/.test(path))).toEqual(["c"]);
});

const chain = (length: number, next: (previous: string) => string) =>
  `locals {\na0 = "x"\n${Array.from({ length }, (_, n) => `a${n + 1} = ${next(`local.a${n}`)}`).join("\n")}\n}\n${web(`ami = local.a${length}`)}`;

test.each([
  ["doubling lists", chain(60, (a) => `[${a}, ${a}]`), /expands too far/],
  ["doubling text", chain(60, (a) => `"\${${a}}\${${a}}"`), /expands too far/],
  ["a long chain", chain(1000, (a) => a), /expands too far/],
  ["deep nesting", web(`a = ${"[".repeat(5000)}`), /100 levels.*"line":2/],
  ["an open string", web('a = "b'), /end of a string.*"line":2/],
])("rejects %s with the cause", (_, text, cause) => {
  expect(JSON.stringify(readText(text))).toMatch(cause);
});

test("detects pasted source, but not D2 or a README that quotes it", () => {
  expect([`# Web\n${web("")}`, "terraform {\n a -> b\n}", `Usage:\n${web("")}`].map(detect)).toEqual([
    true,
    false,
    false,
  ]);
});

test("evaluates any JSON value to itself", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 3 }), (json) => {
      const text = JSON.stringify(json, null, 1);
      expect(toJson(evaluate(text.replace(/([$%])\{/g, "$1$1{")))).toEqual(JSON.parse(text));
    }),
    { seed: 53, numRuns: bySize({ small: 25, full: 100 }) },
  );
});

test("returns a graph or a located error for damaged source", async () => {
  const text = `${shop["main.tf"]}\n${shop["modules/service/ecs.tf"]}`;
  await fc.assert(
    fc.property(fc.nat(text.length), fc.nat(12), fc.constantFrom(...'"{}[]().,?*\n', "", "null"), (at, cut, added) => {
      const result = readText(text.slice(0, at) + added + text.slice(at + cut));
      expect(result.ok ? result.value.components.length : result.problem.at?.line).toBeGreaterThan(0);
    }),
    { seed: 53, numRuns: bySize({ small: 37, full: 150 }) },
  );
});

const block = (type: string, name: string, ...lines: string[]) =>
  `resource "${type}" "${name}" {\n${lines.join("\n")}\n}\n`;
const openBlocks = (...blocks: string[]) => open({ "main.tf": blocks.join("") });
const task = (name: string, containers: string, ...lines: string[]) =>
  block(
    "aws_ecs_task_definition",
    name,
    `container_definitions = jsonencode([${containers}])`,
    "cpu = 1024",
    "memory = 2048",
  ) +
  block(
    "aws_ecs_service",
    name,
    `task_definition = aws_ecs_task_definition.${name}.arn`,
    'launch_type = "FARGATE"',
    ...lines,
  );

test("takes a task's type, product, and workers from the container that isn't a sidecar", () => {
  const environment = `environment = [{ name = "BROKER_URL", value = aws_elasticache_cluster.tasks.id }, { name = "PASSWORD", value = "hunter2" }]`;
  const { design, graph } = openBlocks(
    task(
      "shop",
      `{ image = "datadog/agent" }, { image = "nginx" }, { image = "acme/shop", command = ["gunicorn", "-w", "3"], ${environment} }`,
    ),
    task("mail", `{ image = "acme/shop", command = ["celery", "-A", "shop", "worker"], ${environment} }`),
    block("aws_elasticache_cluster", "tasks", 'engine = "redis"', 'node_type = "cache.t4g.small"'),
  );
  expect(design.nodes.get("shop")).toMatchObject({
    product: "Gunicorn",
    settings: { concurrency: 3, hosting: "fargate" },
  });
  expect(design.nodes.get("mail")).toMatchObject({ kind: "worker", product: "Celery" });
  expect([...design.edges.values()]).toContainEqual(expect.objectContaining({ source: "tasks", target: "mail" }));
  expect(JSON.stringify(graph)).not.toContain("hunter2");
});

test.each([
  ["stock", ["shop -> stock"]],
  ["stock.shop.local", ["shop -> stock"]],
  ["stock.example.com", []],
])("resolves the host %s only if it's private", (host, expected) => {
  const shop = task("shop", `{ environment = [{ name = "UPSTREAM", value = "http://${host}:80" }] }`);
  expect(openBlocks(shop, task("stock", "", 'name = "stock"')).calls).toEqual(expected);
});

test("puts a task queue between a service and its worker", () => {
  const services = ["api", "worker"].map((name) => block("google_cloud_run_v2_service", name));
  const { calls, component } = openBlocks(...services, block("google_cloud_tasks_queue", "jobs"));
  expect(calls).toEqual(["api -> jobs", "jobs -> worker"]);
  expect(component("worker")?.access?.from).toBe("none");
});

test("sends users to a public frontend that calls nothing", () => {
  const apps = ["api", "web"].map((name) =>
    block(
      "azurerm_linux_web_app",
      name,
      name === "api" ? "app_settings = { DB = azurerm_cosmosdb_account.db.endpoint }" : "",
    ),
  );
  const { design } = openBlocks(...apps, block("azurerm_cosmosdb_account", "db"));
  expect([...design.edges.values()]).toContainEqual(expect.objectContaining({ source: "users", target: "web" }));
});

test("skips redirects and tooling, but not a bucket that a policy names by its ARN", () => {
  const { graph, calls } = openBlocks(
    block("aws_s3_bucket", "apex", "website { redirect_all_requests_to = var.host }"),
    block("aws_cloudfront_distribution", "edge", "origin { domain_name = aws_s3_bucket.apex.website_endpoint }"),
    block("aws_s3_bucket", "source"),
    block("aws_codepipeline", "ci", "artifact_store { location = aws_s3_bucket.source.bucket }"),
    block("aws_sns_topic", "alarms"),
    block("aws_s3_bucket", "catalogs", 'bucket = "acme-catalogs"'),
    block("aws_lambda_function", "api", "role = aws_iam_role.api.arn"),
    block(
      "aws_iam_role",
      "api",
      'inline_policy { policy = jsonencode({ Resource = "arn:aws:s3:::acme-catalogs/*" }) }',
    ),
  );
  expect(graph.components.flatMap(({ name, skipped }) => (skipped ? [] : name)).sort()).toEqual(["api", "catalogs"]);
  expect(calls).toContain("api -> catalogs");
});
