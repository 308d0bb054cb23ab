import { deflateRawSync, deflateSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import {
  mxEdge,
  mxModel,
  mxVertex,
  pngWithChunk,
  readOrThrow,
  summarize,
  tryRead,
} from "#tests/support/io/drawing-fixtures.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { manyScriptsDesign } from "#tests/support/io/sample-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { readGraph } from "./read-graph.ts";
import { writeDrawio } from "./write.ts";

const read = (...cells: string[]) => summarize(readOrThrow(readGraph, mxModel(cells)));
const compress = (xml: string) => deflateRawSync(encodeURIComponent(xml)).toString("base64");
const fileOf = (pages: Record<string, string>) =>
  `<mxfile>${Object.entries(pages)
    .map(([name, page]) => `\n<diagram name="${name}">${page}</diagram>`)
    .join("")}</mxfile>`;
const escapeXml = (xml: string) => xml.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
const model = mxModel([mxVertex("a", "Köln API", [0, 0]), mxVertex("b", "Redis", [300, 0]), mxEdge("e", "a", "b")]);
const file = fileOf({ Page: compress(model) });

function open(content: string | Uint8Array) {
  const opened = openFile("a", typeof content === "string" ? Buffer.from(content) : content, kindDirectory);
  if (!opened.ok) throw new Error(opened.problem[0]?.message);
  return opened.value;
}

test.each([
  ["a compressed page", file],
  ["other indentation and line endings", `\r\n<?xml version="1.0"?>${model.replaceAll("><", ">\r\n\t<")}`],
  ["a copied selection", encodeURIComponent(model)],
  ["an SVG image", `<svg xmlns="http://www.w3.org/2000/svg" content="${escapeXml(file)}"><g/></svg>`],
  ["an HTML page", `<!DOCTYPE html><br><div data-mxgraph="${escapeXml(JSON.stringify({ xml: file }))}"></div>`],
  ["a PNG image", pngWithChunk("tEXt", "mxfile\0", Buffer.from(encodeURIComponent(file)))],
  ["an old PNG image", pngWithChunk("zTXt", "mxGraphModel\0\0", deflateSync(encodeURIComponent(file)))],
])("reads the same design from %s", (_, content) => {
  const [design, expected] = [open(content), open(model)];
  expect([...design.nodes.values()].map(({ name }) => name)).toEqual(expect.arrayContaining(["Köln API", "Redis"]));
  expect([[...design.nodes.keys()], [...design.edges.keys()]]).toEqual([
    [...expected.nodes.keys()],
    [...expected.edges.keys()],
  ]);
});

test("selects the page that shows the architecture, unless another is requested", () => {
  const boxes = ["Plan", "Build", "Ship"].map((name, index) => mxVertex(name, name, [200 * index, 0]));
  const text = fileOf({ Empty: "", Process: mxModel(boxes), System: compress(model) });
  expect(readOrThrow(readGraph, text).pages).toEqual({ names: ["Empty", "Process", "System"], selected: 2 });
  expect(readOrThrow(readGraph, text, { page: 1 }).components).toHaveLength(3);
});

test("skips a hidden layer with a warning", () => {
  const layer = '<mxCell id="old" value="Last year" parent="0" visible="0"/>';
  const cells = [
    layer,
    mxVertex("a", "API", [0, 0]),
    mxVertex("b", "MySQL", [300, 0], "", "old"),
    mxEdge("e", "a", "b"),
  ];
  const graph = readOrThrow(readGraph, mxModel(cells));
  expect(summarize(graph)).toEqual({ nodes: ["API: service"], edges: [] });
  expect(graph.warnings).toMatchObject([{ message: expect.stringContaining("“Last year”"), at: { line: 2 } }]);
});

test.each([
  ["Orders", "shape=mxgraph.aws4.resourceIcon;resIcon=mxgraph.aws4.sqs", "queue"],
  ["Orders DLQ", "shape=mxgraph.aws4.queue", "dead-letter-queue"],
  ["Users", "shape=mxgraph.aws3.dynamo_db", "key-value-store"],
  ["Redis", "shape=mxgraph.aws4.resourceIcon;resIcon=mxgraph.aws4.ec2", "cache"],
  ["Orders", "image;image=img/lib/azure2/databases/Azure_Cosmos_DB.svg", "document-store"],
  ["Orders", "image;image=img/lib/azure2/compute/Function_Apps.svg", "serverless-function"],
  ["Orders", "shape=mxgraph.gcp2.hexIcon;prIcon=cloud_pubsub", "pub-sub"],
  ["Users", "shape=mxgraph.kubernetes.icon2;prIcon=deploy", "service"],
  ["Shop", "shape=mxgraph.kubernetes.icon;prIcon=ing", "api-gateway"],
  ["Edge", "shape=mxgraph.cisco.security.pix_firewall", "firewall"],
  ["Front", "image;image=img/lib/ibm/vpc/LoadBalancer.svg", "load-balancer"],
  ["Users", "shape=cylinder3", "relational-database"],
  ["Prometheus", "shape=cylinder3", "monitoring"],
  ["Alice", "shape=umlActor", "client"],
])("types %j with the style %s as %s", (name, style, kind) => {
  expect(read(mxVertex("a", name, [0, 0], style)).nodes).toEqual([`${name}: ${kind}`]);
});

test("fills C4 placeholders, and doesn't treat a C4 relationship as async", () => {
  const c4 = (id: string, attributes: string, x: number) =>
    `<object id="${id}" placeholders="1" label="&lt;b&gt;%c4Name%&lt;/b&gt;&lt;div&gt;[%c4Type%: %c4Technology%]&lt;/div&gt;%c4Description%" c4Type="Container" ${attributes}>${mxVertex("", "", [x, 0], "html=1")}</object>`;
  const graph = readOrThrow(
    readGraph,
    mxModel([
      c4("a", 'c4Name="Shop API" c4Technology="Java" c4Description="Reads from Redis"', 0),
      c4("b", 'c4Name="Orders" c4Technology="MongoDB"', 300),
      mxEdge("e", "a", "b", "dashed=1"),
      mxEdge("f", "b", "a"),
    ]),
  );
  expect(summarize(graph).nodes).toEqual(["Shop API: service", "Orders: document-store"]);
  expect(graph.connections[0]?.isDashed).toBe(false);
});

test("attaches a line that ends at a table's row to the table", () => {
  const table = mxVertex("t", "Accounts", [300, 0], "swimlane;childLayout=stackLayout");
  const cells = [mxVertex("a", "API", [0, 0]), table, mxVertex("r", "id", [0, 30, 120, 30], "text", "t")];
  expect(read(...cells, mxEdge("e", "a", "r")).edges).toEqual(["API -> Accounts (id)"]);
});

test("restores an export after draw.io compresses it and the user adds a page, an icon, and a loose arrow", () => {
  const design = manyScriptsDesign();
  const exported =
    /<mxGraphModel.*<\/mxGraphModel>/s.exec(writeDrawio({ design, report: null, embedDesign: true }))?.[0] ?? "";
  const added = [
    mxVertex("new", "", [5000, 0, 40, 40], "shape=mxgraph.aws4.queue"),
    mxVertex("caption", "Receipts", [4980, 45, 80, 20], "text;align=center"),
    mxEdge("loose", "n1", [4995, 20]),
  ];
  const edited = exported.replace("</root>", `${added.join("")}</root>`);
  const { nodes, edges, journeys } = open(fileOf({ Notes: compress(model), Design: compress(edited) }));
  expect(journeys.size).toBe(design.journeys.size);
  expect(nodes.get("receipts")).toMatchObject({ kind: "queue", name: "Receipts" });
  expect([...edges.values()].at(-1)).toMatchObject({ source: "service", target: "receipts" });
});

describe("bad input", () => {
  const bomb = deflateRawSync(Buffer.alloc(21_000_000, " ")).toString("base64");
  test.each([
    ["broken XML", model.replace("</root>", "</rot>"), /^The draw.io XML is invalid: missing end tag/, 5],
    ["a corrupt page", fileOf({ Page: "AAAA" }), /^A compressed page is corrupt/, 2],
    ["a compression bomb", fileOf({ Page: bomb }), /expands to more than 20 MB/, 2],
    ["deep nesting", `<mxfile>${"<a>".repeat(50_000)}`, /nested too deeply/, 1],
    ["too many cells", mxModel(["<a/>".repeat(30_001)]), /too large/, 1],
  ])("rejects %s with its line and cause", (_, text, message, line) => {
    expect(tryRead(readGraph, text)).toEqual({
      ok: false,
      problem: { message: expect.stringMatching(message), at: { file: "a", line } },
    });
  });

  test("doesn't expand entities", () => {
    const text = `<!DOCTYPE a [<!ENTITY big "expanded">]>${model.replace("Redis", "&big;")}`;
    expect(readOrThrow(readGraph, text).components[1]?.name).toBe("&big;");
  });

  test("returns a consistent graph for any cells", async () => {
    const id = fc.constantFrom("0", "1", "a", "b", "c", "d", "e", "__proto__", "constructor");
    const number = fc.constantFrom(0, 10, 20, 40, 120, 400, -50, 1e308, Number.NaN);
    const label = fc.constantFrom("", "API", "Legend", "1", "VPC", "<b>a</b><br>%id%", "\n\n");
    const style = fc.constantFrom(
      "",
      "text",
      "group",
      "html=1",
      "shape=waypoint",
      "endArrow=none",
      "grIcon=a",
      "image=a",
    );
    const end = fc.oneof(id, fc.tuple(number, number));
    const cell = fc.oneof(
      fc.tuple(id, label, fc.array(number, { maxLength: 4 }), style, id).map((values) => mxVertex(...values)),
      fc.tuple(id, end, end, style).map((values) => mxEdge(...values)),
    );
    await fc.assert(
      fc.property(fc.array(cell, { maxLength: 16, size: "max" }), (cells) => {
        const { components, connections } = readOrThrow(readGraph, mxModel(cells));
        const keys = components.map(({ key }) => key);
        const used = [
          ...components.flatMap(({ parent }) => parent ?? []),
          ...connections.flatMap((one) => [one.source, one.target]),
        ];
        expect(new Set([...keys, ...used]).size).toBe(keys.length);
      }),
      { seed: 1, numRuns: bySize({ small: 125, full: 500 }) },
    );
  });
});

describe("missing and misleading labels", () => {
  const graphOf = (...cells: string[]) => readOrThrow(readGraph, mxModel(cells));
  const read = (...cells: string[]) => summarize(graphOf(...cells));
  const api = mxVertex("api", "API", [0, 0]);
  /** Draws calls such as "a>b, b>c" in a row. "?" is an unlabeled box. */
  const draw = (calls: string) => {
    const pairs = calls.split(", ").map((call) => call.split(">"));
    return [
      ...[...new Set(pairs.flat())].map((id, column) => mxVertex(id, id.replace("?", ""), [400 * column, 0])),
      ...pairs.map(([source = "", target = ""], index) => mxEdge(`e${index}`, source, target)),
    ];
  };
  const guessesOf = (...cells: string[]) =>
    graphOf(...cells).components.flatMap(({ name, kind, kindGuess }) => (kindGuess ? `${name}: ${kind}` : []));

  test.each([
    ["Users>?, ?>Server 1, ?>Server 2", ["Unlabeled load balancer: load-balancer"]],
    ["Users>?, ?>Cart API, ?>Order API", ["Unlabeled service: service"]],
    ["Users>?, ?>CDN", ["Unlabeled internet gateway: internet-gateway"]],
    ["API>?, ?>Worker 1, ?>Worker 2", [expect.stringMatching(/queue: queue$/)]],
    ["API>?", [expect.stringMatching(/database: relational-database$/)]],
    ["API>?, API>MySQL", ["Unlabeled service: service"]],
    ["Beekeeper>Frontend, Frontend>API", ["Beekeeper: client"]],
    ["Beekeeper>Frontend, Beekeeper>MySQL", []],
    ["API>DB Job, API>DB worker", ["DB Job: relational-database"]],
  ])("guesses types from the calls %s", (calls, expected) => {
    expect(guessesOf(...draw(calls))).toEqual(expected);
  });

  test.each([
    ["Actors", "Acme", "api", "client"],
    ["External services", "api", "Acme", "external-api"],
  ])("guesses the type of an unknown name in the frame %s", (label, source, target, kind) => {
    const cells = [mxVertex("f", label, [280, -40, 200, 200]), mxVertex("Acme", "Acme", [300, 0])];
    expect(guessesOf(api, ...cells, mxEdge("e", source, target))).toEqual([`Acme: ${kind}`]);
  });

  test("attaches a distant caption to a connected shape", () => {
    expect(read(...draw("API>?"), mxVertex("t", "Ledger", [440, 130, 80, 20], "text")).edges).toEqual([
      "API -> Ledger",
    ]);
  });

  test.each([
    ["", "shape=mxgraph.ios7.icons.data", "Database: relational-database"],
    ["Orders API", "shape=cylinder3", "Orders API: service"],
    ["Course", "shape=mxgraph.citrix.cache_server", "Course: service"],
    ["Chat service (x3)", "", "Chat service: service"],
    ["Chat service (x86)", "", "Chat service (x86): service"],
  ])("reads the label %j with the style %j", (label, style, node) => {
    expect(read(api, mxVertex("n", label, [300, 0], style), mxEdge("e", "api", "n")).nodes).toContain(node);
  });

  test("keeps the name of a box around its runtime", () => {
    expect(read(...draw("ALB>Client"), mxVertex("n", "Nginx", [400, 15, 40, 30])).edges).toEqual([
      "ALB -> Client (Nginx)",
    ]);
  });

  test("merges a nearby copy that has no arrows", () => {
    expect(read(...draw("SQS>Worker"), mxVertex("w", "Worker", [400, 100])).nodes).toHaveLength(2);
  });

  test.each(["Shared packages>API", "API>Common libs", "Docker Compose>API"])(
    "only draws the tooling in %s",
    (call) => {
      expect(read(...draw(`Users>API, API>MySQL, ${call}`)).nodes).toHaveLength(3);
    },
  );
});
