import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runInProcess } from "#tests/support/run-in-process.ts";
import { allPages, readCodeBlocks, readExampleFiles } from "./pages.ts";

type Files = Readonly<Record<string, string>>;

const deployment = JSON.stringify({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "api" },
  spec: { replicas: 2, template: { spec: { containers: [{ name: "api", image: "shop/api" }] } } },
});
const overlay = "resources: [../base]\n";
const rootModule = 'module "app" {\n  source = "../../modules/app"\n}\n';

const [smallDesign = "", shop = ""] = readCodeBlocks("docs/reference/design-file.md", "json");

/** A page's commands can read these files, and the page's own. */
const commonFiles: Files = {
  "before.plimsoll.json": smallDesign,
  "shop.plimsoll.json": shop,
  "k8s/api.yaml": deployment,
  "deploy/base/api.yaml": deployment,
  "deploy/base/kustomization.yaml": "resources: [api.yaml]\n",
  "deploy/production/kustomization.yaml": overlay,
  "deploy/staging/kustomization.yaml": overlay,
  "infra/modules/app/main.tf": 'resource "aws_instance" "api" {\n  count = 4\n  instance_type = "m6i.xlarge"\n}\n',
  "infra/envs/prod/main.tf": rootModule,
  "infra/envs/staging/main.tf": rootModule,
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

/** Returns the page's `plimsoll` commands without their comments and pipes, except those that start a server. */
function commandsOf(page: string): readonly string[] {
  const lines = readCodeBlocks(page, "sh").flatMap((block) => block.split("\n"));
  return lines.filter((line) => /^plimsoll (?!open|mcp)/.test(line)).map((line) => line.replace(/ +[#|>].*/, ""));
}

const splitArguments = (command: string): readonly string[] =>
  [...command.matchAll(/"(.*?)"|\S+/g)].slice(1).map(([argument, quoted]) => quoted ?? argument);

test.each(allPages.filter((page) => commandsOf(page).length > 0))("the commands in %s succeed", async (page) => {
  const folder = writeFolder({ ...commonFiles, ...readExampleFiles(page) });
  // A test thread can't change its working directory.
  const resolve = (argument: string): string =>
    /\.[a-z]+$/.test(argument) || existsSync(join(folder, argument)) ? join(folder, argument) : argument;
  for (const command of commandsOf(page)) {
    const { status, stderr } = await runInProcess(splitArguments(command).map(resolve));
    expect.soft(status, `${command}\n${stderr}`).toBe(0);
  }
});

test("the sketch that the text syntax reference pipes to analyze passes the check", async () => {
  const commands = readCodeBlocks("docs/reference/text-syntax.md", "sh").join("\n");
  const [, sketch = ""] = /^echo "(.*)" \| plimsoll analyze -$/m.exec(commands) ?? [];
  const file = join(writeFolder({ "sketch.txt": sketch }), "sketch.txt");
  expect(await runInProcess(["analyze", file, "--check"])).toMatchObject({ status: 0, stderr: "" });
});
