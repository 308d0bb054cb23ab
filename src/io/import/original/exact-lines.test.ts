import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { exactStrokeMarks } from "#src/analysis/appearance/marks/exact-stroke-marks.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { required } from "#src/core/util/required.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { importText } from "#tests/support/io/import-text.ts";
import { isDark } from "../../formats/drawing/exact-color.ts";
import { writeDrawio } from "../../formats/drawio/write.ts";
import { printOutgoingDesign } from "../../outgoing-design.ts";
import { renderSvg } from "../../svg/render-svg.ts";

/** At this size, the import doesn't scale. */
const font = "fontSize=16;";
const ends = [mxVertex("api", "API", [0, 0, 100, 60], font), mxVertex("db", "Postgres", [400, 0, 100, 60], font)];

const designOf = (...cells: string[]): Design => importText("shop.drawio", mxModel([...ends, ...cells])).design;
const edgeOf = ({ edges }: Design): DesignEdge => required([...edges.values()][0], "a connection");
const svgOf = (design: Design): string => renderSvg(design, catalog, null, { theme: "light", isSketch: true });

describe("strokes", () => {
  const classic = { shape: "notched", length: 7, width: 7 };
  const plain = { width: 1, cornerRadius: 10 };

  test.each([
    ["rounded=0", { width: 1, cornerRadius: 0, end: classic }],
    ["strokeWidth=8;dashed=1;endArrow=none", { ...plain, width: 8, dashes: [24, 24] }],
    ["flowAnimation=1", { ...plain, dashes: [8, 8], end: classic }],
    ["shape=link", { ...plain, band: { width: 4 } }],
    [
      "shape=flexArrow;fillColor=#dae8fc",
      { ...plain, band: { width: 10, fillColor: "#dae8fc" }, end: { shape: "triangle", length: 19, width: 30 } },
    ],
    [
      "startArrow=classic;endArrow=oval;endFill=0",
      { ...plain, start: { shape: "circle", length: 6, width: 6, hollow: true }, end: classic },
    ],
  ])("keeps the stroke of a line with the style “%s”", (style, stroke) => {
    expect(edgeOf(designOf(mxEdge("call", "api", "db", style))).exactStroke).toEqual(stroke);
  });

  test("draws a link without arrowheads, even with traffic", () => {
    expect(edgeOf(designOf(mxEdge("call", "api", "db", "shape=link"))).heads).toBe("none");
  });

  test("draws and exports the exact width until the weight changes", () => {
    const design = designOf(mxEdge("call", "api", "db", "strokeWidth=9"));
    expect(svgOf(design)).toContain('stroke-width="9"');
    expect(writeDrawio({ design, report: null })).toContain("strokeWidth=9;");
    const thin = setStyle(design, { ids: [edgeOf(design).id], style: { weight: "thin" }, kinds: kindDirectory });
    expect(thin.ok && svgOf(thin.value)).not.toContain('stroke-width="9"');
  });

  test("darkens white lines that have no dark shape behind them", () => {
    const line = mxEdge("call", "api", "db", "strokeColor=#ffffff");
    const page = mxVertex("page", "", [-50, -50, 600, 200], "fillColor=#111111");
    expect(isDark(edgeOf(designOf(line)).strokeColor)).toBe(true);
    expect(edgeOf(designOf(page, line)).strokeColor).toBe("#ffffff");
  });

  test("points the head of a curve from where the line meets it", () => {
    const curve = [
      { x: 0, y: 0 },
      { x: 8, y: 0 },
      { x: 8, y: 2 },
    ];
    const end = { shape: "open", length: 10, width: 0 } as const;
    const [, head] = exactStrokeMarks(curve, { width: 0, end }, "#000000", palettes.light);
    expect(head?.attributes["d"]).toMatch(/^M-1.7 -0.43L8 2/);
  });

  test("shrinks an Excalidraw arrowhead to half of a short segment", () => {
    const elements = [{ id: "arrow", type: "arrow", x: 0, y: 0, width: 20, height: 0, strokeStyle: "dashed" }];
    const { annotations } = importText("a.excalidraw", JSON.stringify({ type: "excalidraw", elements })).design;
    expect([...annotations.values()]).toMatchObject([
      { exactStroke: { width: 2.5, dashes: [8, 10], end: { shape: "open", length: 10 } } },
    ]);
  });
});

describe("labels", () => {
  const panel = mxVertex("panel", "", [150, -40, 200, 140], "fillColor=#abcdef");

  test.each([
    ["", [], undefined],
    ["", [panel], "#ffffff"],
    ["labelBackgroundColor=none", [panel], "none"],
    ["labelBackgroundColor=#ffcc00", [], "#ffcc00"],
  ])("keeps the background of a label with the style “%s”", (style, cells, fillColor) => {
    expect(edgeOf(designOf(...cells, mxEdge("call", "api", "db", style, "query"))).fillColor).toBe(fillColor);
  });

  test("draws a label at its own width, weight, and angle", () => {
    const svg = svgOf(designOf(mxEdge("call", "api", "db", "fontStyle=1;horizontal=0", "query")));
    expect(svg).toMatch(/rotate\(-90 [^>]+><text[^>]+font-weight="600"[^>]+textLength[^>]+>query</);
  });
});

describe("additions", () => {
  test("shows a step as its author wrote it, even in a shared design", () => {
    const design = designOf(mxEdge("call", "api", "db", "", "(2)"));
    expect(edgeOf(design).steps).toEqual([2]);
    expect(svgOf(design)).toContain(">(2)<");
    expect(svgOf(design)).not.toContain(">2<");
    expect(printOutgoingDesign(design)).toContain('"(2)"');
  });

  test("offers a connection to a data store that touches a service, but doesn't draw it", () => {
    const store = mxVertex("store", "", [20, 65, 40, 40], "shape=cylinder3");
    const { design, preview } = importText("shop.drawio", mxModel([...ends, store, mxEdge("call", "api", "db")]));
    expect(design.edges.size).toBe(1);
    expect(preview.skipped).toContainEqual(expect.objectContaining({ title: "Calls from API to Database" }));
  });

  test("ends a line at the middle of the line that it's attached to", () => {
    const worker = mxVertex("worker", "Worker", [200, 200, 100, 60], font);
    const design = designOf(worker, mxEdge("call", "api", "db"), mxEdge("branch", "worker", "call"));
    const routes = routeScene(sceneOf(design, kindDirectory.isContainer), catalog);
    expect([...routes.values()].map(({ points }) => Math.round(points.at(-1)?.x ?? 0))).toEqual([400, 250]);
  });

  test.each([
    ["nothing", [], [50, 300] as const],
    ["a deleted shape", [], "deleted"],
    ["an empty text", [mxVertex("end", "", [0, 300], "text")], "end"],
    ["an invisible box", [mxVertex("end", "", [0, 300], "fillColor=none;strokeColor=none")], "end"],
    ["an empty group", [mxVertex("end", "", [0, 300], "group")], "end"],
    ["an unlabeled box that it only nears", [mxVertex("end", "", [0, 300])], [50, 280] as const],
  ])("adds no component for an arrow to %s", (_, cells, target) => {
    const { nodes } = designOf(...cells, mxEdge("call", "api", "db"), mxEdge("loose", "api", target));
    expect([...nodes.values()].map(({ name }) => name)).toEqual(["API", "Postgres"]);
  });
});

describe("stacking order", () => {
  const line = mxEdge("call", "api", "db", "strokeColor=#123456");
  const cover = mxVertex("cover", "", [200, 0, 100, 60], "fillColor=#abcdef");
  const isLineInFront = (design: Design): boolean =>
    svgOf(design).indexOf("#123456") > svgOf(design).indexOf("#abcdef");

  test("shows the whole circle at the end of a line", () => {
    expect(edgeOf(designOf(mxEdge("call", "api", "db", "endArrow=oval"))).course?.layer).toBe("front");
  });

  test("keeps a line in front of an earlier shape, and behind a later one", () => {
    expect(isLineInFront(designOf(cover, line))).toBe(true);
    expect(isLineInFront(designOf(line, cover))).toBe(false);
  });
});
