import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { expect, it } from "vitest";
import { topActions } from "#src/analysis/advice/top-actions.ts";
import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { journeyToFeature } from "#src/analysis/metrics/steps/journey-steps.ts";
import { leadAnswer } from "#src/api/lead-answer.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { findInputFiles } from "#src/disk/find-input-files.ts";
import { openFiles } from "#src/io/open-file.ts";
import { answerBlocks } from "#src/io/report/sections/verdict.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

function open(path: string, text: string): Design {
  const opened = openFiles(findInputFiles([path], () => Buffer.from(text)).files, { ratePerSecond: 200 });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value.design;
}

const fixture = (name: string): string => readFileSync(`tests/import-fixtures/flows/${name}`, "utf8");
const flowchart = "flowchart LR\nlb --> api";

it("says next to the verdict that the flow is guessed, even at a public load balancer", () => {
  const state = solve(open("main.tf", fixture("called-balancer.tf")));
  expect(leadAnswer(state, state.report, []).isFlowGuessed).toBe(true);
  expect(answerBlocks(state)[0]).toMatchObject({ detail: expect.stringContaining("The flow is guessed") });
});

it.each([
  [flowchart, true],
  ["flowchart LR\n%% Exported from Plimsoll\nlb --> api", false],
  ["sequenceDiagram\nactor User\nUser->>api: get\napi->>db: read", false],
])("marks the flow of %j as guessed: %s", (text, isGuessed) => {
  expect(printDesignFile(open("shop.mmd", text)).includes("unconfirmed")).toBe(isGuessed);
});

it.each([
  ["/projects/shop/docs/architecture.mmd", "shop"],
  ["/projects/shop/deploy/k8s/README.mmd", "shop"],
  ["/projects/shop/checkout.mmd", "checkout"],
  ["~/docs/main.mmd", "main"],
])("names the design in %s %s", (path, name) => {
  expect(open(path.replace("~", homedir()), flowchart).name).toBe(name);
});

it.each([
  ["terragrunt.hcl", 'terraform {\nsource = "."\n}\ninputs = {\ncount = 6\n}', true],
  ["image.pkr.hcl", 'variable "region" {\ndefault = "us-east-1"\n}', true],
  ["queue.hcl", 'resource "aws_sqs_queue" "jobs" {}', false],
])("names a chosen %s as skipped, unless it has Terraform resources", (path, text, isSkipped) => {
  const files = [
    { path: "main.tf", bytes: Buffer.from(fixture("called-balancer.tf")) },
    { path, bytes: Buffer.from(text) },
  ];
  expect(JSON.stringify(openFiles(files, {})).includes(`Skipped ${path}`)).toBe(isSkipped);
});

const managed = fixture("managed-report.tf");
const eventRule = `${managed}
resource "aws_cloudwatch_event_rule" "daily" { schedule_expression = "rate(1 day)" }
resource "aws_cloudwatch_event_target" "daily" {
  rule = aws_cloudwatch_event_rule.daily.name
  arn  = aws_lambda_function.sweep.arn
}`;
const cronJob = `apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec: { replicas: 3, template: { metadata: { labels: { app: api } }, spec: { containers: [{ image: shop/api }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec: { type: LoadBalancer, selector: { app: api }, ports: [{ port: 80 }] }
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: digest }
spec:
  schedule: "0 * * * *"
  jobTemplate: { spec: { template: { spec: { containers: [{ image: shop/digest, env: [{ name: API_URL, value: "http://api" }] }] } } } }`;

it.each([
  ["managed.tf", managed],
  ["event-rule.tf", eventRule],
  ["cron-job.yaml", cronJob],
])("lists no managed service or schedule in %s as a single point of failure", (name, text) => {
  const context = contextOf(open(name, text));
  expect(context.report.journeys.some(({ isScheduled }) => isScheduled)).toBe(true);
  expect(answerBlocks(context)[0]).not.toHaveProperty("warning");
});

it("features the users' journey and a limit that instances can't fix, and takes no action for an hourly job", () => {
  const design = sketchFrom(`users reads 900/s -> internet gateway -> api -> dynamodb
    hourly (task-scheduler) writes 1/h -> billing service x1 -> ledger service x1 -> postgres, stripe, sendgrid`);
  const { report } = contextOf(design);
  expect(journeyToFeature(report.journeys)).toBe("users-reads");
  expect(bottleneckOf(report)).toBe("dynamodb");
  expect(JSON.stringify(answerBlocks({ design, report })[0])).not.toMatch(/gateway/i);
  const titles = topActions({ ...solve(design), report }, report).map(({ title }) => title);
  expect(titles.join()).not.toMatch(/hourly|billing|ledger|postgres|stripe/i);
});
