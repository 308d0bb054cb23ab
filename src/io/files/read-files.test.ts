import { expect, test } from "vitest";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFiles } from "../open-file.ts";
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
  ['resource "aws_instance" "web" {\n}', /terraform show -json/],
  ["Resources:\n  Web:\n    Type: AWS::EC2::Instance", /CloudFormation/],
  ['{"format": "plimsoll", "version": 1, "nodes": [{"id": "a", "kind": "cahce"}]}', /cahce/],
])("says what to do about %j", (text, advice) => {
  expect(() => open(toFiles({ file: text }))).toThrow(advice);
});

test("gives the same design for any line ending or encoding, and inside a code fence", () => {
  const variants = [
    compose.replaceAll("\n", "\r\n"),
    compose.replaceAll("\n", "\r"),
    `\ufeff${compose}`,
    `\`\`\`yaml\n${compose}\`\`\`\n`,
  ];
  const encoded = [...variants.map((text) => Buffer.from(text)), Buffer.from(`\ufeff${compose}`, "utf16le")];
  const expected = printDesignFile(open(toFiles({ a: compose })));
  for (const bytes of encoded) expect(printDesignFile(open([{ path: "a", bytes }]))).toBe(expected);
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
