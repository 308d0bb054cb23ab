import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { openRepository } from "#src/disk/open-repository.ts";
import { formatLoadNotes, loadDesignArgument } from "./load-design.ts";

const top = mkdtempSync(join(tmpdir(), "plimsoll-repository-"));
afterAll(() => rmSync(top, { recursive: true }));

function write(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(top, "project-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

function load(folder: string, file: string) {
  const { design } = loadDesignArgument({ file }, folder);
  const names = [...design.nodes.values()].flatMap(({ from }) => from?.match(/\b(?:web|api|jobs|stray)$/) ?? []);
  return { names: names.sort(), unread: findUnread(design)?.sources };
}

const server = (name: string): string => `resource "aws_instance" "${name}" {}\n`;
const terraform = {
  "envs/prod/main.tf": `${server("web")}module "app" { source = "../../modules/app" }`,
  "envs/staging/main.tf": server("stray"),
  "modules/app/servers.tf": `${server("api")}module "inner" { source = "../jobs" }`,
  "modules/app/outputs.tf": "",
  "modules/app/example/main.tf": server("stray"),
  "modules/jobs/workers.tf": server("jobs"),
};
const whole = { names: ["api", "jobs", "web"] };
const withoutApp = { names: ["web"], unread: ["modules/app"] };

test.each(["envs/prod", "envs/prod/main.tf"])("reads only the modules that %s uses", (path) => {
  expect(load(write(terraform), path)).toEqual(whole);
  expect(load(write({ ...terraform, ".git/HEAD": "" }), path)).toEqual(whole);
});

test("stops at the repository root", () => {
  expect(load(write({ ...terraform, "envs/.git": "" }), "envs/prod")).toEqual(withoutApp);
});

test("stops below the home folder if there's no repository", () => {
  const folder = write(terraform);
  const repository = openRepository(join(folder, "envs/prod"), readFileSync, () => true, folder);
  expect(repository.list("../staging")).toEqual(["main.tf"]);
  expect(repository.list("../../modules/app")).toEqual([]);
});

test("stops at the server's folder, and says so first", () => {
  const folder = join(write({ ...terraform, ".git/HEAD": "" }), "envs");
  expect(load(folder, "prod")).toEqual(withoutApp);
  expect(formatLoadNotes(loadDesignArgument({ file: "prod" }, folder))[0]).toMatch(/^Couldn't read modules\/app/);
});

test.each(["modules/app", "modules/app/servers.tf"])("doesn't follow %s if it links out of the folder", (path) => {
  const folder = write(terraform);
  rmSync(join(folder, path), { recursive: true });
  symlinkSync(join(write(terraform), path), join(folder, path));
  expect(load(folder, "envs/prod")).toEqual({ names: ["web"], unread: [expect.stringContaining("app")] });
});

test("reports a module file that's too large", () => {
  const folder = write({ ...terraform, "modules/app/large.tf": " ".repeat(5_000_001) });
  expect(load(folder, "envs/prod").unread).toEqual(["app/large.tf"]);
});

const deployment = (name: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {template: {spec: {containers: [{name: a, image: node}]}}}`;
const kustomize = {
  "sites/east/kustomization.yaml": "resources: [../../base]\ncomponents: [../../large]",
  "sites/west/kustomization.yaml": "resources: [../../base, stray.yaml]",
  "sites/west/stray.yaml": deployment("stray"),
  "base/kustomization.yaml": "resources: [../core, secret.yaml]",
  "core/kustomization.yaml": "resources: [api.yaml]",
  "core/api.yaml": deployment("api"),
  "large/kustomization.yaml": "kind: Component\npatches: [{path: size.yaml}]",
  "large/size.yaml": "kind: Deployment\nmetadata: {name: api}\nspec: {replicas: 7}",
};

test.each([{ file: "sites/east" }, { file: "sites/east/kustomization.yaml" }, { file: "sites", page: "east" }])(
  "applies the bases, components, and patches of $file",
  (args) => {
    const { design } = loadDesignArgument(args, write(kustomize));
    const workloads = [...design.nodes.values()].filter(({ kind }) => kind !== "client");
    expect(workloads).toMatchObject([{ name: "api", settings: { instances: 7 } }]);
    expect(findUnread(design)).toBeNull();
  },
);

test("reports a missing manifest, and rejects a base outside the server's folder", () => {
  const folder = write({ ...kustomize, "core/kustomization.yaml": "resources: [api.yaml, db.yaml]" });
  expect(load(folder, "sites/east").unread).toEqual(["core/db.yaml"]);
  expect(() => load(join(folder, "sites"), "east")).toThrow("outside the imported folder");
});
