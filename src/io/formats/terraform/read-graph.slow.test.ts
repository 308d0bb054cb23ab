import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildImport } from "#src/io/import/build-import.ts";
import { inferFlow } from "#src/io/import/flow/infer-flow.ts";
import { damagedJson } from "#tests/support/io/damaged-json.ts";
import { state, type Values } from "#tests/support/io/terraform-state.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { detect } from "./detect.ts";
import { readGraph } from "./read-graph.ts";

const read = (text: string) => readGraph({ files: [{ path: "main.json", text }], findFile: () => undefined });

function importDocument(document: object, indent = 0) {
  const text = JSON.stringify(document, null, indent);
  const result = read(text);
  if (!result.ok) throw new Error(result.problem.message);
  expect(detect(text)).toBe(true);
  const { components, connections } = inferFlow(result.value);
  const nameOf = (key: string | undefined) => components.find((component) => component.key === key)?.name;
  const mark = ({ guess, skipped }: (typeof connections)[number]) => (skipped ? " (skipped)" : guess ? " (guess)" : "");
  return {
    graph: result.value,
    byName: Object.fromEntries(components.map((each) => [each.name, { ...each, parent: nameOf(each.parent) }])),
    kinds: Object.fromEntries(components.map(({ name, kind }) => [name, kind])),
    links: connections.map((each) => `${nameOf(each.source)} > ${nameOf(each.target)}${mark(each)}`).sort(),
  };
}

const arn = (name: string): string => `arn:aws:x:eu-west-1:1:${name}`;
const ingress = (port: number, group: string) => ({ from_port: port, to_port: port, security_groups: [group] });
const threeTiers = state({
  "aws_vpc.shop": { id: "vpc-00000001" },
  "aws_subnet.a": { id: "subnet-0000000a", vpc_id: "vpc-00000001", availability_zone: "eu-west-1a" },
  "aws_subnet.b": { id: "subnet-0000000b", vpc_id: "vpc-00000001", availability_zone: "eu-west-1b" },
  "aws_lb.edge": {
    arn: arn("lb"),
    dns_name: "edge.elb.example",
    idle_timeout: 60,
    subnets: ["subnet-0000000a", "subnet-0000000b"],
  },
  "aws_lb_listener.https": { load_balancer_arn: arn("lb"), default_action: [{ target_group_arn: arn("tg") }] },
  "aws_lb_target_group.app": { arn: arn("tg"), health_check: [{ interval: 15, unhealthy_threshold: 3 }] },
  "aws_launch_template.app": {
    id: "lt-0000000a",
    instance_type: "c6i.xlarge",
    vpc_security_group_ids: ["sg-0000000a"],
    user_data: btoa("URL=https://edge.elb.example/"),
  },
  "aws_autoscaling_group.app": {
    name: "app",
    min_size: 2,
    max_size: 8,
    desired_capacity: 3,
    target_group_arns: [arn("tg")],
    launch_template: [{ id: "lt-0000000a" }],
  },
  "aws_autoscaling_policy.cpu": {
    autoscaling_group_name: "app",
    target_tracking_configuration: [
      { target_value: 60, predefined_metric_specification: [{ predefined_metric_type: "ASGAverageCPUUtilization" }] },
    ],
  },
  "aws_instance.bastion": { subnet_id: "subnet-0000000a", vpc_security_group_ids: ["sg-0000000b"] },
  "aws_security_group.app": { id: "sg-0000000a", vpc_id: "vpc-00000001", ingress: [ingress(22, "sg-0000000b")] },
  "aws_security_group.bastion": { id: "sg-0000000b" },
  "aws_security_group.data": {
    id: "sg-0000000d",
    vpc_id: "vpc-00000001",
    ingress: [ingress(5432, "sg-0000000a"), ingress(6379, "sg-0000000b")],
  },
  "aws_db_instance.orders": {
    identifier: "orders",
    engine: "postgres",
    instance_class: "db.r6g.large",
    multi_az: true,
    availability_zone: "eu-west-1a",
    allocated_storage: 100,
    password: "hunter2",
    vpc_security_group_ids: ["sg-0000000d"],
  },
  "aws_db_instance.reports": { replicate_source_db: "orders" },
  "aws_elasticache_cluster.sessions": { engine: "redis", num_cache_nodes: 1, security_group_ids: ["sg-0000000d"] },
});

describe("state", () => {
  const { byName, kinds, links } = importDocument(threeTiers);

  it("folds supporting resources into their components", () => {
    expect(kinds).toEqual({
      shop: "network",
      "eu-west-1a": "availability-zone",
      edge: "load-balancer",
      app: "auto-scaling-group",
      bastion: "service",
      orders: "relational-database",
      reports: "read-replica",
      sessions: "cache",
    });
  });

  it("connects in the direction of traffic, and only on the ports that a rule allows", () => {
    expect(links.filter((link) => !link.endsWith("(guess)"))).toEqual([
      "app > edge (skipped)",
      "app > orders",
      "bastion > app (skipped)",
      "bastion > sessions",
      "edge > app",
      "orders > reports",
    ]);
    expect(byName["edge"]?.access?.reason).toBe("edge takes traffic from the internet");
  });

  it("reads sizes from a component and its supporting resources", () => {
    expect(byName["app"]?.sizes).toEqual({
      instances: 3,
      instanceClass: "c6i.xlarge",
      autoscaling: { min: 2, max: 8, targetUtilization: 0.6 },
    });
    const healthCheck = { intervalMs: 15_000, failureThreshold: 3 };
    expect(byName["edge"]?.sizes).toEqual({ timeoutMs: 60_000, healthCheck });
    expect(byName["orders"]?.sizes).toEqual({
      hosting: "rds",
      instanceClass: "db.r6g.large",
      standbys: 1,
      zones: 2,
      storageBytes: 100 * 2 ** 30,
    });
  });

  it("puts a component in a zone only if it runs in no other", () => {
    expect(["bastion", "eu-west-1a", "edge", "orders"].map((name) => byName[name]?.parent)).toEqual([
      "eu-west-1a",
      "shop",
      "shop",
      "shop",
    ]);
  });

  it("gives the same result for another indentation, with the line of each resource", () => {
    const indented = importDocument(threeTiers, 2);
    expect([indented.kinds, indented.links]).toEqual([kinds, links]);
    expect(JSON.stringify(threeTiers, null, 2).split("\n")[(indented.byName["edge"]?.at?.line ?? 0) - 1]).toContain(
      '"aws_lb"',
    );
  });

  it("follows events to a function, and its variables and permissions to what it calls", () => {
    const serverless = importDocument(
      state({
        "aws_sns_topic.events": { arn: arn("events") },
        "aws_sns_topic_subscription.jobs": { topic_arn: arn("events"), endpoint: arn("jobs") },
        "aws_sqs_queue.jobs": {
          arn: arn("jobs"),
          url: "https://sqs.example/1/jobs",
          redrive_policy: `{"deadLetterTargetArn":"${arn("failed")}"}`,
        },
        "aws_sqs_queue.failed": { arn: arn("failed") },
        "aws_lambda_event_source_mapping.jobs": { event_source_arn: arn("jobs"), function_name: arn("resize") },
        "aws_lambda_function.resize": {
          arn: arn("resize"),
          role: arn("role"),
          s3_bucket: "code",
          environment: [{ variables: { TABLE: "photos", QUEUE: "https://sqs.example/1/jobs" } }],
        },
        "aws_iam_role.resize": { id: "resize", arn: arn("role") },
        "aws_iam_role_policy.resize": {
          role: "resize",
          policy: JSON.stringify({ Resource: [arn("jobs"), `${arn("thumbs")}/*`] }),
        },
        "aws_dynamodb_table.photos": { name: "photos" },
        "aws_s3_bucket.thumbs": { bucket: "thumbs", arn: arn("thumbs") },
        "aws_s3_bucket.code": { bucket: "code" },
      }),
    );
    expect(serverless.links).toEqual([
      "events > jobs",
      "jobs > failed",
      "jobs > resize",
      "resize > jobs (skipped)",
      "resize > photos",
      "resize > thumbs (guess)",
    ]);
    expect(serverless.kinds["failed"]).toBe("dead-letter-queue");
  });

  it("follows an address through secrets, parameters, DNS records, service discovery, and public IPs", () => {
    const indirect = state({
      "aws_cloudfront_distribution.cdn": { origin: [{ domain_name: "origin.shop.example" }] },
      "aws_route53_record.origin": { name: "origin.shop.example", alias: [{ name: "gateway.example" }] },
      "aws_apigatewayv2_api.gateway": { id: arn("gateway"), api_endpoint: "https://gateway.example" },
      "aws_apigatewayv2_integration.app": { api_id: arn("gateway"), integration_uri: arn("map") },
      "aws_service_discovery_service.app": { arn: arn("map") },
      "aws_ecs_service.app": { service_registries: [{ registry_arn: arn("map") }], task_definition: arn("task") },
      "aws_ecs_task_definition.app": { arn: arn("task"), container_definitions: `${arn("url")} ${arn("login")}` },
      "aws_ssm_parameter.url": { arn: arn("url"), value: "redis://cache.example:6379" },
      "aws_secretsmanager_secret.login": { arn: arn("login") },
      "aws_secretsmanager_secret_version.login": { secret_id: arn("login"), secret_string: '{"host":"db.example"}' },
      "aws_elasticache_replication_group.cache": { primary_endpoint_address: "cache.example" },
      "aws_db_instance.db": { address: "db.example" },
      "azurerm_traffic_manager_profile.dns": { id: "/ids/dns" },
      "azurerm_traffic_manager_azure_endpoint.eu": { profile_id: "/ids/dns", target_resource_id: "/ids/ip" },
      "azurerm_public_ip.ip": { id: "/ids/ip" },
      "azurerm_lb.lb": { frontend_ip_configuration: [{ public_ip_address_id: "/ids/ip" }] },
    });
    expect(importDocument(indirect).links.join(", ")).toBe(
      "app > cache, app > db, app > login, cdn > gateway, dns > lb, gateway > app",
    );
  });

  it("applies the security group of an ECS host to its services", () => {
    const cluster = state({
      "aws_autoscaling_group.hosts": { arn: arn("hosts"), launch_template: [{ id: "lt-0000000a" }] },
      "aws_launch_template.hosts": { id: "lt-0000000a", vpc_security_group_ids: ["sg-0000000a"] },
      "aws_ecs_capacity_provider.hosts": { auto_scaling_group_provider: [{ auto_scaling_group_arn: arn("hosts") }] },
      "aws_ecs_service.app": {},
      "aws_security_group.hosts": { id: "sg-0000000a" },
      "aws_security_group.db": { id: "sg-0000000d", ingress: [ingress(5432, "sg-0000000a")] },
      "aws_db_instance.db": { vpc_security_group_ids: ["sg-0000000d"] },
    });
    expect(importDocument(cluster).links).toEqual(["app > db"]);
  });

  it("names resources by their types if their own names don't tell them apart", () => {
    const shared = state({ "aws_ecs_service.this": { name: "shop" }, "aws_efs_file_system.this": { name: "shop" } });
    expect(Object.keys(importDocument(shared).kinds)).toEqual(["ECS service", "EFS"]);
  });

  it("merges the copies of a machine, but not those of a queue", () => {
    const { byName: found } = importDocument(
      state({ "aws_instance.web": [{}, {}, {}], "aws_sqs_queue.q": [{ name: "high" }, { name: "low" }] }),
    );
    expect([Object.keys(found), found["web"]?.sizes?.instances]).toEqual([["web", "high", "low"], 3]);
  });

  it("follows Google Cloud's and Azure's load balancer chains", () => {
    const link = (name: string): string => `https://www.googleapis.com/compute/v1/projects/p/${name}`;
    const id = (name: string): string => `/subscriptions/1/resourceGroups/g/providers/${name}`;
    const clouds = importDocument(
      state({
        "google_compute_global_forwarding_rule.https": { target: link("proxy") },
        "google_compute_target_https_proxy.https": { id: "projects/p/proxy", url_map: link("map") },
        "google_compute_url_map.site": { self_link: link("map"), default_service: link("backend") },
        "google_compute_backend_service.api": { self_link: link("backend"), backend: [{ group: link("neg") }] },
        "google_compute_region_network_endpoint_group.api": { self_link: link("neg"), cloud_run: [{ service: "api" }] },
        "google_cloud_run_v2_service.api": {
          name: "api",
          template: [{ containers: [{ env: [{ value: "/cloudsql/p:eu:sql" }] }] }],
        },
        "google_sql_database_instance.sql": {
          connection_name: "p:eu:sql",
          settings: [{ availability_type: "REGIONAL" }],
        },
        "azurerm_lb.front": { id: id("lb") },
        "azurerm_lb_backend_address_pool.pool": { id: id("lb/pools/1"), loadbalancer_id: id("lb") },
        "azurerm_network_interface.nic": { id: id("nic") },
        "azurerm_network_interface_backend_address_pool_association.nic": {
          network_interface_id: id("nic"),
          backend_address_pool_id: id("lb/pools/1"),
        },
        "azurerm_linux_virtual_machine.vm": {
          network_interface_ids: [id("NIC")],
          custom_data: btoa("Server=tcp:shop.database.example,1433"),
        },
        "azurerm_mssql_server.server": { id: id("sql"), fully_qualified_domain_name: "shop.database.example" },
        "azurerm_mssql_database.stock": { server_id: id("sql") },
      }),
    );
    expect(clouds.links).toEqual(["api > sql", "front > vm", "site > api", "vm > stock"]);
    expect(Object.keys(clouds.kinds)).toHaveLength(6);
  });

  it("reads version 3, with its flat attributes and relative dependencies", () => {
    const primary = (id: string, attributes = {}) => ({ primary: { id, attributes } });
    const resources = {
      "aws_elb.front": { ...primary("front", { "instances.#": "1", "instances.2871": "i-0000000b" }) },
      "aws_instance.web.0": { ...primary("i-0000000a"), depends_on: ["aws_s3_bucket.files.*"] },
      "aws_instance.web.1": primary("i-0000000b"),
      "aws_s3_bucket.files": primary("files"),
    };
    const old = importDocument({ version: 3, lineage: "x", modules: [{ path: ["root", "shop"], resources }] });
    expect([old.links, old.byName["web"]?.sizes?.instances]).toEqual([["front > web", "web > files (guess)"], 2]);
  });
});

const refer = (...references: readonly string[]) => ({ references });
const planned = (type: string, name: string, more: Values = {}) => ({
  mode: "managed",
  type,
  name,
  values: {},
  ...more,
});
const keys = ["cart", "search"];
const plan = {
  format_version: "1.2",
  planned_values: {
    root_module: {
      resources: keys.map((index) => planned("aws_dynamodb_table", "table", { index })),
      child_modules: [
        ...keys.map((key) => ({ address: `module.fn["${key}"]`, resources: [planned("aws_lambda_function", "this")] })),
        { address: "module.queue", resources: [planned("aws_sqs_queue", "this")] },
      ],
    },
  },
  configuration: {
    root_module: {
      module_calls: {
        cycle: {
          expressions: { input: refer("module.cycle.loop") },
          module: { outputs: { loop: { expression: refer("var.input") } } },
        },
        queue: { module: { outputs: { url: { expression: refer("aws_sqs_queue.this.url", "aws_sqs_queue.this") } } } },
        fn: {
          expressions: {
            env: refer("aws_dynamodb_table.table", "each.key", "module.queue.url", "module.queue", "module.cycle.loop"),
          },
          module: {
            resources: [
              { address: "aws_lambda_function.this", expressions: { environment: [{ variables: refer("var.env") }] } },
            ],
          },
        },
      },
    },
  },
};

describe("plan", () => {
  it("folds supporting resources into a module's only component if local values hide their references", () => {
    const resources = [
      planned("aws_autoscaling_group", "this"),
      planned("aws_launch_template", "this", { values: { instance_type: "m5.large" } }),
    ];
    const root = { child_modules: [{ address: "module.web", resources }] };
    const { graph } = importDocument({ format_version: "1.2", planned_values: { root_module: root } });
    expect(graph.components).toMatchObject([{ name: "web", sizes: { instanceClass: "m5.large" } }]);
  });

  it("follows module variables and outputs, and pairs the instances that share a key", () => {
    expect(importDocument(plan).links).toEqual([
      "fn cart > queue",
      "fn cart > table cart",
      "fn search > queue",
      "fn search > table search",
    ]);
  });
});

describe("secrets and bad input", () => {
  it("keeps sensitive values out of the graph, even as names", () => {
    const database = { identifier: "hunter2", instance_class: "hunter2" };
    const marks = { identifier: true, instance_class: true };
    const documents = [
      threeTiers,
      state(
        { "aws_db_instance.this": database },
        { sensitive_attributes: Object.keys(marks).map((value) => [{ type: "get_attr", value }]) },
      ),
      {
        format_version: "1.0",
        values: {
          root_module: {
            resources: [planned("aws_db_instance", "this", { values: database, sensitive_values: marks })],
          },
        },
      },
    ];
    for (const document of documents) expect(JSON.stringify(importDocument(document).graph)).not.toContain("hunter2");
  });

  it.each([
    ['{\n"format_version": "2.0"}', 2, /newer than version 1/],
    ['{\n\n"version": 5}', 3, /up to version 4/],
    [JSON.stringify(state({})), 1, /has no resources/],
    [JSON.stringify(state({ "aws_iam_role.x": {} })), 1, /no servers, data stores/],
  ])("rejects unsupported file %# with its line and cause", (text, line, message) => {
    expect(read(text)).toMatchObject({ ok: false, problem: { message: expect.stringMatching(message), at: { line } } });
  });

  it("reads deeply nested attributes, and names that are prototype keys", () => {
    const text = JSON.stringify(state({ "aws_instance.__proto__": { deep: 0 } })).replace(
      ":0",
      `:${"[".repeat(50_000)}${"]".repeat(50_000)}`,
    );
    expect(read(text)).toMatchObject({ ok: true, value: { components: [{ name: "__proto__" }] } });
  });

  it("gives a valid design or an error for any damage", async () => {
    const property = fc.property(fc.oneof(damagedJson(threeTiers), damagedJson(plan)), (text) => {
      const result = read(text);
      const files = [{ path: "main.json", text }] as const;
      if (result.ok)
        expect(buildImport({ graph: result.value, files, formats: [] }, { ratePerSecond: 5 })).toMatchObject({
          ok: true,
        });
      else expect(result.problem.at?.line).toBe(1);
    });
    await fc.assert(property, { numRuns: bySize({ small: 25, full: 100 }) });
  });
});
