import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { adjustLine } from "#src/core/design/commands/adjust-line.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { required } from "#src/core/util/required.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { printOutgoingDesign } from "../../outgoing-design.ts";
import { renderSvg } from "../../svg/render-svg.ts";

/** A line of text. `x` is its left end, middle, or right end, as it's aligned, and `y` is its middle. */
type Written = readonly [text: string, size: number, x: number, y: number];

function writtenIn(design: Design): Written[] {
  const svg = renderSvg(design, catalog, null, { theme: "light", isSketch: true });
  return [...svg.matchAll(/<text([^>]*)>([^<]+)/g)].map(([, attributes = "", text = ""]) => {
    const read = (name: string): number => Number(new RegExp(` ${name}="([^"]+)"`).exec(attributes)?.[1]);
    const size = read("font-size");
    return [text, size, read("x"), read("y") - 0.35 * size];
  });
}

/** The drawing starts at the origin, and `maxShift` is in its own pixels. */
function expectTexts(design: Design, source: readonly Written[], scale: number, maxShift = 4): void {
  const found = writtenIn(design);
  expect(found.map(([text]) => text).sort()).toEqual(source.map(([text]) => text).sort());
  for (const [text, size, x, y] of source) {
    const [, foundSize, foundX, foundY] = required(
      found.find(([other]) => other === text),
      "a text",
    );
    expect(foundSize / scale, text).toBeCloseTo(size, 0);
    expect(Math.hypot(foundX / scale - x, foundY / scale - y), text).toBeLessThanOrEqual(maxShift);
  }
}

const routesOf = (design: Design) => routeScene(sceneOf(design, kindDirectory.isContainer), catalog);

function withNode(design: Design, id: string, fields: Partial<DesignNode>): Design {
  const node = required(design.nodes.get(id), "a node");
  return { ...design, nodes: new Map(design.nodes).set(id, { ...node, ...fields }) };
}

describe("draw.io", () => {
  const aws = (id: string) => `shape=mxgraph.aws4.${id};verticalLabelPosition=bottom;verticalAlign=top;`;
  const centered = "text;align=center;verticalAlign=middle;";
  const cells = [
    mxVertex("subnet", "", [0, 0, 900, 480]),
    mxVertex("title", "Private subnet", [300, 0, 300, 36], `${centered}fontSize=24`),
    mxVertex("users", "Mobile\nusers", [30, 90, 120, 60], "ellipse"),
    mxVertex("api", "Order service x3", [240, 60, 180, 180], "verticalAlign=top"),
    mxVertex("routing", "Routing", [270, 120, 120, 30], "fontSize=9"),
    mxVertex("checks", "Validation", [270, 180, 120, 30], "fontSize=9"),
    mxVertex("table", "", [600, 90, 60, 60], aws("dynamodb")),
    mxVertex("job", "", [600, 300, 60, 60], aws("lambda")),
    mxVertex("caption", "Resize", [570, 366, 120, 24], centered),
    mxVertex("bucket", "Amazon\nS3", [780, 300, 60, 60], aws("s3")),
    mxVertex("hint", "on upload", [690, 303, 60, 18], centered),
    mxEdge("visit", "users", "api", "exitX=1;exitY=0.5;entryX=0;entryY=0.5", "HTTPS"),
    mxEdge("store", "api", "table", "edgeStyle=orthogonalEdgeStyle"),
    mxEdge("invoke", "api", "job", "edgeStyle=orthogonalEdgeStyle"),
    mxEdge("save", "job", "bucket"),
  ];
  const { design } = importText("shop.drawio", mxModel(cells));
  // The usual font has 12 px, which becomes 16 units.
  const scale = 4 / 3;

  test("shows each text once, at its own size and position, and adds none", () => {
    expectTexts(
      design,
      [
        ["Private subnet", 24, 450, 18],
        ["Mobile", 12, 90, 113],
        ["users", 12, 90, 127],
        ["Order service x3", 12, 330, 74],
        ["Routing", 9, 330, 135],
        ["Validation", 9, 330, 195],
        ["Resize", 12, 630, 378],
        ["Amazon", 12, 810, 373],
        ["S3", 12, 810, 387],
        ["on upload", 12, 720, 312],
        ["HTTPS", 11, 195, 135],
      ],
      scale,
    );
  });

  test("keeps a caption's alignment, and each label's place beside a line", () => {
    const label = (id: string, text: string, geometry: string) =>
      `<mxCell id="${id}" value="${text}" style="edgeLabel;align=center;verticalAlign=middle" vertex="1" parent="line">` +
      `<mxGeometry relative="1" as="geometry" ${geometry}</mxGeometry></mxCell>`;
    const beside = [
      mxVertex("a", "Resize\nimages", [0, 0, 60, 60], `${aws("lambda")}align=left;spacingTop=12`),
      mxVertex("b", "Postgres", [460, 0, 120, 60]),
      mxEdge("line", "a", "b"),
      label("query", "writes", 'x="-0.5" y="20">'),
      label("port", "port 5432", 'x="0.5"><mxPoint x="10" y="15" as="offset"/>'),
    ];
    const source: Written[] = [
      ["Resize", 12, 2, 86],
      ["images", 12, 2, 100],
      ["Postgres", 12, 520, 30],
      ["writes", 11, 160, 10],
      ["port 5432", 11, 370, 45],
    ];
    expectTexts(importText("a.drawio", mxModel(beside)).design, source, scale);
  });

  test("attaches types and names to the items that it draws", () => {
    expect([...design.nodes.values()].map(({ name, kind }) => `${name}: ${kind}`)).toEqual([
      "Private subnet: network",
      "Mobile users: client",
      "Order service: service",
      "DynamoDB: key-value-store",
      "Resize: serverless-function",
      "Amazon S3: object-storage",
    ]);
    expect(design.edges.get("resize-to-amazon-s3")?.name).toBe("on upload");
    expect(design.annotations.size).toBe(5);
  });

  test("keeps the course of each line", () => {
    const courses = [...routesOf(design).values()].map(({ points }) =>
      points.map(({ x, y }) => `${Math.round(x / scale)},${Math.round(y / scale)}`).join(" "),
    );
    expect(courses).toEqual([
      "150,120 240,150",
      "420,150 510,150 510,120 600,120",
      "420,150 630,150 630,300",
      "660,330 780,330",
    ]);
  });

  test("routes a line again after one of its ends moves", () => {
    const moved = withNode(design, "amazon-s3", { position: { x: 1100, y: 400 } });
    expect(routesOf(moved).get("resize-to-amazon-s3")?.points.at(-1)?.x).toBeCloseTo(1100, 0);
  });

  test("forgets a line's course if the user reroutes it, but not if they move its label", () => {
    const id = "resize-to-amazon-s3";
    const keepsCourse = [{ sourceSide: "top" } as const, { labelAt: 0.2 }].map((changes) => {
      const adjusted = adjustLine(design, { id, changes, kinds: kindDirectory });
      return adjusted.ok && adjusted.value.edges.get(id)?.course !== undefined;
    });
    expect(keepsCourse).toEqual([false, true]);
  });

  test("shows a new name instead of the author's text, and no longer sends that text", () => {
    const renamed = withNode(design, "mobile-users", { name: "Drivers" });
    expect(writtenIn(renamed).map(([text]) => text)).toContain("Drivers");
    expect(printOutgoingDesign(design)).toContain("Mobile\\nusers");
    expect(printOutgoingDesign(renamed)).not.toContain("Mobile\\nusers");
  });

  test("keeps an arrow's head where it was drawn if the calls go the other way", () => {
    const row = ["Users", "API", "Postgres", "Report service"].map((name, column) =>
      mxVertex(name, name, [300 * column, 0], "fontSize=16"),
    );
    const lines = [
      mxEdge("a", "Users", "API"),
      mxEdge("b", "API", "Postgres"),
      mxEdge("c", "Postgres", "Report service", "", "reads"),
      mxEdge("d", "Users", "Report service"),
    ];
    const reversed = importText("a.drawio", mxModel([...row, ...lines])).design;
    expect(routesOf(reversed).get("report-service-to-postgres")?.points).toEqual([
      { x: 720, y: 30 },
      { x: 900, y: 30 },
    ]);
  });
});

test("keeps the texts in an Excalidraw frame and box apart, at their own sizes", () => {
  const text = (id: string, x: number, y: number, fontSize: number) => {
    const height = 1.25 * fontSize * id.split("\n").length;
    return { id, type: "text", text: id, x, y, width: 160, height, fontSize };
  };
  const elements = [
    { id: "list", type: "rectangle", x: 0, y: 0, width: 300, height: 200 },
    text("Requirements", 20, 10, 32),
    text("- 100M users\n- *no* data loss", 20, 80, 20),
    { id: "api", type: "rectangle", x: 400, y: 0, width: 200, height: 100 },
    text("API", 420, 20, 20),
    { id: "db", type: "ellipse", x: 800, y: 0, width: 200, height: 100 },
    text("Postgres", 830, 30, 20),
    {
      id: "query",
      type: "arrow",
      x: 605,
      y: 50,
      points: [
        [0, 0],
        [190, 0],
      ],
    },
  ];
  const { design } = importText("board.excalidraw", JSON.stringify({ type: "excalidraw", elements }));
  expect(design.edges.has("api-to-postgres")).toBe(true);
  expectTexts(
    design,
    [
      ["Requirements", 32, 20, 30],
      ["- 100M users", 20, 20, 92.5],
      ["- *no* data loss", 20, 20, 117.5],
      ["API", 20, 420, 32.5],
      ["Postgres", 20, 830, 42.5],
    ],
    0.8,
  );
});

test("shows an Excalidraw image in front of the filled box that it's grouped with", () => {
  const pixel = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";
  const image = { type: "image", fileId: "logo", strokeColor: "transparent", backgroundColor: "transparent" };
  const grouped = { groupIds: ["card"], x: 0, y: 0, width: 100, height: 100 };
  const elements = [
    { id: "box", type: "rectangle", backgroundColor: "#ffc9c9", ...grouped },
    { id: "logo", ...image, ...grouped, width: 50 },
    { id: "name", type: "text", text: "Redis", ...grouped, y: 70, height: 25 },
  ];
  const files = { logo: { dataURL: `data:image/png;base64,${pixel}` } };
  const { design } = importText("a.excalidraw", JSON.stringify({ type: "excalidraw", elements, files }));
  expect(renderSvg(design, catalog, null, { theme: "light" })).toMatch(/#ffc9c9.*<image/s);
});
