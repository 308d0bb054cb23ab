import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";
import { runInProcess } from "#tests/support/run-in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-import-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeProject(name: string, cpus: number): string {
  const project = join(folder, name);
  mkdirSync(project);
  writeFileSync(join(project, ".env"), "DATABASE_URL=postgres://app:hunter2@db/shop\n");
  const api = `{ build: ., ports: ["80:80"], env_file: .env, deploy: { resources: { limits: { cpus: "${cpus}" } } } }`;
  writeFileSync(join(project, "compose.yaml"), `services:\n  api: ${api}\n  db:\n    image: postgres:16\n`);
  return project;
}

const [before, after] = [writeProject("before", 2), writeProject("after", 0.1)];

test("convert imports a file with the .env next to it, and updates the design from a folder", async () => {
  const out = join(folder, "shop.plimsoll.json");
  const { stderr } = await runInProcess(["convert", join(before, "compose.yaml"), out, "--rate", "100"]);
  expect(stderr).toMatch(
    /Imported 3 components \(1 guessed\) and 2 connections \(1 guessed\).*\n {2}Traffic reaches 2 of 2 components\n {2}Guessed: Calls from Users to api/,
  );
  const design = readFileSync(out, "utf8");
  for (const secret of ["hunter2", folder]) expect(design).not.toContain(secret);
  expect(stderr).not.toContain("hunter2");
  expect((await runInProcess(["convert", after, out, "--update", out, "--force"])).stderr).toContain(
    "Changed: api (CPU limit 2 → 0.1",
  );
});

test("convert keeps the comments of a design file that it updates in place", async () => {
  const out = join(folder, "commented.plimsoll.json");
  await runInProcess(["convert", before, out, "--rate", "100"]);
  writeFileSync(out, readFileSync(out, "utf8").replace('"id": "api",', "$& // owned by checkout"));
  await runInProcess(["convert", after, out, "--update", out, "--force"]);
  expect(readFileSync(out, "utf8")).toMatch(/"api", \/\/ owned by checkout.*: 0\.1\b/s);
});

test("compare fails if a lower CPU limit overloads the design", () => {
  const { status, stdout } = runCli(["compare", before, after, "--rate", "100", "--check"]);
  expect(stdout).toMatch(/can't handle 100.*It reaches 50\s.*api: CPU limit 2 → 0\.1.*New risk/s);
  expect(status).toBe(1);
});

function writeOverlays(name: string, replicas: Readonly<Record<string, number>>): string {
  const [fixture, project] = ["tests/import-fixtures/kustomize/replicas", join(folder, name)];
  cpSync(join(fixture, "base"), join(project, "base"), { recursive: true });
  for (const [overlay, count] of Object.entries(replicas)) {
    cpSync(join(fixture, "overlays/production"), join(project, "overlays", overlay), { recursive: true });
    const patch = join(project, "overlays", overlay, "replicas.yaml");
    writeFileSync(patch, readFileSync(patch, "utf8").replace("8", `${count}`));
  }
  return project;
}

const original = writeOverlays("original", { production: 8, staging: 2, "us-prod": 8 });

test.each([
  [
    "cut",
    { "eu-prod": 8, production: 1, staging: 2 },
    1,
    /cut \(production\).*us-prod was removed.*eu-prod was added.*8 → 1/s,
  ],
  [
    "next",
    { production: 8, staging: 1, "us-prod": 8 },
    0,
    /Nothing changed in production. Environment staging changed/,
  ],
  ["region", { production: 8, staging: 2, "us-prod": 1 }, 1, /us-prod changed and now fails/],
])("compare pairs environments by name: %s", async (name, replicas, status, output) => {
  const result = await runInProcess(["compare", original, writeOverlays(name, replicas), "--rate", "3000", "--check"]);
  expect(result).toMatchObject({ status, stdout: expect.stringMatching(output) });
});

test("doesn't follow a link out of the imported folder", async () => {
  const project = writeOverlays("linked", { production: 8 });
  rmSync(join(project, "base"), { recursive: true });
  symlinkSync(join(original, "base"), join(project, "base"));
  expect((await runInProcess(["analyze", project])).stderr).toContain("isn't among the imported files");
});

test("reads every file of a vendored Terraform module", async () => {
  const project = join(folder, "vendored");
  mkdirSync(join(project, "modules/vendor/app"), { recursive: true });
  writeFileSync(join(project, "main.tf"), 'module "app" { source = "./modules/vendor/app" }');
  writeFileSync(join(project, "modules/vendor/app/servers.tf"), 'resource "aws_instance" "shop" {}');
  expect((await runInProcess(["analyze", project, "--rate", "1"])).stderr).toContain("Traffic reaches 1 of 1");
});
