import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import type { ReadOptions, SourceFile } from "#src/io/import/graph-reader.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { openFiles } from "#src/io/open-file.ts";
import * as manifests from "#tests/support/io/manifests.ts";
import { listFixtures, readFixture, referenceOutputs } from "#tests/support/io/reference-outputs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { fieldsAt, nodeAt, textAt, type YamlNode } from "../workloads/yaml-node.ts";
import { readEnvironment } from "./read-environment.ts";

type Texts = Readonly<Record<string, string>>;

function read(texts: Texts, options: ReadOptions = {}) {
  const all = Object.entries(texts).map(([path, text]): SourceFile => ({ path, text, isFromFolder: true }));
  const files = all.filter(({ path }) => /\.ya?ml$/.test(path)) as [SourceFile];
  return readEnvironment({ ...options, files, findFile: (path) => all.find((file) => file.path === path) });
}

/** Lists every value with its path. It drops the hash of a generated name, and encodes a Secret's data. */
function flatten(node: YamlNode, path = `${textAt(node, "kind")} ${textAt(node, "metadata", "name")}`): string[] {
  const children = [...(node.items?.entries() ?? fieldsAt(node))];
  if (node.text === undefined) return children.flatMap(([key, child]) => flatten(child, `${path}/${key}`));
  const line = `${path.replace("stringData", "data")}=${path.includes("stringData") ? btoa(node.text) : node.text}`;
  return node.text === "Opaque" ? [] : [line.replace(/-[245-9bcdfghkmt]{10}\b/g, "")];
}

const overlays = listFixtures("kustomize").flatMap((fixture) =>
  ["production", "staging"].map((name) => [fixture, name] as const),
);

test.each(overlays)("matches kubectl kustomize in %s for %s", (fixture, pageName) => {
  const valuesOf = (texts: Texts) =>
    read(texts, { pageName })
      .nodes.flatMap((node) => flatten(node))
      .sort();
  for (const output of referenceOutputs(
    fixture,
    ["kubectl", "kustomize", `overlays/${pageName}`],
    `${fixture}-${pageName}`,
  ))
    expect(valuesOf(readFixture(fixture))).toEqual(valuesOf({ "all.yaml": output }));
});

const shop = readFixture("kustomize/shop");

test("imports production instead of Compose, with real locations and no secrets", () => {
  const files = Object.entries({ ...shop, "compose.yaml": "services:\n  a:\n    image: a" });
  const opened = openFiles(
    files.map(([path, text]) => ({ path, bytes: Buffer.from(text), isFromFolder: true, folderName: "deploy" })),
    {},
  );
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  const { design, imported } = opened.value;
  expect(design.name).toBe("deploy");
  expect(design.nodes.get("prod-api")?.from).toBe("base/api.yaml#shop/prod-api");
  const calls = [...design.edges.values()].filter(({ source }) => source === "prod-api");
  expect(calls.map(({ target }) => target).sort()).toEqual(["prod-cache", "prod-db"]);
  expect(JSON.stringify([imported?.preview, imported?.source.graph])).not.toContain("hunter2");
  const replicas = read(shop).nodes.flatMap((node) => nodeAt(node, "spec", "replicas") ?? []);
  expect(replicas).toMatchObject([{ at: { file: "overlays/production/kustomization.yaml", line: 7 } }]);
});

const app = (name: string, namespace = "shop"): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}, namespace: ${namespace}}\nspec: {template: {spec: {containers: [{name: a, image: a}]}}}`;
const [api, db] = [app("api"), app("db")];
const service = (name: string): Texts => ({
  [`${name}/base/a.yaml`]: app(name),
  [`${name}/base/kustomization.yaml`]: "resources: [a.yaml]",
  [`${name}/dev/kustomization.yaml`]: "resources: [broken",
  [`${name}/prod/kustomization.yaml`]: "resources: [../base]",
});

test.each<[Texts, string | undefined, string]>([
  [{ "dev/a.yaml": app("api", "dev"), "prod/a.yaml": api, "db.yaml": db }, "dev,prod", "db.yaml,prod/a.yaml"],
  [{ "a.pre-prod.yaml": api, "a.prod.yaml": api, "db.yaml": db }, "pre-prod,prod", "db.yaml,a.prod.yaml"],
  [{ "dev/a.yaml": api, "dev/db.yaml": db, "staging/a.yaml": api }, "dev,staging", "staging/a.yaml"],
  [{ "eu/a.yaml": api, "us/a.yaml": api, "us/db.yaml": db }, "eu,us", "us/a.yaml,us/db.yaml"],
  [
    { "all.yaml": `${api}\n---\n${db}`, "k8s/a.yaml": api, "k8s/db.yaml": db },
    "all.yaml,k8s",
    "k8s/a.yaml,k8s/db.yaml",
  ],
  [{ "a/db.yaml": app("db", "a"), "b/db.yaml": db }, undefined, "a/db.yaml,b/db.yaml"],
  [{ "dev-portal/a.yaml": api, "live-chat/db.yaml": db }, undefined, "dev-portal/a.yaml,live-chat/db.yaml"],
  [{ ...service("api"), ...service("web") }, "dev,prod", "api/base/a.yaml,web/base/a.yaml"],
  [
    { ...service("api"), "clusters/prod/kustomization.yaml": "resources: [../../api/prod]" },
    "dev,prod",
    "api/base/a.yaml",
  ],
  [
    {
      "a/a.yaml": app("api", "a"),
      "b/a.yaml": api,
      "k8s/a.yaml": app("api", ""),
      "k8s/kustomization.yaml": "resources: [a.yaml]",
    },
    "a,b,k8s",
    "k8s/a.yaml",
  ],
])("finds the environments of layout %#", (texts, names, files) => {
  const { pages, nodes } = read(texts);
  expect([pages?.names.join(), nodes.map(({ at }) => at.file).join()]).toEqual([names, files]);
});

test("sets the images of a custom resource, and the labels that a spread constraint selects", () => {
  const { nodes } = read({
    "kustomization.yaml": "resources: [a.yaml, b.yaml]\ncommonLabels: {app: new}\nimages: [{name: b, newName: redis}]",
    "a.yaml": api.replace("containers", "topologySpreadConstraints: [{labelSelector: {matchLabels: {app: a}}}], $&"),
    "b.yaml": "kind: ScaledJob\nspec: {jobTargetRef: {template: {spec: {containers: [{image: b}]}}}}",
  });
  expect(nodes.flatMap((node) => flatten(node)).join()).toMatch(/labelSelector.matchLabels.app=new.*image=redis/);
});

test("selects a page by its short name or path, and rejects an unknown one", () => {
  expect(["prod", "overlays/staging/"].map((pageName) => read(shop, { pageName }).pages?.selected)).toEqual([0, 1]);
  expect(() => read(shop, { pageName: "qa" })).toThrow("only production and staging");
});

test("lists what it doesn't apply, without its values", () => {
  const text =
    "resources: [a.yaml, 'https://hunter2@git.invalid/a']\nhelmCharts: [{name: a}]\ngenerators: [a]\nreplicas: [{name: b, count: 2}]";
  const messages = read({ "kustomization.yaml": text, "a.yaml": api, "old.yaml": db }).warnings.map(
    ({ message }) => message,
  );
  expect(messages.join()).toMatch(/remote resource.*replica count.*--enable-helm.*generators.*Skipped old.yaml/);
  expect(messages.join()).not.toContain("hunter2");
});

test("names missing files in warnings, and reads the rest", () => {
  const text = "resources: [keys.yaml, a.yaml]\nsecretGenerator: [{name: s, envs: [db.env], files: [key=hunter2]}]";
  const { nodes, warnings } = read({ "kustomization.yaml": text, "a.yaml": api });
  expect(nodes.map((node) => textAt(node, "kind"))).toContain("Deployment");
  expect(JSON.stringify(warnings)).toMatch(/resource keys.yaml.*source db.env.*source key on/);
});

const levels = Array.from({ length: 30 }, (_, level) => level);
const doubling = Object.fromEntries(
  levels.map((level) => [
    `${level}/kustomization.yaml`,
    level ? `resources: [../${level - 1}, ../${level - 1}]` : "{}",
  ]),
);
const patch = (name: string, operations: string) =>
  `resources: [a.yaml]\npatches: [{target: {name: "${name}"}, patch: "[${operations}]"}]`;

test.each([
  [/outside the imported folder/, "resources: [/a.yaml]"],
  [/"\.\.\/b.yaml" is missing or outside the imported folder/, "resources: [a.yaml, ../b.yaml]"],
  [/"base" isn't among the imported files/, "resources: [a.yaml, base]"],
  [/path on this line isn't/, "resources: [a.yaml, token=hunter2]"],
  [/isn't among the imported files/, "resources: [b.yaml]"],
  [/includes itself/, "resources: [.]"],
  [/too large/, "resources: ['29']"],
  [/too large/, patch("api", levels.map((level) => `{op: copy, from: /spec, path: /spec/a${level}}`).join())],
  [/too complex/, patch("(a+)+b", "{}")],
  [/doesn't match its target/, patch("api", "{op: remove, path: /a}")],
])("rejects a kustomization with %s", (message, text) => {
  expect(() => read({ "kustomization.yaml": text, "a.yaml": api, ...(text.includes("'29'") && doubling) })).toThrow(
    message,
  );
});

test("a damaged overlay gives manifests or an error in one of its files", async () => {
  const words = fc.constantFrom("", "[]", "{}", "null", "__proto__", "..", "-1", '"("', "[[a]]");
  await fc.assert(
    fc.property(fc.constantFrom(...Object.entries(shop)), fc.nat(), words, ([path, text], position, word) => {
      const tokens = text.split(/([\w./]+)/);
      const damaged = tokens.with(2 * (position % Math.floor(tokens.length / 2)) + 1, word).join("");
      try {
        read({ ...shop, [path]: damaged }, { pageName: "staging" });
      } catch (error) {
        if (!(error instanceof ReadError)) throw error;
        expect(Object.keys(shop)).toContain(error.at?.file);
        expect(error.message).not.toContain("hunter2");
      }
    }),
    { numRuns: bySize({ small: 6, full: 25 }), seed: 1 },
  );
});

test("an update defaults to the page that the design came from", () => {
  const files = Object.entries(shop).map(([path, text]) => ({ path, bytes: Buffer.from(text), isFromFolder: true }));
  const open = (options: Parameters<typeof openFiles>[1]) => {
    const opened = openFiles(files, options);
    return opened.ok ? opened.value : undefined;
  };
  const current = open({ pageName: "staging" })?.design;
  expect(open({ current })?.imported?.preview.changes).toEqual([]);
  expect(open({ current, pageName: "production" })?.design.nodes.has("prod-api")).toBe(true);
});

/** Each character is a workload in its own file. The first one calls the others. */
function importNamed(present: string, listed: string, current?: Design, isFromFolder = true) {
  const { env, service, toYaml, workload } = manifests;
  const urls = env(Object.fromEntries([...present].slice(1).map((name) => [`${name}_URL`, `http://${name}`])));
  const files = [
    ...[...present].map((name, index) => [name, toYaml([workload(name, index === 0 ? urls : {}), service(name)])]),
    ...(listed ? [["kustomization", `resources: [${[...listed].map((name) => `${name}.yaml`)}]`]] : []),
  ].map(([name, text = ""]) => ({ path: `${name}.yaml`, bytes: Buffer.from(text), isFromFolder }));
  const opened = openFiles(files, { current });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value;
}

test.each([
  ["removes a workload that's no longer listed", "abc", "abc", true, "abcz", "z"],
  ["only offers to remove a listed file that's missing", "abc", "abcd", true, "abcdz", "dz"],
  ["only offers removals for a plain folder", "abc", "", true, "abcdz", "dz"],
  ["only offers removals for another project with one shared file", "a", "a", true, "abcdz", "bcdz"],
  ["leaves the rest alone for chosen files", "abc", "", false, "abcdz", ""],
])("an update %s", (_, present, listed, isFromFolder, kept, offered) => {
  const current = importNamed("z", "z", importNamed("abcd", "abcd").design).design;
  const { design, imported } = importNamed(present, listed, current, isFromFolder);
  expect([...design.nodes.values()].flatMap((node) => (node.imported ? node.id : [])).join("")).toBe(kept);
  expect(imported?.preview.changes?.map(({ isOn, id }) => (isOn ? "" : id.replace("remove:", ""))).join("")).toBe(
    offered,
  );
});
