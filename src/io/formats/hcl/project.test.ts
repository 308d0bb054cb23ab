import { expect, test } from "vitest";
import { distanceOf } from "#src/analysis/compile/resolve/network-distance.ts";
import { openFiles } from "#src/io/open-file.ts";
import { state } from "#tests/support/io/terraform-state.ts";

function open(files: Readonly<Record<string, string | object>>, isFromFolder = true) {
  const input = Object.entries(files).map(([path, content]) => {
    const text = typeof content === "string" ? content : JSON.stringify(content, null, 1);
    return { path, bytes: Buffer.from(text), isFromFolder };
  });
  const opened = openFiles(input, {});
  if (!opened.ok || opened.value.imported === undefined) throw new Error(JSON.stringify(opened));
  const { graph } = opened.value.imported.source;
  const regionOf = (key?: string): string | undefined => {
    const found = graph.components.find((each) => each.key === key);
    return found && (found.kind === "region" ? found.name : regionOf(found.parent));
  };
  const components = graph.components.filter(({ isGroup }) => !isGroup);
  const regions = Object.fromEntries(components.map(({ name, key }) => [name, regionOf(key)]));
  const warnings = graph.warnings.map(({ message }) => message);
  return { design: opened.value.design, graph, components, first: components[0], regions, warnings };
}

const block = (type: string, name: string, ...lines: string[]) =>
  `resource "${type}" "${name}" {\n${lines.join("\n")}\n}\n`;
const api = (...lines: string[]) => block("aws_instance", "api", ...lines);
const apiJson = (body: object) => ({ resource: { aws_instance: { api: body } } });
const openBlocks = (...blocks: string[]) => open({ "main.tf": blocks.join("\n") });

test.each([
  { "main.tf": api("count = 2"), "override.tf.json": apiJson({ count: 6 }) },
  { "main.tf": api("count = 2") + block("aws_instance", "old"), "main.tofu": api("count = 6") },
  { "a.tofu.json": apiJson({ count: `\${length("abc") * 2}` }), "a.tf.json": apiJson({ count: 2 }) },
  { "b_override.tofu": api("count = 6"), "a_override.tf": api("count = 3"), "c.tf.json": apiJson({}) },
  { "a.tf.json": { variable: { n: {} }, ...apiJson({ count: `\${var.n}` }) }, "a.auto.tfvars.json": { n: 6 } },
  {
    "a.tf": `locals {\na = <<-E\n  east\n  west\n  E\n}\n${api('count = contains(split("\\n", local.a), "west") ? 6 : 1')}`,
  },
  {
    "a.tf": `variable "a" {\ntype = map(any)\ndefault = { big = true, tier = "gold" }\n}\n${api('count = var.a.big == "true" ? 6 : 1')}`,
  },
  { "a.tf": block("aws_subnet", "a") + api('count = aws_subnet.a.id != "" ? 6 : 1') },
  { "a.tf": api(`count = "db-\${uuid()}" != null ? 6 : 1`) },
])("counts six instances in %j", (files) => {
  expect(open(files).components).toMatchObject([{ sizes: { instances: 6 } }]);
});

test("reads types, modules, dynamic blocks, comments, and references in JSON", () => {
  const { components, graph } = open({
    "main.tf.json": { "//": `\${`, module: [{ app: { source: "./app", size: {} } }] },
    "app/main.tf.json": {
      variable: { size: { type: "object({ cpus = optional(number, 4) })", description: `\${` } },
      locals: { sizes: { tier: `db-custom-\${var.size.cpus}-8192` } },
      resource: {
        google_sql_database_instance: {
          db: { dynamic: { settings: { for_each: [1], content: { tier: `\${local.sizes["tier"]}` } } } },
        },
        google_compute_instance: { api: [{ metadata_startup_script: `DB=\${google_sql_database_instance.db.ip}` }] },
      },
    },
  });
  expect(components[0]).toMatchObject({ sizes: { instanceClass: "db-custom-4-8192" }, at: { line: 15 } });
  expect(graph.connections).toMatchObject([{ source: components[1]?.key, target: components[0]?.key }]);
});

test.each(['{\n"resource": hunter2}', `{\n"locals": {"a": "\${hunter2"}}`])("locates the error in %j", (text) => {
  expect(() => open({ "a.tf.json": text })).toThrow(/^(?!.*hunter).*"line":2/);
});

test.each([
  [api("count = length(flatten([data.aws_subnets.a.ids]))"), "count"],
  [api('count = data.aws_subnets.a.value == "" ? 6 : 2'), "count"],
  [api("count = 5 / 2"), "count"],
  [block("aws_elasticache_replication_group", "a", "num_cache_clusters = signum(2)"), "num_cache_clusters"],
  ['module "a" {\nsource = "terraform-aws-modules/sqs/aws"\ncreate = can(regex("a", "b"))\n}', "count"],
])("lists the unknown size in %j", (text, attribute) => {
  expect(openBlocks('data "aws_subnets" "a" {}', text).first?.unread).toMatchObject([{ attribute }]);
});

test("names each unread source file in one warning", () => {
  const template = "Resources:\n  A:\n    Type: AWS::SQS::Queue";
  const unread = {
    "terragrunt.hcl": 'terraform {\nsource = "../a"\n}',
    "a.yaml": template,
    "b.yaml": template,
    "main.tf": api(),
    "unused.tfvars": "a = 1",
    "old/a.tf": "resource {{",
    "compose.ci.yaml": "[",
  };
  const others = { "README.md": "Hi", "package.json": "{}", ".terraform.lock.hcl": "", "config.hcl": "a = 1" };
  const { warnings } = open({ ...unread, ...others, "main.tofu": api('user_data = file("config.hcl")') });
  expect(warnings).toHaveLength(1);
  expect(Object.keys({ ...unread, ...others }).filter((path) => warnings[0]?.includes(path))).toEqual(
    Object.keys(unread),
  );
  expect(open({ "a.tf": api(), "a.yaml": template }, false).warnings).toEqual([expect.stringContaining("a.yaml")]);
});

const providers = (far: string) =>
  `provider "aws" { region = "us-east-1" }\nprovider "aws" {\nalias = "far"\nregion = ${far}\n}\n`;
const twoRegions = providers('"ap-southeast-2"');
const db = (...lines: string[]) => block("aws_db_instance", "db", ...lines);

test("makes a call between two providers cross regions", () => {
  const { design } = openBlocks(
    twoRegions,
    db("provider = aws.far"),
    api(`user_data = "DB_HOST=\${aws_db_instance.db.address}"`),
  );
  const [source, target] = [design.nodes.get("api"), design.nodes.get("db")];
  expect(source && target && distanceOf(design, source, target)).toBe("betweenRegions");
});

const planned = (type: string, name: string, key: string) => ({
  address: `${type}.${name}`,
  type,
  name,
  provider_config_key: key,
});
const root_module = { resources: [planned("aws_instance", "api", "aws"), planned("aws_db_instance", "db", "aws.far")] };
const provider_config = {
  aws: { expressions: { region: { constant_value: "us-east-1" } } },
  "aws.far": { expressions: { region: { references: ["var.far"] } } },
};
const passing = (source: string) =>
  `${twoRegions}${api()}module "db" {\nsource = "${source}"\nproviders = { aws = aws.far }\n}`;

test.each([
  [
    "a resource",
    { "a.tf": twoRegions + api() + db('region = "ap-southeast-2"') + block("aws_cloudfront_distribution", "cdn") },
  ],
  ["nested modules", { "a.tf": passing("./a"), "a/a.tf": 'module "db" { source = "../b" }', "b/a.tf": db() }],
  ["a registry module", { "a.tf": passing("terraform-aws-modules/rds/aws") }],
  [
    "a state",
    {
      "a.tfstate": state({
        "aws_instance.api": { availability_zone: "us-east-1a" },
        "aws_db_instance.db": { arn: "arn:aws:rds:ap-southeast-2:1:db:a" },
      }),
    },
  ],
  [
    "a plan",
    {
      "a.json": {
        format_version: "1.2",
        variables: { far: { value: "ap-southeast-2" } },
        planned_values: { root_module },
        configuration: { provider_config, root_module },
      },
    },
  ],
])("reads regions from %s", (_, files) => {
  expect(open(files).regions).toEqual({ api: "us-east-1", db: "ap-southeast-2" });
});

test("reads regions on Google Cloud, where a network spans them, and on Azure", () => {
  const network = "network_interface { network = google_compute_network.main.id }";
  const { regions } = openBlocks(
    'provider "google" { region = "us-central1" }',
    block("google_compute_network", "main"),
    block("google_compute_instance", "api", network),
    block("google_compute_instance", "shop", network, 'zone = "europe-west1-b"'),
    block("google_storage_bucket", "media", 'location = "EU"'),
    block("azurerm_resource_group", "main", 'location = "West Europe"'),
    block("azurerm_redis_cache", "cache", "location = azurerm_resource_group.main.location"),
  );
  expect(regions).toEqual({ api: "us-central1", shop: "europe-west1", cache: "westeurope" });
});

test("lists an unknown second region, and adds no group for a single region", () => {
  const { first } = openBlocks('variable "far" {}', providers("var.far"), db("provider = aws.far"), api());
  expect(first?.unread).toEqual([{ attribute: "region", reason: "var.far has no value" }]);
  expect(openBlocks(twoRegions, db(), api()).regions).toEqual({});
  expect(openBlocks(db(), api('availability_zone = "us-east-1a"')).regions).toEqual({});
});

const cluster = block("aws_rds_cluster", "orders", 'engine = "aurora-postgresql"');
const member = (name: string, ...lines: string[]) =>
  block("aws_rds_cluster_instance", name, "cluster_identifier = aws_rds_cluster.orders.id", ...lines);
const pool = (name: string, type: string, size: number) =>
  block(
    "aws_eks_node_group",
    name,
    "cluster_name = aws_eks_cluster.a.id",
    `instance_types = ["${type}"]`,
    `scaling_config { desired_size = ${size} }`,
  );

test.each([
  [
    "db.r6g.4xlarge",
    cluster +
      member(
        "node",
        'for_each = { writer = "db.r6g.4xlarge", reader = "db.t4g.medium" }',
        "instance_class = each.value",
      ),
  ],
  [
    "db.r6g.large",
    cluster +
      member("a", 'instance_class = "db.t4g.medium"', "promotion_tier = 15") +
      member("b", 'instance_class = "db.r6g.large"'),
  ],
  ["m5.xlarge", block("aws_eks_cluster", "a") + pool("a", "t3.small", 1) + pool("b", "m5.xlarge", 8)],
  ["m5.large", api("count = 2", 'instance_type = ["m5.large", "t3.small"][count.index]')],
])("uses %s for members of different sizes, and says so", (instanceClass, text) => {
  expect(openBlocks(text).first).toMatchObject({
    sizes: { instanceClass },
    unread: [{ reason: expect.stringMatching(`differ.*${instanceClass}`) }],
  });
});

test.each([
  [api('instance_market_options { market_type = "spot" }'), { billingMode: "spot" }],
  [
    block(
      "aws_ecs_service",
      "a",
      ...["FARGATE", "FARGATE_SPOT"].map((name) => `capacity_provider_strategy { capacity_provider = "${name}" }`),
    ),
    { billingMode: "spot" },
  ],
  [block("google_compute_instance", "a", "scheduling { preemptible = true }"), { billingMode: "spot" }],
  [block("azurerm_linux_virtual_machine_scale_set", "a", 'priority = "Spot"'), { billingMode: "spot" }],
  [cluster + member("a", 'instance_class = "db.serverless"'), { billingMode: "serverless" }],
  [block("aws_dynamodb_table", "a", 'billing_mode = "PROVISIONED"'), { capacityMode: "provisioned" }],
  [block("azurerm_cosmosdb_account", "a", 'capabilities { name = "EnableServerless" }'), { capacityMode: "on-demand" }],
])("stores the billing mode of %j", (text, settings) => {
  expect([...openBlocks(text).design.nodes.values()].find(({ from }) => from?.includes("_"))?.settings).toMatchObject(
    settings,
  );
});
