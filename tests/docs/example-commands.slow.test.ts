import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runInProcess } from "#tests/support/run-in-process.ts";
import { readCodeBlocks } from "./pages.ts";

type Files = Readonly<Record<string, string>>;

const lastBlockOf = (page: string, language: string): string =>
  readCodeBlocks(`docs/${page}.md`, language).at(-1) ?? "";

const shop: Files = { "shop.plimsoll.json": lastBlockOf("design-file", "json") };
const compose = lastBlockOf("importing", "yaml");

const deployment = JSON.stringify({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "api" },
  spec: { replicas: 2, template: { spec: { containers: [{ name: "api", image: "shop/api" }] } } },
});
const overlay = "resources: [../base]\n";
const rootModule = 'module "app" {\n  source = "../../modules/app"\n}\n';

const importedFiles: Files = {
  "compose.yaml": compose,
  "compose.main.yaml": compose.replace("replicas: 2", "replicas: 1"),
  "k8s/api.yaml": deployment,
  "deploy/base/api.yaml": deployment,
  "deploy/base/kustomization.yaml": "resources: [api.yaml]\n",
  "deploy/production/kustomization.yaml": overlay,
  "deploy/staging/kustomization.yaml": overlay,
  "infra/modules/app/main.tf": 'resource "aws_instance" "api" {\n  count = 4\n  instance_type = "m6i.xlarge"\n}\n',
  "infra/envs/prod/main.tf": rootModule,
  "infra/envs/staging/main.tf": rootModule,
};

/** The files that each page's commands read. The package test runs the commands of command-line.md and exports.md. */
const filesByPage: Readonly<Record<string, Files>> = {
  risks: shop,
  "what-if": shop,
  scaling: shop,
  simulation: shop,
  comparison: { "shop.plimsoll.json": lastBlockOf("proposals", "text") },
  importing: importedFiles,
  "interview-review": { "answer.txt": lastBlockOf("interview-review", "text") },
};

function writeFolder(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-docs-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

/** Returns the page's `plimsoll` commands, without their comments and pipes. */
function commandsOf(page: string): readonly string[] {
  const lines = readCodeBlocks(`docs/${page}.md`, "sh").flatMap((block) => block.split("\n"));
  return lines.filter((line) => line.startsWith("plimsoll ")).map((line) => line.replace(/ +[#|].*/, ""));
}

test.each(Object.entries(filesByPage))("the commands in docs/%s.md succeed", async (page, files) => {
  const folder = writeFolder(files);
  // A test thread can't change its working directory.
  const resolve = (argument: string): string =>
    argument.endsWith(".json") || existsSync(join(folder, argument)) ? join(folder, argument) : argument;
  const commands = commandsOf(page);
  expect(commands).not.toEqual([]);
  for (const command of commands) {
    const { status, stderr } = await runInProcess(command.split(" ").slice(1).map(resolve));
    expect.soft(status, `${command}\n${stderr}`).toBe(0);
  }
});

test("the sketch that docs/text-syntax.md pipes to analyze passes the check", async () => {
  const [, sketch = ""] = /^echo "(.*)" \| plimsoll analyze -$/m.exec(lastBlockOf("text-syntax", "sh")) ?? [];
  const file = join(writeFolder({ "sketch.txt": sketch }), "sketch.txt");
  expect(await runInProcess(["analyze", file, "--check"])).toMatchObject({ status: 0, stderr: "" });
});
