import { expect, test } from "vitest";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFiles } from "../open-file.ts";
import { needsConversion } from "./identify-file.ts";
import { readFilesOnDemand } from "./read-files-on-demand.ts";

const compose = "services:\n  api:\n    build: .\n    depends_on: [db]\n  db:\n    image: postgres:16\n";
const toFiles = (texts: Readonly<Record<string, string>>, isFromFolder = false) =>
  Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text), isFromFolder }));

function open(files: Parameters<typeof openFiles>[0]) {
  const opened = openFiles(files, {});
  if (!opened.ok)
    throw new Error(opened.problem.problems.map(({ message, expected }) => `${message} ${expected}`).join());
  return opened.value.design;
}

test.each([
  ["Shopping list", /isn't in a supported format.*Docker Compose, draw\.io, .*Kubernetes/],
  ['{"name": "app", "version": "1.0.0"}', /isn't in a supported format/],
  ["apiVersion: apps/v1\nkind: Deployment\nspec:\n  replicas: {{ .Values.replicas }}", /helm template/],
  ['{"resources": [{"password": hunter2', /^The JSON is incomplete or invalid here/],
  ['module "web" {\n  source = "acme/web/aws"\n}', /terraform show -json/],
  ["Resources:\n  Web:\n    Type: AWS::EC2::Instance", /CloudFormation/],
  ['{"format": "plimsoll", "version": 1, "nodes": [{"id": "a", "kind": "cahce"}]}', /cahce/],
])("says what to do about %j", (text, advice) => {
  expect(() => open(toFiles({ file: text }))).toThrow(advice);
});

test.each([
  ["Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0\n", /Helm.*helm template/],
  ["template.yaml", "Transform: AWS::Serverless-2016-10-31\nResources:\n", /SAM.*cfn-diagram/],
  ["stack.json", '{"Resources": {"A": {"Type": "AWS::SQS::Queue"}}}', /CloudFormation.*cfn-diagram/],
  ["serverless.yml", "service: a\nprovider:\n  name: aws\nfunctions:\n", /Serverless.*serverless package/],
  ["a.dot", "// Shop\ndigraph G {\n  web -> api\n  api -> db\n}", /DOT.*graphviz2drawio/],
  ["a.gv", "graph { a -- b }", /DOT/],
  ["a.json", '[{"traceId": "1", "kind": "SERVER", "localEndpoint": {}}]', /Zipkin.*OTLP/],
  ["main.bicep", "resource a 'Microsoft.Web/sites@2022-03-01' = {\n  name: 'a'\n}", /Bicep/],
  ["a.json", '{"$schema": "deploymentTemplate.json#", "resources": [{"apiVersion": "1", "kind": "Storage"}]}', /ARM/],
  ["kustomization.yaml", "resources:\n  - ../base\n", /parent folder.*kubectl kustomize/],
])("names the format of %s as a file, in a folder, and as pasted text", (path, text, advice) => {
  for (const files of [
    toFiles({ [path]: text }),
    toFiles({ "0.md": "Hi", [path]: text }, true),
    toFiles({ "-": text }),
  ])
    expect(() => open(files)).toThrow(advice);
  expect(needsConversion(text)).toBe(true);
});

test("reports a folder's unused formats, and doesn't read fragments of a chart", () => {
  const folder = {
    "README.md": "```mermaid\nflowchart LR\n  a --> b\n```",
    "chart/Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
    "chart/templates/a.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: a}",
  };
  const notesOf = (texts: Record<string, string>) => {
    const opened = openFiles(toFiles(texts, true), {});
    return opened.ok && opened.value.notes.map(({ message }) => message).join();
  };
  expect(notesOf(folder)).toMatch(/Skipped chart\/Chart.yaml.*helm template/);
  expect(notesOf({ ...folder, "compose.yaml": compose })).toContain("Skipped README.md (Mermaid)");
});

test("gives the same design for any line ending, with a byte order mark, and inside a code fence", () => {
  const variants = [
    compose.replaceAll("\n", "\r\n"),
    compose.replaceAll("\n", "\r"),
    `\ufeff${compose}`,
    `\`\`\`yaml\n${compose}\`\`\`\n`,
  ];
  const encoded = variants.map((text) => Buffer.from(text));
  const expected = printDesignFile(open(toFiles({ a: compose })));
  for (const bytes of encoded) expect(printDesignFile(open([{ path: "a", bytes }]))).toBe(expected);
});

const utf16File = (path: string) => ({ path, bytes: Buffer.from(compose, "utf16le"), isFromFolder: true });

test("rejects a folder if its only source isn't UTF-8", () => {
  const files = [...toFiles({ "a.txt": "Shopping list" }, true), utf16File("compose.yaml")];
  expect(() => open(files)).toThrow(/"compose.yaml" isn't UTF-8 text.*save it as UTF-8/);
});

test("rejects an import if a file that it refers to isn't UTF-8", () => {
  const readNearby = (path: string) => (path === ".env" ? Buffer.from("CITY=Köln", "latin1") : undefined);
  expect(openFiles(toFiles({ "compose.yaml": compose }), { readNearby })).toMatchObject({
    problem: { file: ".env", problems: [{ message: `".env" isn't UTF-8 text.` }] },
  });
});

test("names a folder's unused file that isn't UTF-8", () => {
  const opened = openFiles([...toFiles({ "compose.yaml": compose }, true), utf16File("k8s/api.yaml")], {});
  const notes = opened.ok ? opened.value.notes.map(({ message }) => message) : [];
  expect(notes).toContain("Skipped k8s/api.yaml (not UTF-8 text, so save as UTF-8 and import again).");
});

test("reads a folder's default Compose file and its override, but not a variant or a diagram", () => {
  const folder = {
    "README.md": "```mermaid\nflowchart LR\n  a --> b\n```",
    "compose.override.yaml": "services:\n  api:\n    deploy:\n      replicas: 3\n",
    "compose.prod.yaml": "services:\n  cdn:\n    image: varnish\n",
    "compose.yaml": compose,
  };
  const { nodes } = open(toFiles(folder, true));
  expect([[...nodes.keys()], nodes.get("api")?.settings?.["instances"]]).toEqual([["api", "db"], 3]);
});

test("opens each design on its own, and ignores a companion file", async () => {
  const files = toFiles({ "a.json": '{"format": "plimsoll", "version": 1}', "compose.yaml": compose, ".env": "A=1" });
  expect((await readFilesOnDemand(files)).map(({ type }) => type)).toEqual(["design", "graph"]);
});
