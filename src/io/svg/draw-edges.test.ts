import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { edgeLabelShapes } from "#src/analysis/appearance/edge-label.ts";
import { lineAppearance } from "#src/analysis/appearance/line-appearance.ts";
import { arrowMarks } from "#src/analysis/appearance/marks/arrow-marks.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { distanceBetween, pointBox } from "#src/core/design/geometry/box.ts";
import { lineRoute } from "#src/core/design/geometry/edge-routing.ts";
import { placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { styleValues } from "#src/core/design/style/style.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { drawDiagram, renderSvg } from "./render-svg.ts";

/** Three services in a row, 400 units apart. The second call is async. */
function chain(style: Partial<DesignEdge>): Design {
  return {
    ...emptyDesign(),
    nodes: indexById(["a", "b", "c"].map((id, index) => ({ id, kind: "service", position: { x: 594 * index, y: 0 } }))),
    edges: indexById<DesignEdge>([
      { id: "ab", source: "a", target: "b", ...style },
      { id: "bc", source: "b", target: "c", settings: { mode: "asynchronous" } },
    ]),
  };
}

const draw = (style: Partial<DesignEdge>) => drawDiagram(chain(style), catalog, null, { theme: "light" });

test.each([
  ["none", 0],
  ["end", 1],
  ["both", 2],
] as const)("a red line with heads %s has %i red heads", (heads, count) => {
  const { body } = draw({ color: "red", weight: "thick", heads });
  expect(body).toContain(`stroke="${palettes.light.redInk}" stroke-width="3.75"`);
  expect(body.split(`fill="${palettes.light.redInk}"`)).toHaveLength(count + 1);
});

test("a colored line still shows its mode and state", () => {
  const style = { color: "green" } as const;
  expect(lineAppearance(style, "double", "normal").isDouble).toBe(true);
  expect(lineAppearance(style, "dashed", "normal", 9)).toMatchObject({ ink: "greenInk", width: 9, dashes: [8, 4] });
  expect(lineAppearance({ ...style, dash: "solid" }, "solid", "down")).toEqual(lineAppearance({}, "solid", "down"));
});

test("an image with metrics has traffic widths and their key, even without a legend", () => {
  const design = sketchFrom("users reads 1000/s -> api\napi -> search: 1%\napi -> ledger: x0");
  const render = (isSketch: boolean): string =>
    renderSvg(design, catalog, reportOf(design), { theme: "light", isSketch });
  const widths = render(false).matchAll(new RegExp(`stroke="${palettes.light.flow}" stroke-width="(.+?)"`, "g"));
  expect(Array.from(widths, ([, width]) => Number(width))).toEqual([13.6, 2.6, 13.6, 7.1, 2.6]);
  expect(render(false)).toContain(">200/s<");
  expect(render(false)).toMatch(/stroke-width="1.25"[^>]* opacity="0.45"/);
  expect(render(true)).not.toContain(palettes.light.flow);
});

test("the key's widest sample matches the widest line, even if a column enlarges the legend", () => {
  const design = sketchFrom("users reads 1000/s -> cdn -> gateway -> api -> orders -> billing\napi -> search: 1%");
  const options = { theme: "light", fitsColumn: true } as const;
  const { body, legend, textScale } = drawDiagram(design, catalog, reportOf(design), options);
  const widthIn = (svg = ""): number => Number(/stroke-width="([\d.]+)" stroke-linecap="butt"/.exec(svg)?.[1]);
  expect(textScale).toBeGreaterThan(1);
  expect(widthIn(legend[0]?.symbol) * textScale).toBeCloseTo(widthIn(body), 1);
});

test("the legend omits a pattern that a connection of another mode has", () => {
  const calls = (style: Partial<DesignEdge>) =>
    draw(style).legend.flatMap(({ label }) => (/call/.test(label) ? label : []));
  expect(calls({ color: "red" })).toEqual(["Sync call", "Async call"]);
  expect(calls({ dash: "dotted" })).toEqual(["Async call"]);
  expect(calls({ dash: "dashed" })).toEqual([]);
});

test("a label has its chosen position and size", () => {
  const { labels, body } = draw({ name: "buy", labelAt: 0.25, textSize: "medium" });
  expect(labels.get("ab")?.center).toEqual({ x: 294, y: 38 });
  expect(body).toMatch(/font-size="16"[^>]*>buy</);
});

test("an image contains a whole curve", () => {
  const svg = renderSvg(chain({ line: "curved", bend: 300 }), catalog, null, { theme: "light" });
  const [, top, height] = required(/viewBox="\S+ (\S+) \S+ (\S+)"/.exec(svg), "a view box");
  expect(Number(top) + Number(height)).toBeGreaterThan(338);
});

test.each(styleValues.line)("a step's disc is on a line that's %s, and clear of its text", (line) => {
  for (let angle = 0; angle < 6.3; angle += 0.3) {
    const end = { x: 400 * Math.cos(angle), y: 400 * Math.sin(angle) };
    const route = lineRoute(pointBox({ x: 0, y: 0 }), pointBox(end), { line });
    const shapes = edgeLabelShapes({ text: "Save order", step: "4", at: 0.3, scale: 1, stepScale: 1 });
    const placed = placeLabels(new Map([["e", route]]), new Map([["e", shapes]]), []);
    const { center, shape, anchor = center } = required(placed.get("e"), "a label");
    expect(distanceBetween(anchor, pointAt(route.points, 0.3))).toBeCloseTo(0);
    const gaps = [Math.abs(center.x - anchor.x) - shape.width / 2, Math.abs(center.y - anchor.y) - shape.height / 2];
    expect(Math.max(...gaps)).toBeGreaterThan(11);
  }
});

test("an arrow's line has a gap for its label", () => {
  const arrow = { id: "arrow", type: "arrow", text: "later", labelAt: 0.25 } as const;
  const [line] = arrowMarks(
    arrow,
    [0, 400].map((x) => ({ x, y: 0 })),
    palettes.light,
  );
  expect(line?.attributes["d"]).toBe("M0 0L82 0M400 0L118 0");
});
