import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { exportTestDesigns, hostileDesign, manyScriptsDesign, reportOf } from "#tests/support/io/sample-designs.ts";
import { writeCompose } from "./compose/write.ts";
import { formatCsv } from "./csv/cells.ts";
import { writeCsv } from "./csv/write.ts";
import { writeDrawio } from "./drawio/write.ts";
import { writeExcalidraw } from "./excalidraw/write.ts";
import { readableFormats, tableNames } from "./formats.ts";
import { writeStructurizr } from "./structurizr/write.ts";

const tryOpen = (text: string, name = "a") => openFile(name, new TextEncoder().encode(text), kindDirectory);

function openDesign(text: string, name?: string): Design {
  const read = tryOpen(text, name);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const exportInput = (design: Design) => ({ design, report: null, embedDesign: true });
const describeNodes = ({ nodes }: Design) =>
  [...nodes.values()].map(({ name, kind, parent }) => `${name}: ${kind} in ${parent}`).sort();

test("registers every format reader once", () => {
  const paths = readableFormats.map(({ folder }) => `./${folder}/read-graph.ts`);
  expect(paths.toSorted()).toEqual(Object.keys(import.meta.glob("./*/read-graph.ts")).toSorted());
});

test("detects draw.io by content even if the file is named like text syntax", () => {
  const text = writeDrawio(exportInput(manyScriptsDesign()));
  expect(openDesign(text, "a.line.txt")).toEqual(openDesign(text, "a.drawio"));
});

describe.each([
  ["draw.io", writeDrawio],
  ["Excalidraw", writeExcalidraw],
])("%s", (_, write) => {
  test("round-trips every design", async () => {
    for (const design of await exportTestDesigns()) {
      expect(printDesignFile(openDesign(write(exportInput(design))))).toBe(
        printEmbeddedDesign(sceneOf(design, kindDirectory.isContainer).design),
      );
    }
  });

  test("is either read or rejected after any corruption", async () => {
    const text = write(exportInput(hostileDesign("Shop")));
    await fc.assert(
      fc.property(fc.nat(text.length), fc.nat(12), fc.string({ maxLength: 3 }), (at, deleteCount, inserted) => {
        const read = tryOpen(text.slice(0, at) + inserted + text.slice(at + deleteCount));
        return read.ok ? tryOpen(printDesignFile(read.value)).ok : read.problem.length > 0;
      }),
      { seed: 1 },
    );
  });
});

test("draw.io import applies renames, copies, and deletions made in draw.io", () => {
  const text = writeDrawio(exportInput(manyScriptsDesign()))
    .replace(/<object id="n0".*\n/, "")
    .replace(
      /<object id="n1" label="[^"]*"(.*\n)/,
      '<object id="n1" label="Orders"$1<object id="copy" label="Stock"$1',
    );
  const { nodes, edges, journeys } = openDesign(text);
  expect([nodes.get("service"), nodes.get("service-2")]).toMatchObject([
    { name: "Orders" },
    { name: "Stock", settings: { instances: 2 } },
  ]);
  expect([edges.size, journeys.size]).toEqual([2, 0]);
  expect(JSON.stringify(tryOpen(text))).toMatch(/don't connect two components.*was removed \(\$\.journeys/);
});

test("infers component types from names in third-party diagrams", () => {
  const model = `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/><mxCell id="z" value="Ours" vertex="1" parent="1"/>
    <mxCell id="a" value="&lt;b&gt;Orders&lt;/b&gt;&lt;br&gt;API" style="html=1" vertex="1" parent="z"/><mxCell id="b" value="Redis" vertex="1" parent="z"/>
    <mxCell id="e" edge="1" source="a" target="b"/><mxCell id="l" value="get" vertex="1" parent="e"/></root></mxGraphModel>`;
  const compressed = `<mxfile><diagram>${deflateRawSync(encodeURIComponent(model)).toString("base64")}</diagram></mxfile>`;
  const at = (x: number, size: number) => ({ x, y: x, width: size, height: size });
  const elements = [
    { id: "z", type: "frame", name: "Ours", ...at(0, 900) },
    { id: "a", type: "rectangle", ...at(10, 90) },
    { id: "t", type: "text", text: "Orders\nAPI", ...at(20, 30) },
    { id: "b", type: "text", text: "Redis", ...at(300, 30) },
    { id: "gone", type: "ellipse", isDeleted: true, ...at(500, 30) },
    { id: "e", type: "arrow", startBinding: { elementId: "a" }, endBinding: { elementId: "b" } },
    { id: "l", type: "text", text: "get", containerId: "e" },
  ];
  for (const text of [model, compressed, JSON.stringify({ type: "excalidraw", elements })]) {
    const design = openDesign(text);
    expect(describeNodes(design)).toEqual([
      "Orders API: service in ours",
      "Ours: boundary in undefined",
      "Redis: cache in ours",
    ]);
    expect([...design.edges.values()]).toMatchObject([{ source: "orders-api", target: "redis", name: "get" }]);
  }
});

test("infers types, replies, and group members in a diagram from another tool", () => {
  const shape = (id: string, name: string, parent = "1") =>
    `<mxCell id="${id}" value="${name}" vertex="1" parent="${parent}"/>`;
  const arrow = (source: string, target: string) =>
    `<mxCell id="${source}${target}" edge="1" source="${source}" target="${target}"/>`;
  const cells = [
    ...[
      shape("u", "Browser"),
      shape("g", "Pool"),
      shape("a", "API 1", "g"),
      shape("b", "API 2", "g"),
      shape("r", "Redis"),
    ],
    ...[arrow("u", "g"), arrow("a", "r"), arrow("r", "a"), arrow("a", "u")],
  ];
  const { nodes, edges } = openDesign(
    `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells.join("")}</root></mxGraphModel>`,
  );
  expect([nodes.get("pool")?.guessed, nodes.get("redis")?.guessed?.["kind"]]).toEqual([{}, "name"]);
  expect([...edges.values()].map(({ source, target, guessed }) => [source, target, guessed])).toEqual([
    ["browser", "api-1", {}],
    ["browser", "api-2", {}],
    ["api-1", "redis", {}],
    ["redis", "api-1", { drawnOnly: "reply" }],
    ["api-1", "browser", { drawnOnly: "push" }],
  ]);
});

test("Compose export has no dependency cycles and no variable interpolation", async () => {
  const cyclic = openDesign("a api -> b api -> c api -> a api", "a.line.txt");
  expect(writeCompose(exportInput(cyclic))).toContain("omitted to avoid a dependency cycle");
  for (const design of [cyclic, ...(await exportTestDesigns())]) {
    const text = writeCompose(exportInput(design));
    const waiting = new Map<string, { depends_on?: string[] }>(Object.entries(parse(text).services));
    const started = new Set<string>();
    for (const _ of waiting)
      for (const [id, { depends_on = [] }] of waiting)
        if (depends_on.every((other) => started.has(other))) started.add(id);
    expect([...waiting.keys()].filter((id) => !started.has(id) || !/^[a-z0-9][a-z0-9-]*$/.test(id))).toEqual([]);
    expect(text.replaceAll("$$", "")).not.toContain("$");
  }
});

test("Structurizr export escapes names and makes them unique among siblings", () => {
  const text = writeStructurizr(exportInput(hostileDesign('a "b"\n\\')));
  expect(text).toContain(`system = softwareSystem "a 'b' /" {`);
  expect(text).toContain(`n1 = person "a 'b' / 2"`);
  expect(text).toContain(`n1 -> n2 "a 'b' /" "" "synchronous"`);
  expect(text).toMatch(/"Region" \{\n.* "Service, 1 instance" "" 1 \{\n +containerInstance n2\n/);
});

test("CSV export rounds to 6 significant digits, but keeps whole numbers and an availability's nines", () => {
  expect(
    formatCsv([[449.99999999999994, 0.052500000000000005, 8.031183037318704e-8, 12_345_678.9, 0.99999987654]]),
  ).toBe("\ufeff450,0.0525,8.03118e-8,12345679,0.99999987654\r\n");
});

test("CSV export prevents formula injection and leaves numbers unquoted", async () => {
  const texts = fc.string({ unit: fc.constantFrom(...'=+-@\t\r\n ",a1') });
  await fc.assert(
    fc.property(texts, fc.double({ noNaN: true, noDefaultInfinity: true }), (text, number) => {
      const [, quoted = "", plain] = /^\ufeff"((?:[^"]|"")*)",([^"]+)\r\n$/.exec(formatCsv([[text, number]])) ?? [];
      const cell = quoted.replaceAll('""', '"');
      return (
        cell.replace(/^'/, "") === text &&
        !/^[=+\-@]/.test(cell.trim()) &&
        Math.abs(Number(plain) - number) <= 5e-6 * Math.abs(number)
      );
    }),
    { seed: 1 },
  );
  const design = hostileDesign("=1+1");
  const report = reportOf(design);
  expect(writeCsv({ design, report })).toContain(`,"'=1+1","service",1,10,`);
  for (const table of tableNames) expect(writeCsv({ design, report, table }), table).toContain(`"'=1+1`);
});
