import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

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

test("convert imports a file with the .env next to it, and updates the design from a folder", () => {
  const out = join(folder, "shop.plimsoll.json");
  const { stderr } = runCli(["convert", join(before, "compose.yaml"), out, "--rate", "100"]);
  expect(stderr).toMatch(
    /Imported 3 components \(1 guessed\) and 2 connections \(1 guessed\).*\n {2}Traffic reaches 2 of 2 components\n {2}Guessed: Calls from Users to api/,
  );
  const design = readFileSync(out, "utf8");
  for (const secret of ["hunter2", folder]) expect(design).not.toContain(secret);
  expect(stderr).not.toContain("hunter2");
  expect(runCli(["convert", after, out, "--update", out, "--force"]).stderr).toContain(
    "Changed: api (CPU limit 2 → 0.1",
  );
});

test("compare fails if a lower CPU limit overloads the design", () => {
  const { status, stdout } = runCli(["compare", before, after, "--rate", "100", "--check"]);
  expect(stdout).toMatch(/Cannot handle peak load.*Max throughput: 50\sreq\/s.*1 new risk.*api: CPU limit 2 → 0\.1/s);
  expect(status).toBe(1);
});
