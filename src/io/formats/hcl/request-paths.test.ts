import { expect, test } from "vitest";
import { openFiles } from "#src/io/open-file.ts";

/** Each resource is a type, a name, and its attributes. */
function callsOf(...resources: string[][]): string[] {
  const blocks = resources.map(([type, name, ...lines]) => `resource "${type}" "${name}" {\n${lines.join("\n")}\n}\n`);
  const opened = openFiles([{ path: "main.tf", bytes: Buffer.from(blocks.join("")) }], { ratePerSecond: 100 });
  if (!opened.ok) throw new Error(JSON.stringify(opened));
  return [...opened.value.design.edges.values()].map(({ source, target }) => `${source} -> ${target}`).sort();
}

const inGroup = "load_balancer { target_group_arn = aws_lb_target_group.pool.arn }";

test("a balancer doesn't call a worker that only shares its target's security group", () => {
  const network = "network_configuration { security_groups = [aws_security_group.tasks.id] }";
  const rule = "ingress {\nfrom_port = 80\nto_port = 80\nsecurity_groups = [aws_security_group.edge.id]\n}";
  const action = "default_action { target_group_arn = aws_lb_target_group.pool.arn }";
  const calls = callsOf(
    ["aws_security_group", "edge"],
    ["aws_security_group", "tasks", rule],
    ["aws_lb", "edge", "security_groups = [aws_security_group.edge.id]"],
    ["aws_lb_listener", "http", "load_balancer_arn = aws_lb.edge.arn", action],
    ["aws_lb_target_group", "pool"],
    ["aws_ecs_service", "shop", network, inGroup],
    ["aws_ecs_service", "worker", network],
  );
  expect(calls).toEqual(["edge -> shop", "users -> edge"]);
});

test("targets of a balancer that's defined elsewhere are entry points", () => {
  const calls = callsOf(
    ["aws_lb_target_group", "pool"],
    ["aws_ecs_service", "stock"],
    ["aws_ecs_service", "shop", inGroup],
    ["aws_autoscaling_group", "blog", "target_group_arns = var.groups"],
  );
  expect(calls).toEqual(["users -> blog", "users -> shop"]);
});

test("a private Cloud Run service takes tasks from the public one", () => {
  const type = "google_cloud_run_v2_service";
  const calls = callsOf(
    [type, "shop", "name = var.name"],
    [type, "solver"],
    [`${type}_iam_member`, "all", `name = ${type}.shop.name`, 'member = "allUsers"'],
    ["google_cloud_tasks_queue", "jobs"],
  );
  expect(calls).toEqual(["jobs -> solver", "shop -> jobs", "users -> shop"]);
});

test("uploads trigger a function only if it has no other trigger", () => {
  const bucket = "environment { variables = { BUCKET = aws_s3_bucket.photos.id } }";
  const resources = [
    ["aws_lb", "edge"],
    ["aws_lambda_permission", "edge", "source_arn = aws_lb.edge.arn", "function_name = aws_lambda_function.shop.arn"],
    ["aws_s3_bucket", "photos"],
    ["aws_lambda_function", "shop", bucket],
    ["aws_lambda_function", "resize", bucket],
  ];
  const url = ["aws_lambda_function_url", "url", "function_name = aws_lambda_function.resize.arn"];
  expect(callsOf(...resources)).toContain("photos -> resize");
  expect(callsOf(...resources, url)).not.toContain("photos -> resize");
});

test("sends users to a public app with frontend in the middle of its name", () => {
  const calls = callsOf(
    ["azurerm_linux_web_app", "shop-frontend-demo"],
    ["azurerm_linux_web_app", "api", "app_settings = { DB = azurerm_cosmosdb_account.db.endpoint }"],
    ["azurerm_cosmosdb_account", "db"],
  );
  expect(calls).toContain("users -> shop-frontend-demo");
});
