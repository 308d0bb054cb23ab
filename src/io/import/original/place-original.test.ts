import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { isShapeAnnotation, shapeNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { required } from "#src/core/util/required.ts";
import { mxEdge, mxModel, mxVertex, readOrThrow } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { readGraph } from "../../formats/drawio/read-graph.ts";
import { iconIdOf } from "../../logos/find-logo.ts";
import { openFiles } from "../../open-file.ts";
import { renderSvg } from "../../svg/render-svg.ts";
import { buildImport } from "../build-import.ts";
import { findImagesToRedraw, withRedrawnImages } from "./embedded-images.ts";

const pixel = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
// At this font size, the original keeps its scale.
const font = "fontSize=16;";
const cells = [
  mxVertex("title", "Checkout path", [0, 0, 300, 40], "text;fontSize=30"),
  mxVertex("users", "Users", [0, 500, 200, 80], font),
  mxVertex("api", "Order service\n- validates the cart\n- reserves stock", [0, 120, 240, 300], font),
  mxVertex("check", "In stock?", [400, 220, 160, 100], `rhombus;fillColor=#ffe6cc;${font}`),
  mxVertex("db", "Orders", [700, 220, 80, 80], `shape=mxgraph.aws4.rds;verticalLabelPosition=bottom;${font}`),
  mxVertex("subnet", "Public subnet", [400, 500, 340, 200], "shape=mxgraph.aws4.group"),
  mxVertex("balancer", "", [140, 60, 60, 60], "shape=mxgraph.aws4.application_load_balancer", "subnet"),
  mxVertex("logo", "", [900, 0, 60, 60], `shape=image;image=data:image/png,${pixel}`),
  mxVertex("marker", "7", [900, 400, 40, 40], `ellipse;fillColor=#ffe6cc;${font}`),
  mxEdge("visit", "users", "api"),
  mxEdge("ask", "api", "check"),
  mxEdge(
    "store",
    "db",
    "api",
    "edgeStyle=elbow;startArrow=classic;endArrow=none;exitX=0.5;exitY=0;entryX=1;entryY=0.5",
  ),
];
const { design, preview } = importText("shop.drawio", mxModel(cells));

test("keeps a drawing's boxes, shapes, icons, and pinned sides", () => {
  const { nodeBoxes, containers } = sceneOf(design, kindDirectory.isContainer);
  expect(nodeBoxes.get("order-service")).toEqual({ x: 0, y: 120, width: 240, height: 300 });
  expect(containers).toMatchObject([{ id: "public-subnet", box: { x: 400, y: 500, width: 340, height: 200 } }]);
  expect(design.nodes.get("in-stock")).toMatchObject({ shape: "diamond", highlight: "orange" });
  expect(design.nodes.get("orders")).toMatchObject({ cardStyle: "icon", icon: expect.stringMatching(/^aws:/) });
  expect(design.edges.get("order-service-to-orders")).toMatchObject({ sourceSide: "right", targetSide: "top" });
  expect([...design.images.values()]).toMatchObject([{ data: pixel }]);
});

test("shows the icon of a stencil that the model doesn't use", () => {
  const icon = required(shapeNodeOf([...design.annotations.values()].find(({ parent }) => parent)), "an icon");
  expect(iconIdOf(icon, required(catalog.get(icon.kind), "a type"))).toMatch(/^aws:/);
});

test("shows every word of a drawing", () => {
  const svg = renderSvg(design, catalog, null, { theme: "light", isSketch: true });
  const shown = [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text).join(" ");
  for (const word of "Checkout path validates cart reserves stock? Public subnet 7".split(" "))
    expect(shown).toContain(word);
});

test("sends no traffic to decoration, and doesn't warn about it", () => {
  expect(design.edges.get("order-service-to-in-stock")?.drawnOnly).toBe(true);
  expect([...design.nodes.values()].filter(({ shape, unconfirmed }) => shape && unconfirmed)).toEqual([]);
  expect(preview).toMatchObject({ warnings: [], skipped: [], componentCount: 3 });
});

test("imports an unconnected shape as an annotation", () => {
  const shapes = [...design.annotations.values()].filter(isShapeAnnotation);
  expect(shapes).toContainEqual(expect.objectContaining({ text: "7", shape: "ellipse", colour: "orange" }));
  expect([...design.nodes.values()].filter(({ shape }) => shape)).toMatchObject([{ id: "in-stock" }]);
  expect(renderSvg(design, catalog, null, { theme: "light" })).toContain("<ellipse");
});

test("changes nothing if the same drawing is imported again", () => {
  const bytes = new TextEncoder().encode(mxModel(cells));
  const updated = openFiles([{ path: "shop.drawio", bytes }], { current: design });
  expect(updated.ok && updated.value.design).toEqual(design);
});

const api = mxVertex("api", "Order service", [0, 0, 200, 80], font);
const importCells = (...more: readonly string[]) => importText("a.drawio", mxModel([api, ...more])).design;

test.each(["rotation=90", "rotation=-270"])(
  "turns a cylinder with %s into a queue, with its box and pinned side",
  (turn) => {
    const { nodes, edges } = importCells(
      mxVertex("pipe", "Orders", [500, -110, 100, 300], `shape=cylinder3;${turn};${font}`),
      mxEdge("send", "api", "pipe", "edgeStyle=elbow;entryX=0.5;entryY=1"),
    );
    expect(nodes.get("orders")).toMatchObject({ kind: "queue", size: { width: 300, height: 100 } });
    expect(edges.get("order-service-to-orders")?.targetSide).toBe("left");
  },
);

test("keeps the dashes of a line, whether or not it's an async call", () => {
  const { edges } = importCells(
    ...["Stock", "Mail", "Tax"].map((name, row) => mxVertex(name, `${name} service`, [500, 200 * row, 200, 80], font)),
    mxEdge("query", "api", "Stock", "dashed=1", "GET /stock"),
    mxEdge("notify", "api", "Mail", "dashed=1"),
    mxEdge("call", "api", "Tax"),
  );
  const drawn = [...edges.values()].filter(({ source }) => source === "order-service");
  expect(drawn.map(({ dash, settings }) => [dash, settings?.["mode"]])).toEqual([
    ["dashed", undefined],
    ["dashed", "asynchronous"],
    ["solid", undefined],
  ]);
});

test("doesn't put a shape into a group that it's wider than", () => {
  const { nodes } = importCells(
    mxVertex("cluster", "Cluster", [-50, -50, 400, 600], font),
    mxVertex("band", "Private subnet", [-120, 300, 540, 60], `shape=mxgraph.aws4.group;${font}`),
  );
  expect(nodes.get("order-service")?.parent).toBe("cluster");
  expect(nodes.get("private-subnet")).not.toHaveProperty("parent");
});

test("keeps a colored outline without a fill", () => {
  const { annotations } = importCells(mxVertex("ring", "", [-50, -50, 400, 300], "fillColor=none;strokeColor=#ff9933"));
  expect([...annotations.values()]).toMatchObject([{ shape: "rectangle", fillColor: "none", strokeColor: "#ff9933" }]);
});

test("leaves a text in a group's corner where it is", () => {
  const drawn = importCells(
    mxVertex("host", "Private subnet", [-100, -100, 400, 400], `shape=mxgraph.aws4.group;${font}`),
    mxVertex("text", "since 2019, and it isn't going away.", [-90, -95, 200, 20], `text;${font}`),
  );
  expect([...drawn.annotations.values()][0]?.position).toEqual({ x: 10, y: 10 });
});

test("shows an embedded SVG once it's redrawn", () => {
  const svg = btoa('<svg xmlns="http://www.w3.org/2000/svg"><circle r="4"/></svg>');
  const style = `shape=image;verticalLabelPosition=bottom;image=data:image/svg+xml,${svg}`;
  const text = mxModel([api, mxVertex("auth", "Auth", [400, 0, 60, 90], style), mxEdge("ask", "api", "auth")]);
  const graph = readOrThrow(readGraph, text);
  expect(findImagesToRedraw(graph)).toEqual([{ data: svg, side: 256, maxBytes: 300_000 }]);
  const redrawn = withRedrawnImages(graph, new Map([[svg, pixel]]));
  const built = buildImport({ graph: redrawn, formats: [], files: [{ path: "a.drawio", text }] }, {});
  const { nodes, images } = required(built.ok ? built.value.design : undefined, "a design");
  expect(images.get(nodes.get("auth")?.image ?? "")?.data).toBe(pixel);
});

test("reads a connected cylinder with numbered boxes in it as one component", () => {
  const { edges, nodes } = importCells(
    mxVertex("pipe", "", [500, -110, 100, 300], `shape=cylinder3;rotation=90;${font}`),
    ...[0, 1].map((row) => mxVertex(`part-${row}`, String(row + 1), [420, 40 * row, 200, 30], font)),
    mxEdge("send", "api", "pipe"),
  );
  const sent = [...edges.values()].filter(({ source }) => source === "order-service");
  expect(sent.map(({ target }) => nodes.get(target))).toMatchObject([{ kind: "queue", name: "Queue" }]);
});

test("puts a component into the filled box that's in front of another", () => {
  const { nodes } = importCells(
    mxVertex("back", "Back office", [-400, -50, 650, 200], font),
    mxVertex("front", "Front office", [-50, -60, 400, 600], font),
  );
  expect(nodes.get("order-service")?.parent).toBe("front-office");
});

test("keeps the caption of an unconnected icon beside it", () => {
  const style = `shape=mxgraph.aws4.role;labelPosition=right;align=left;${font}`;
  const drawn = importCells(
    mxVertex("users", "Users", [-400, 0, 200, 80], font),
    mxVertex("role", "Task role", [0, 300, 40, 40], style),
    mxEdge("visit", "users", "api"),
  );
  expect([...drawn.annotations.values()]).toMatchObject([
    { text: "Task role", nameSide: "right", size: { width: 40, height: 40 } },
  ]);
});
