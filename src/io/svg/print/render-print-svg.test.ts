import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { hostileDesign, hostileNames, reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { readXml } from "#tests/support/io/xml.ts";
import { readSvgSize } from "../../image-size.ts";
import { renderPrintSvg } from "./render-print-svg.ts";

/** The smallest space that a summary page offers. */
const space = { width: 510, height: 230 };

/** Builds one long row on the canvas. The service at `slowIndex` has the least capacity. */
function row(count: number, nameOf = (index: number) => `Step ${index}`, slowIndex = -1): Design {
  const ids = Array.from({ length: count }, (_, index) => `n${index}`);
  const node = (id: string, index: number) => ({
    id,
    name: nameOf(index),
    kind: index === 0 ? "client" : "service",
    position: { x: 300 * index, y: 0 },
    ...(index === slowIndex && { settings: { capacityPerSecond: 12 } }),
  });
  return {
    ...hostileDesign("Row"),
    annotations: new Map(),
    journeys: new Map([["j", { id: "j", source: "n0", ratePerSecond: 10 }]]),
    nodes: new Map(ids.map((id, index) => [id, node(id, index)])),
    edges: new Map(
      ids.slice(1).map((target, index) => [`e${index}`, { id: `e${index}`, source: `n${index}`, target }]),
    ),
  };
}

function print(design: Design, hasMetrics = false) {
  const report = hasMetrics ? reportOf(design) : null;
  const { svg, width, height } = renderPrintSvg(design, catalog, report, { space, withSource: false });
  const scale = Math.min(width / readSvgSize(svg).width, height / readSvgSize(svg).height);
  const texts = [...svg.matchAll(/<text x="([-\d.]+)" y="([-\d.]+)" font-size="(\d+)"[^>]*>([^<]*)</g)].map(
    ([, x, y, size, text = ""]) => ({ x: Number(x), y: Number(y), size: Number(size), text }),
  );
  const minPoints = scale * Math.min(...texts.map(({ size }) => size));
  return { svg, width, height, texts, minPoints, labels: texts.map(({ text }) => text) };
}

test.each(["microservices-platform", "three-tier-vpc", "slow-backend"])(
  "shows all of %s in 7 pt or larger",
  async (id) => {
    const design = await templateDesign(id);
    const { svg, width, height, minPoints } = print(design);
    expect(minPoints).toBeGreaterThan(6.999);
    expect(width).toBeLessThanOrEqual(space.width);
    expect(height).toBeLessThanOrEqual(space.height);
    const components = [...design.nodes.values()].filter(({ kind }) => catalog.get(kind)?.isContainer !== true);
    expect(svg.match(/<g><title>/g)).toHaveLength(components.length);
  },
);

test("wraps a row of 20 long names, and keeps each text inside the image and clear of the others", () => {
  const { svg, texts, labels, minPoints } = print(row(20, (index) => `Reconciliation service ${index} for payments`));
  expect(minPoints).toBeGreaterThan(6.999);
  expect(labels.filter((label) => label.startsWith("Reconciliation"))).toHaveLength(20);
  const [left = 0, top = 0, width = 0, height = 0] = /viewBox="(.*?)"/.exec(svg)?.[1]?.split(" ").map(Number) ?? [];
  const names = texts
    .filter(({ text }) => /Recon|service/.test(text))
    .map((text) => ({ ...text, end: text.x + textWidth(text.text, text.size, 600) }));
  for (const name of names) {
    expect(name.x > left && name.end < left + width && name.y > top && name.y < top + height).toBe(true);
    expect(names.filter(({ x, y, end }) => Math.abs(y - name.y) < name.size && x < name.end && name.x < end)).toEqual([
      name,
    ]);
  }
});

test("keeps the canvas arrangement and the groups if they fit", () => {
  expect(
    new Set(
      print(row(4))
        .texts.filter(({ text }) => text.startsWith("Step"))
        .map(({ y }) => y),
    ).size,
  ).toBe(1);
  expect(print(hostileDesign("Zone A")).labels.filter((label) => label === "Zone A")).toHaveLength(3);
});

test("says how many group outlines it omits", async () => {
  expect(print(await templateDesign("three-tier-vpc")).labels).toContain("Not shown: 14 of 14 group outlines.");
});

test("shows the bottleneck and its caller if not every component fits, and says so", () => {
  const { labels, minPoints } = print(row(45, undefined, 40), true);
  expect(minPoints).toBeGreaterThan(6.999);
  expect(labels).toEqual(expect.arrayContaining(["Step 39", "Step 40", "Bottleneck", "83%"]));
  const shown = labels.filter((label) => label.startsWith("Step")).length;
  expect(labels).toContain(`Showing ${shown} of 45 components: the busiest and their neighbors.`);
});

test("draws an empty design, and escapes names", () => {
  expect(readXml(print(row(0)).svg)[0]?.name).toBe("svg");
  for (const name of hostileNames) {
    const elements = readXml(print(hostileDesign(name)).svg).map((element) => element.name);
    expect(elements.filter((tag) => /script|img|foreignObject|metadata/.test(tag))).toEqual([]);
  }
});
