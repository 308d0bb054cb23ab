import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { writeCompose } from "./compose/write.ts";
import { writeDrawio } from "./drawio/write.ts";
import { writeExcalidraw } from "./excalidraw/write.ts";
import type { ExportInput } from "./formats.ts";
import { toFencedBlock, writeMermaid } from "./mermaid/write.ts";
import { writeStructurizr } from "./structurizr/write.ts";

function open(name: string, text: string) {
  const read = openFile(name, new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read;
}

test("names the type once if a component's caption starts with it", () => {
  const chart = writeMermaid(open("Pay.line.txt", "users 10/s -> api -> stripe").value, catalog, null);
  expect(chart).toContain("<br>[Payment provider, limit 100/s]");
});

test.each([
  ["Mermaid", ({ design, report, isSketch }: ExportInput) => writeMermaid(design, catalog, report, { isSketch }) ?? ""],
  [
    "draw.io",
    (input: ExportInput) =>
      writeDrawio(input)
        .match(/label="[^"]*/g)
        ?.join() ?? "",
  ],
  ["Structurizr", writeStructurizr],
])("%s shows only set values without analysis", (_, write) => {
  for (const rate of ["", "900/s"]) {
    const sketch = open("a.line.txt", `users ${rate} -> api x4 -> redis, postgres, kafka, stripe`).value;
    const text = write({ design: sketch, report: reportOf(sketch), isSketch: rate === "" ? undefined : true });
    expect(text).toContain("4 instances");
    expect(text).not.toMatch(/broker|partition|hit rate|limit|cache miss|primary|auto\b/);
  }
});

test.each(["a.mmd", "a.dsl"])("importing a sketch from %s guesses its cache condition again", (name) => {
  const sketch = open("a.line.txt", "users -> api -> redis, postgres").value;
  const text =
    name === "a.mmd" ? writeMermaid(sketch, catalog, null) : writeStructurizr({ design: sketch, report: null });
  expect(open(name, text ?? "").value.edges.get("api-to-postgresql")?.settings?.["condition"]).not.toBe("always");
});

const design = open(
  "Shop.line.txt",
  `users 1k/s -> lb x2 -> api x4 -> redis, postgres with 8 shards and 2 read replicas
   api -> kafka: on write, timeout 2s
   kafka -> worker x3 -> mysql -> read replica`,
).value;
const report = reportOf(design);
const input = { design, report, embedDesign: true };

describe.each([
  ["Mermaid", writeMermaid(design, catalog, report) ?? "", /-\.->/g],
  ["GitHub Markdown", toFencedBlock(writeMermaid(design, catalog, report) ?? ""), /-\.->/g],
  ["draw.io", writeDrawio(input), /EdgeStyle;dashed=1/g],
  ["Excalidraw", writeExcalidraw(input), /"strokeStyle": "dashed"/g],
  ["Structurizr", writeStructurizr(input), /"asynchronous,/g],
])("%s", (format, text, asyncMark) => {
  test("shows counts, conditions, and async connections", () => {
    const details = ["draw.io", "Excalidraw"].includes(format)
      ? ["[4 instances]", "[8 shards × 2 replicas]"]
      : ["Service, 4 instances", "Relational database, 8 shards × 2 replicas", "on cache miss", "replication"];
    for (const detail of [...details, "writes only, timeout 2 s"]) expect(text).toContain(detail);
    // The worker's connection has no mode of its own.
    expect(text.match(asyncMark)).toHaveLength(2);
  });

  test("imports those details as settings, and not as names", () => {
    const imported = open("a.md", text).value;
    const namesOf = ({ nodes, edges }: typeof design) =>
      [...nodes.values(), ...edges.values()].map(({ name = "" }) => name).sort();
    expect(namesOf(imported)).toEqual(namesOf(design));
    const { nodes, edges } = imported;
    expect(nodes.get("api")?.settings).toMatchObject({ instances: 4 });
    expect(nodes.get("postgresql")?.settings).toMatchObject({ shards: 8, replicasPerShard: 2 });
    expect(edges.get("api-to-kafka")?.settings).toMatchObject({ condition: "write", timeoutMs: 2000 });
  });
});

test.each([
  ["a.mmd", (input: ExportInput) => writeMermaid(input.design, catalog, input.report) ?? ""],
  ["a.dsl", writeStructurizr],
])("%s restores members, call settings, and a call that bypasses the cache", (name, write) => {
  const settings = { condition: "always", work: 2.5, callsPerTrip: 4, connectionPool: 20, circuitBreaker: true };
  const file = {
    format: "plimsoll",
    version: 1,
    journeys: [{ source: "users", ratePerSecond: 10 }],
    nodes: [
      { id: "users", kind: "client" },
      { id: "api", kind: "service" },
      { id: "cache", kind: "cache" },
      { id: "db", kind: "relational-database" },
      { id: "config", kind: "configuration-store", settings: { members: 5 } },
    ].map((node) => ({ ...node, name: node.id })),
    edges: [
      { source: "users", target: "api" },
      { source: "api", target: "cache" },
      { source: "api", target: "db", settings },
    ],
  };
  const original = open("a.json", JSON.stringify(file)).value;
  const { nodes, edges } = open(name, write({ design: original, report: reportOf(original) })).value;
  expect(nodes.get("config")?.settings).toMatchObject({ members: 5 });
  expect(edges.get("api-to-db")?.settings).toMatchObject(settings);
});

test.each([
  ["renamed", "Orders&#10;[4 instances]", "Orders", false],
  ["stripped of its details", "API", "API", false],
  ["extended after its details", "API&#10;[4 instances] v2", "API v2", false],
  ["given another count", "API&#10;[9 instances]", "API", true],
])("imports a shape that was %s", (_, label, name, hasWarning) => {
  const read = open("a.drawio", writeDrawio(input).replace("API&#10;[4 instances]", label));
  expect(read.value.nodes.get("api")).toMatchObject({ name, settings: { instances: 4 } });
  expect(JSON.stringify(read.notes ?? []).includes("text in brackets")).toBe(hasWarning);
  expect(printDesignFile(read.value)).not.toContain("exportedDetails");
});

test("draw.io labels omit the types, defaults, and guesses that the canvas omits", () => {
  const quiet = open("a.line.txt", "users 100/s -> api x2 -> redis, postgres, stripe, foo (undecided)").value;
  const labels = writeDrawio({ design: quiet, report: reportOf(quiet) }).match(/(?<=label=")[^"]+/g);
  expect(labels).toEqual([
    "Users",
    "API&#10;[2 instances]",
    "Redis&#10;[80% hit rate]",
    "PostgreSQL",
    "Stripe&#10;[limit 100/s]",
    "Foo",
  ]);
});

test("Compose export uses each product's image, and a placeholder only for the user's code", () => {
  const images = [...writeCompose(input).matchAll(/image: "(.*):latest"/g)].map(([, image]) => image);
  expect(images.join(" ")).toBe("haproxy example/api redis postgres apache/kafka example/worker mysql mysql");
});

describe("products that the names don't show", () => {
  const original = open(
    "a.line.txt",
    `users 50/s -> sweep (serverless function, product name: Lambda) -> carts (key-value store, product name: DynamoDB)
     sweep -> accounts (authentication service, product name: Amazon Cognito), payouts (payment provider, product name: Stripe)
     sweep -> books (relational database, product name: MySQL) with 2 read replicas
     sweep -> pricing (service, product name: Django) x3`,
  ).value;
  const exported = { design: original, report: reportOf(original), embedDesign: true };
  const products = ["Lambda", "DynamoDB", "Amazon Cognito", "Stripe", "MySQL", "Django"];

  test.each([
    ["a.mmd", writeMermaid(original, catalog, exported.report) ?? "", /<br>\[.*/g],
    ["a.dsl", writeStructurizr(exported), /= (?:container|softwareSystem) .*/g],
    ["a.drawio", writeDrawio(exported), /label="[^"]*/g],
    ["a.excalidraw", writeExcalidraw(exported), /"originalText": .*/g],
  ])("%s shows each once, and restores it", (name, text, labels) => {
    const shown = text.match(labels)?.join() ?? "";
    for (const product of products) expect(shown.split(product), product).toHaveLength(2);
    const { nodes } = open(name, text).value;
    expect([...nodes.values()].flatMap(({ product }) => product ?? []).sort()).toEqual(products.toSorted());
    expect(nodes.get("pricing")?.settings).toMatchObject({ instances: 3 });
  });
});
