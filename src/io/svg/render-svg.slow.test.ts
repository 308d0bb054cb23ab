import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { hostileDesign, hostileNames, reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { readXml, type XmlElement } from "#tests/support/io/xml.ts";
import { allLogos } from "../logos/all-logos.ts";
import { templates } from "../templates/templates.ts";
import { renderSvg } from "./render-svg.ts";
import { renderThumbnailSvg } from "./thumbnail-svg.ts";

const plain = { theme: "light", logos: allLogos } as const;

const elements = new Set(["svg", "title", "defs", "pattern", "rect", "g", "path", "circle", "text", "use"]);
const iconElements = new Set(["ellipse", "line", "polyline", "linearGradient", "radialGradient", "stop"]);
const referenceAttributes = new Set(["href", "src", "style", "class"]);

function expectNoActiveContent(svg: string): readonly XmlElement[] {
  const found = readXml(svg);
  for (const { name, attributes } of found) {
    expect(elements.has(name) || iconElements.has(name), name).toBe(true);
    for (const [key, value] of attributes) {
      expect(/^on/i.test(key) || referenceAttributes.has(key), `${name} ${key}`).toBe(false);
      if (value.includes("url(") || key === "xlink:href")
        expect(svg).toContain(` id="${/^(?:url\()?#([\w-]+)\)?$/.exec(value)?.[1]}"`);
      // Inkscape and presentation apps render inherited or variable colors as black.
      expect(value).not.toMatch(/currentcolor|var\(|inherit/i);
    }
  }
  return found;
}

const textsOf = (svg: string): readonly string[] =>
  readXml(svg).flatMap(({ name, text }) => (name === "text" ? text : []));

function designFromText(text: string): Design {
  const read = openFile("a.line.txt", new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

describe("renderSvg", () => {
  test.each(hostileNames)("produces well-formed SVG with no active content for the name %j", (name) => {
    const design = hostileDesign(name);
    for (const theme of ["light", "dark"] as const) {
      const found = expectNoActiveContent(
        renderSvg(design, catalog, reportOf(design), { ...plain, theme, title: name, hasLegend: true }),
      );
      const { nodeBoxes } = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
      // The diagram and each node have a title.
      const titles = found.filter((element) => element.name === "title").length - 1 - nodeBoxes.size;
      expect(titles >= 0 && titles <= design.edges.size, `${titles} connection titles`).toBe(true);
      expectNoActiveContent(renderThumbnailSvg(design, catalog, theme));
    }
  });

  test("is deterministic", async () => {
    const design = await templateDesign("three-tier-vpc");
    const report = reportOf(design);
    // A copy bypasses the cache of reports.
    const again = reportOf({ ...design });
    expect(renderSvg(design, catalog, report, plain)).toBe(renderSvg(design, catalog, again, plain));
  });

  test("shows names, sizes, numbers, and the first limit", async () => {
    const design = await templateDesign("url-shortener");
    const text = textsOf(renderSvg(design, catalog, reportOf(design), plain)).join(" ");
    expect(text).toContain("Redirect API c7g.2xlarge ×4 34,700/s 54% First limit, at 1.8×");
    for (const label of ["on cache miss", "Region eu-west"]) expect(text).toContain(label);
  });

  test("shows icons, names, and instance counts but no metrics in sketch mode", async () => {
    const design = await templateDesign("url-shortener");
    const node = {
      id: "extra",
      kind: "service",
      name: "Extra",
      highlight: "violet",
      settings: { instances: 3 },
    } as const;
    const highlighted = { ...design, nodes: new Map([...design.nodes, [node.id, node]]) };
    const svg = renderSvg(highlighted, catalog, reportOf(highlighted), { ...plain, isSketch: true });
    const texts = expectNoActiveContent(svg).map(({ text }) => text);
    expect(texts).toContain("Redirect API");
    expect(texts).toContain("3 instances");
    expect(texts.filter((text) => /^[\d.]+%$|^p99|\/s$/.test(text))).toEqual([]);
    expect(svg).toContain(palettes.light.violetFill);
  });

  test("renders a sketch if the design has no traffic", async () => {
    const design = await templateDesign("url-shortener");
    const withoutTraffic = { ...design, journeys: new Map() };
    expect(renderSvg(withoutTraffic, catalog, reportOf(withoutTraffic), plain)).toBe(
      renderSvg(withoutTraffic, catalog, reportOf(withoutTraffic), { ...plain, isSketch: true }),
    );
  });

  test("shows no metrics without an analysis", async () => {
    const design = await templateDesign("url-shortener");
    const texts = readXml(renderSvg(design, catalog, null, plain)).map(({ text }) => text);
    expect(texts).toContain("Redirect API");
    expect(texts.filter((text) => /^p99|\/s$/.test(text))).toEqual([]);
  });

  test("marks an overloaded component with a tag, not only with color", async () => {
    const design = await templateDesign("url-shortener");
    const overloaded: Design = {
      ...design,
      journeys: new Map([...design.journeys].map(([id, journey]) => [id, { ...journey, ratePerSecond: 200_000 }])),
    };
    expect(renderSvg(overloaded, catalog, reportOf(overloaded), plain)).toContain(">Overloaded<");
    expect(renderSvg(design, catalog, reportOf(design), plain)).not.toContain(">Overloaded<");
  });

  test("embeds each logo that it uses once, and none if logos are off", () => {
    const nodes = [
      { id: "a", kind: "cache", name: "Redis" },
      { id: "b", kind: "cache", name: "Redis sessions" },
      { id: "c", kind: "relational-database", name: "Orders (Postgres)" },
      { id: "d", kind: "service", name: "API" },
    ];
    const design = { ...emptyDesign(), nodes: new Map(nodes.map((node) => [node.id, node])) };
    const svg = renderSvg(design, catalog, null, plain);
    expect(expectNoActiveContent(svg).filter(({ name }) => name === "use")).toHaveLength(3);
    expect(svg.match(/(?<= id=")logo-[^"]*/g)).toEqual(["logo-redis", "logo-postgresql"]);
    expect(renderSvg(design, catalog, null, { ...plain, logos: undefined })).not.toContain("logo-");
  });

  test("renders an empty design", () => {
    const found = expectNoActiveContent(renderSvg(emptyDesign("Nothing yet"), catalog, null, plain));
    expect(Number(found[0]?.attributes.get("width"))).toBeGreaterThan(0);
  });

  test("fills the background with the canvas color, white, or nothing", () => {
    const fillsOf = (background: "canvas" | "white" | "transparent") =>
      readXml(renderSvg(emptyDesign(), catalog, null, { ...plain, theme: "dark", background, title: "Shop" }))
        .filter(({ name, attributes }) => name === "text" || (name === "rect" && attributes.has("x")))
        .map(({ attributes }) => attributes.get("fill"));
    expect(fillsOf("canvas")).toEqual(["#0d131a", "#e6ecf2"]);
    // The dark theme's light title would be invisible on white.
    expect(fillsOf("white")).toEqual(["#ffffff", "#15202b"]);
    expect(fillsOf("transparent")).toEqual(["#e6ecf2"]);
  });

  test("the legend lists only the styles that the diagram uses", () => {
    const legendOf = (text: string): readonly string[] => {
      const design = designFromText(text);
      const [without = [], withLegend = []] = [false, true].map((hasLegend) =>
        textsOf(renderSvg(design, catalog, reportOf(design), { ...plain, hasLegend })),
      );
      return withLegend.slice(without.length);
    };
    expect(legendOf("api x1 -> postgres")).toEqual(["Compute", "Data store", "Sync call"]);
    expect(legendOf("api x3 -> postgres")).toContain("Multiple instances");
    const legend = legendOf("users 100/s -> api x3 -> redis, postgres with 4 shards\napi -> kafka -> worker");
    expect(legend).toEqual(expect.arrayContaining(["Cache", "Async call", "Utilization by shard"]));
    expect(legend.filter((label) => /Replication|External|Overloaded|step/.test(label))).toEqual([]);
  });

  test("draws guesses only with all numbers, and the steps of a highlighted journey", () => {
    const design = designFromText("users 100 reads/s -> api x3 -> redis, postgres");
    const analysis = prepareAnalysis(design, catalog);
    if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
    const report = reportAt(analysis.value, 1, { withFlows: true });
    const flow = report.journeys[0]?.flow;
    const journey = flow === undefined ? null : { name: "Browse", isWrite: false, path: journeySteps(flow) };
    const texts = textsOf(renderSvg(design, catalog, report, { ...plain, journey }));
    expect(texts.join(" ")).not.toContain("miss");
    expect(renderSvg(design, catalog, report, { ...plain, hasAllNumbers: true })).toContain("miss");
    const isTime = (text: string): boolean => /^[\d.]+\s.s$/.test(text);
    expect(texts.filter(isTime)).toHaveLength(3);
    expect(textsOf(renderSvg(design, catalog, report, plain)).filter(isTime)).toEqual([]);
  });
});

describe.each(templates.map(({ id }) => id))("the diagram of the template %s", (id) => {
  test("separates nodes and notes, and places each component inside its group", async () => {
    const design = await templateDesign(id);
    const { nodeBoxes, annotations, containers, bounds } = sceneOf(
      design,
      (kind) => catalog.get(kind)?.isContainer === true,
    );
    const boxes = [
      ...nodeBoxes.values(),
      ...annotations.flatMap(({ annotation, box }) => (annotation.type === "frame" ? [] : [box])),
    ];
    for (const [index, box] of boxes.entries()) {
      for (const other of boxes.slice(index + 1)) {
        const isSeparated =
          box.x >= other.x + other.width + 16 ||
          other.x >= box.x + box.width + 16 ||
          box.y >= other.y + other.height + 16 ||
          other.y >= box.y + box.height + 16;
        expect(isSeparated, `${JSON.stringify(box)} ${JSON.stringify(other)}`).toBe(true);
      }
    }
    // A group must enclose its children and leave space for its title. With five levels of nesting, the padding shrinks
    // to fit on a screen.
    const [top, padding] = containers.some(({ depth }) => depth >= 4) ? [28, 6] : [32, 16];
    for (const node of design.nodes.values()) {
      const groupBox = containers.find((container) => container.id === node.parent)?.box;
      const box = nodeBoxes.get(node.id) ?? containers.find((container) => container.id === node.id)?.box;
      if (groupBox === undefined || box === undefined) continue;
      expect(box.y).toBeGreaterThanOrEqual(groupBox.y + top);
      expect(box.x).toBeGreaterThanOrEqual(groupBox.x + padding);
      expect(box.x + box.width).toBeLessThanOrEqual(groupBox.x + groupBox.width - padding);
      expect(box.y + box.height).toBeLessThanOrEqual(groupBox.y + groupBox.height - padding);
    }
    expect(bounds.width).toBeLessThan(2500);
  });

  test("routes no connection through a node", async () => {
    const { nodeBoxes, design } = sceneOf(await templateDesign(id), (kind) => catalog.get(kind)?.isContainer === true);
    const routes = routeEdges(nodeBoxes, [...design.edges.values()]);
    for (const { id: edge, source, target } of design.edges.values()) {
      const points = routes.get(edge)?.points ?? [];
      for (const [index, to] of points.slice(1).entries()) {
        const from = points[index] ?? to;
        for (const [nodeId, box] of nodeBoxes) {
          if (nodeId === source || nodeId === target) continue;
          const isThrough =
            Math.max(from.x, to.x) > box.x &&
            Math.min(from.x, to.x) < box.x + box.width &&
            Math.max(from.y, to.y) > box.y &&
            Math.min(from.y, to.y) < box.y + box.height;
          expect(isThrough, `${edge} through ${nodeId}`).toBe(false);
        }
      }
    }
  });
});
