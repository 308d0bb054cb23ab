import { deflateSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { pngWithChunk, readOrThrow, summarize, tryRead } from "#tests/support/io/drawing-fixtures.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { manyScriptsDesign } from "#tests/support/io/sample-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { readGraph } from "./read-graph.ts";
import { writeExcalidraw } from "./write.ts";

const element = (id: string, type: string, [x, y, width = 120, height = 60]: number[], fields = {}) => ({
  ...{ id, type, x, y, width, height },
  ...fields,
});
const text = (content: string, x: number, y: number, fields = {}) =>
  element(`${content} text`, "text", [x, y, 80, 20], { text: content, ...fields });
const stroke = (id: string, type: string, [x = 0, y = 0, toX = 0, toY = 0]: number[], fields = {}) =>
  element(id, type, [x, y], {
    points: [
      [0, 0],
      [toX - x, toY - y],
    ],
    ...fields,
  });
const sceneOf = (elements: readonly unknown[], indent = 0) =>
  JSON.stringify({ type: "excalidraw", elements }, null, indent);
const read = (...elements: unknown[]) => summarize(readOrThrow(readGraph, sceneOf(elements)));

const api = [element("api", "rectangle", [0, 0]), text("API", 20, 20, { containerId: "api" })];
const redis = [element("redis", "ellipse", [300, 0]), text("Redis", 320, 20)];
const scene = sceneOf([...api, ...redis, stroke("call", "arrow", [125, 30, 290, 30])]);
const payloadOf = (json: string | Buffer) =>
  Buffer.from(JSON.stringify({ compressed: true, encoded: deflateSync(json).toString("latin1") }), "latin1");
const svgOf = (payload: Buffer) =>
  `<svg><!-- payload-type:application/vnd.excalidraw+json --><!-- payload-start -->${payload.toString("base64")}<!-- payload-end --></svg>`;

test.each([
  ["a scene", Buffer.from(scene)],
  [
    "other indentation and key order",
    Buffer.from(
      JSON.stringify(
        JSON.parse(scene),
        ["elements", "points", "text", "containerId", "type", "x", "y", "width", "height", "id"],
        "\t",
      ),
    ),
  ],
  ["the clipboard", Buffer.from(scene.replace("excalidraw", "excalidraw/clipboard"))],
  ["an SVG image", Buffer.from(svgOf(payloadOf(scene)))],
  ["a PNG image", pngWithChunk("tEXt", "application/vnd.excalidraw+json\0", payloadOf(scene))],
])("reads bound and unbound text and an unbound arrow from %s", (_, bytes) => {
  const opened = openFile("a", bytes, kindDirectory);
  expect(opened.ok && [...opened.value.edges.values()]).toContainEqual(
    expect.objectContaining({ source: "api", target: "redis" }),
  );
});

test("gives the line of each element, and not of a reference to it", () => {
  const elements = [element("a", "rectangle", [0, 0], { text: "API", boundElements: [{ id: "e", type: "arrow" }] })];
  const json = sceneOf([...elements, ...redis, stroke("e", "arrow", [120, 30, 300, 30])], 2);
  const line = json.split("\n").findLastIndex((row) => row.includes('"id": "e"')) + 1;
  expect(readOrThrow(readGraph, json).connections[0]?.at).toEqual({ file: "a", line });
});

test("reads a group of strokes and an image as icons with captions", () => {
  const grouped = { groupIds: ["person"] };
  const { nodes, edges } = read(
    element("head", "ellipse", [-200, 0, 20, 20], grouped),
    stroke("body", "line", [-190, 20, -190, 60], grouped),
    stroke("arms", "line", [-205, 35, -175, 35], grouped),
    text("Alice", -230, 65, grouped),
    ...api,
    element("logo", "image", [300, 0, 60, 60]),
    text("Kafka", 290, 65),
    stroke("a", "arrow", [-170, 30, 0, 30], {
      startBinding: { elementId: "head" },
      endBinding: { elementId: "API text" },
    }),
    stroke("b", "arrow", [120, 30, 300, 30], { startBinding: { elementId: "api" }, endBinding: { elementId: "logo" } }),
    element("gone", "rectangle", [0, 300], { text: "MySQL", isDeleted: true }),
  );
  expect(nodes).toEqual(["Alice: client", "API: service", "Kafka: stream"]);
  expect(edges).toEqual(["Alice -> API", "API -> Kafka"]);
});

test("doesn't name an icon after the filler text in its artwork", () => {
  const grouped = { groupIds: ["phone"] };
  const phone = [
    element("case", "rectangle", [-200, 0, 60, 100], grouped),
    element("screen", "rectangle", [-195, 5, 50, 80], grouped),
  ];
  const call = stroke("e", "arrow", [-135, 30, -5, 30]);
  expect(read(...phone, text("Lorem ipsum", -200, 20, grouped), ...api, call).edges).toEqual([
    "Unlabeled client -> API?",
  ]);
});

test("nests a titled rectangle in a frame", () => {
  const frame = element("frame", "frame", [-100, -100, 700, 300], { name: "AWS" });
  const vpc = [element("vpc", "rectangle", [-20, -50, 460, 130]), text("VPC", -10, -45)];
  expect(read(frame, ...vpc, ...api, ...redis).nodes).toEqual([
    "AWS: provider",
    "VPC: network in AWS",
    "API: service in VPC",
    "Redis: cache in VPC",
  ]);
});

test("follows arrows between lifelines to the shapes above them", () => {
  const lifelines = [60, 360].map((x) => stroke(`line${x}`, "line", [x, 60, x, 400]));
  expect(read(...api, ...redis, ...lifelines, stroke("e", "arrow", [62, 200, 357, 200])).edges).toEqual([
    "API -> Redis?",
  ]);
});

test("restores an export to which the user added a shape with unbound text", () => {
  const design = manyScriptsDesign();
  const { elements } = JSON.parse(writeExcalidraw({ design, report: null, embedDesign: true }));
  const added = [
    element("new", "rectangle", [5000, 0]),
    text("Kafka", 5020, 20),
    stroke("call", "arrow", [4000, 30, 4995, 30], { startBinding: { elementId: "n1" } }),
  ];
  const opened = openFile("a", Buffer.from(sceneOf([...elements, ...added])), kindDirectory);
  if (!opened.ok) throw new Error(opened.problem[0]?.message);
  expect(opened.value.journeys.size).toBe(design.journeys.size);
  expect(opened.value.nodes.get("kafka")?.kind).toBe("stream");
  expect([...opened.value.edges.values()].at(-1)).toMatchObject({ source: "service", target: "kafka" });
});

test.each([
  ["broken JSON", '{"type": "excalidraw",\n"elements": [\n{"id" 1}]}', /JSON is invalid because a colon is missing/, 3],
  [
    "deep nesting",
    `{"type": "excalidraw", "elements": ${"[".repeat(100_000)}`,
    /JSON is invalid because it's nested too deeply/,
    1,
  ],
  ["a scene with no elements list", '{"type": "excalidraw"}', /no "elements" list/, 1],
  ["a compression bomb", svgOf(payloadOf(Buffer.alloc(21_000_000, " "))), /expands to more than 20 MB/, 1],
])("rejects %s with its line and cause", (_, content, message, line) => {
  expect(tryRead(readGraph, content)).toEqual({
    ok: false,
    problem: { message: expect.stringMatching(message), at: { file: "a", line } },
  });
});

test("connects only its own components for any elements", async () => {
  const id = fc.constantFrom("a", "b", "c", "d", "__proto__", "constructor");
  const any = <Value>(usual: fc.Arbitrary<Value>) =>
    fc.oneof({ arbitrary: usual, weight: 8 }, { arbitrary: fc.jsonValue({ maxDepth: 2 }), weight: 1 });
  const number = any(fc.constantFrom(0, 20, 100, 400, -50, 1e308));
  const binding = any(fc.record({ elementId: id }));
  const fields = fc.record({
    id: any(id),
    type: fc.constantFrom("rectangle", "ellipse", "text", "arrow", "line", "frame", "image"),
    ...{ x: number, y: number, width: number, height: number, startBinding: binding, endBinding: binding },
    text: any(fc.constantFrom("", "API", "Legend")),
    containerId: any(id),
    groupIds: any(fc.array(id, { maxLength: 2 })),
    points: any(fc.array(fc.tuple(number, number), { maxLength: 4 })),
  });
  await fc.assert(
    fc.property(fc.array(any(fields), { maxLength: 10 }), (elements) => {
      const { components, connections } = readOrThrow(readGraph, sceneOf(elements));
      const keys = components.map(({ key }) => key);
      expect(new Set([...keys, ...connections.flatMap(({ source, target }) => [source, target])]).size).toBe(
        keys.length,
      );
    }),
    { seed: 1, numRuns: bySize({ small: 75, full: 300 }) },
  );
});

const labeledBox = (name: string, x: number, y: number) => [
  element(name, "rectangle", [x, y, 140, 80]),
  text(name, x + 30, y + 30, { containerId: name }),
];

test("gives a box the arrows that end at a logo on its corner", () => {
  const logos = [278, 578].flatMap((x) => [
    element(`circle${x}`, "ellipse", [x, -22, 44, 44], { groupIds: [`g${x}`] }),
    element(`diamond${x}`, "diamond", [x + 8, -14, 28, 28], { groupIds: [`g${x}`] }),
    stroke(`arrow${x}`, "arrow", [x - 133, 20, x - 6, 0]),
  ]);
  const boxes = ["Users", "Orders API", "Postgres"].flatMap((name, column) => labeledBox(name, 300 * column, 0));
  expect(read(...boxes, ...logos)).toEqual({
    nodes: ["Users: client", "Orders API: service", "Postgres: relational-database"],
    edges: ["Users -> Orders API", "Orders API -> Postgres"],
  });
});

test("reads a frame of tables as a data store, and keeps estimates as text", () => {
  const estimates = "Estimates\n\n2M DAU\n40M messages/day\npeak = 1,500/s";
  const graph = readOrThrow(
    readGraph,
    sceneOf([
      ...labeledBox("Chat service", 250, 100),
      element("frame", "rectangle", [500, 20, 200, 240]),
      ...labeledBox("Messages", 530, 40),
      ...labeledBox("Conversations", 530, 160),
      text("[id, text, sentAt]", 520, -8),
      stroke("arrow", "arrow", [390, 140, 500, 140]),
      text(estimates, -400, 0),
    ]),
  );
  expect(summarize(graph)).toEqual({
    nodes: ["Chat service: service", "Database: relational-database"],
    edges: ["Chat service -> Database"],
  });
  expect(graph.decorations).toContainEqual(expect.objectContaining({ type: "text", text: estimates }));
});

test("ignores lettering that's much smaller than an icon's caption", () => {
  const grouped = { groupIds: ["icon"] };
  const rows = [0, 20, 40, 60].flatMap((y) => [
    element(`row ${y}`, "rectangle", [0, y, 100, 20], grouped),
    text(`Value ${y}`, 0, y, { ...grouped, fontSize: 8 }),
  ]);
  expect(read(...rows, text("Cache", 0, 85, { ...grouped, fontSize: 28 })).nodes).toEqual(["Cache: cache"]);
});
